package order

import (
	"slices"
	"testing"

	"reclaim/engine/diff"
	"reclaim/engine/model/action"
	"reclaim/engine/model/exposure"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/plan"
	"reclaim/engine/planner/pass"
	"reclaim/engine/words"
)

// rolesAndCode has the policies Managed, Policy and Extra of Role. Other and Chained are roles that only mention it or them.
var rolesAndCode = []string{
	declare("Managed", "Managed", "Items: a"),
	declare("Other", "Role", "Uses: !Ref Managed"),
	declare("Role", "Role", "Items: a, Attaches: !Ref Managed"),
	declare("Chained", "Role", "Items: a, Trust: !Ref Role"),
	declare("Policy", "Policy", "Items: a, Role: !Ref Role, Uses: !Ref Other"),
	declare("Extra", "Policy", "Items: a, Role: !Ref Role, Uses: !Ref Worker"),
	declare("Api", "Function", "Items: a, Role: !Ref Role, Uses: !Ref Other"),
	declare("Worker", "Function", "Role: !Ref Role"),
	declare("Job", "Function", "Role: !Ref Other"),
	declare("Setting", "Plain", "Uses: !Ref Managed"),
	declare("GuestPolicy", "Policy", "Items: a, Role: !Ref Setting"),
	declare("Guest", "Function", "Role: !Sub 'arn:aws:iam::1:role/${Setting}'"),
	declare("Source", "Mapping", "Of: !Ref Worker"),
	declare("Version", "Version", "Of: !Ref Api"),
	declare("Live", "Plain", "Uses: !Ref Version"),
	declare("Task", "Task", "Role: !Ref Role"),
	declare("Web", "Service", "Uses: !Ref Task"),
	declare("Table", "Table", "Items: a"),
}

func wider(subject string) exposure.Change {
	return exposure.Change{Area: exposure.Permissions, Effect: exposure.Wider, Subject: subject}
}

func access(id string, c exposure.Change) change {
	return with(id, func(it *plan.Item) { it.Access = append(it.Access, c) })
}

// grant updates a policy so that a subject gains access.
func grant(policy, subject string) change {
	return func(d *pass.Draft) {
		editFrom(policy, "Items", "")(d)
		access(policy, wider(subject))(d)
	}
}

// revoke updates a resource so that it loses one of its Items.
func revoke(id string) change { return editFrom(id, "Items", "ab") }

// checkNote checks that the items have the wanted note, which may be zero, and none of some other notes.
func checkNote(t *testing.T, d *pass.Draft, want words.Code, among ...words.Code) {
	t.Helper()
	for _, code := range among {
		if has := d.Plan.Any(func(it *plan.Item) bool { return it.Why.Has(code) }); has != (code == want) {
			t.Errorf("the plan says %v: %v", code, has)
		}
	}
}

// S98
func TestNewCodeWaitsForTheNewGrantsOfItsRole(t *testing.T) {
	role := exposure.Mention("Role")
	grants, code := grant("Policy", role), edit("Api")
	only := func(ids ...string) change { return func(d *pass.Draft) { d.Plan.Selected = ids } }
	goesFirst := with("Live", func(it *plan.Item) { it.Marks.Precedes = []string{"Api"} })
	for name, c := range map[string]struct {
		changes changes
		want    string
	}{
		"an inline policy":            {changes{grants, code}, "Api:Policy"},
		"the role's own policy":       {changes{grant("Role", role), code}, "Api:Role"},
		"an attached policy":          {changes{grant("Managed", exposure.Mention("Managed")), code, edit("Job")}, "Api:Managed"},
		"a role outside the stack":    {changes{grant("GuestPolicy", "setting"), code, edit("Guest")}, "Guest:GuestPolicy"},
		"an alias that goes first":    {changes{grants, edit("Live"), goesFirst}, "Live:Policy"},
		"another role's grant":        {changes{grant("Chained", exposure.Mention("Chained")), code}, ""},
		"a revoke":                    {changes{revoke("Policy"), access("Policy", exposure.Change{Subject: role}), code}, ""},
		"a removed Deny":              {changes{remove("Policy"), access("Policy", wider(role)), code}, ""},
		"a blocked grant":             {changes{grants, block("Policy"), code}, "Api:Policy"},
		"a new role":                  {changes{create("Other"), edit("Job")}, "Job:Other"},
		"a replaced role":             {changes{act("Other", action.Replace), edit("Job")}, "Job:Other"},
		"replaced code":               {changes{grants, act("Api", action.Replace)}, "Api:Policy"},
		"a service":                   {changes{grants, edit("Task"), edit("Web")}, "Web:Policy"},
		"a new service":               {changes{grants, create("Web")}, "Web:Policy"},
		"a mapping":                   {changes{grants, edit("Source")}, "Source:Policy"},
		"another policy":              {changes{grants, edit("Extra")}, ""},
		"a removed role":              {changes{remove("Role"), access("Role", wider(role)), code}, ""},
		"access that no role has":     {changes{edit("Task"), access("Task", wider(role)), edit("Web")}, ""},
		"a new function":              {changes{grants, create("Api")}, ""},
		"the policy needs the code":   {changes{grant("Extra", role), code, edit("Worker")}, "Api:Extra"},
		"--only omits a normal grant": {changes{grants, code, only("Api")}, "Api:Policy"},
	} {
		d := draftOf(t, rolesAndCode, c.changes)
		AwaitNewAccess(d)
		if got := edges(d, func(it plan.Item) []string { return it.Marks.AwaitsAccessOf }); got != c.want {
			t.Errorf("%s: got the waits %q, want %q", name, got, c.want)
		}
		for _, it := range d.Plan.Items {
			if slices.ContainsFunc(it.Marks.AwaitsAccessOf, func(id string) bool { return !slices.Contains(it.RunsAfter(), id) }) {
				t.Errorf("%s: %s runs only after %q", name, it.ID, it.RunsAfter())
			}
		}
	}
}

// S98
func TestCodeWaitsForTheNewIndexOfATableThatItNames(t *testing.T) {
	resources := []string{
		declare("Table", "Table", "Items: a"),
		declare("Role", "Role", "Items: a"),
		declare("Policy", "Policy", "Role: !Ref Role, Uses: 'arn:aws:dynamodb:eu-west-1:1:table/orders/index/*'"),
		declare("Api", "Function", "Role: !Ref Role"),
		declare("Job", "Function", "Uses: orders"),
		declare("Setting", "Plain", "Uses: orders"),
		declare("Stranger", "Function", "Uses: orders2"),
	}
	addsIndex := with("Table", func(it *plan.Item) {
		it.Action, it.Physical = action.Update, "orders"
		it.Fields = []diff.Field{{Path: resource.IndexesParam, Verdict: diff.Differs, Desired: value.Of([]any{map[string]any{"IndexName": "byDay"}})}}
	})
	for name, c := range map[string]struct {
		changes changes
		want    string
	}{
		"it spells the name": {changes{addsIndex, edit("Job"), edit("Setting"), edit("Stranger")}, "Job:Table"},
		"its role's policy":  {changes{addsIndex, edit("Api")}, "Api:Table"},
		"new code":           {changes{addsIndex, create("Job")}, "Job:Table"},
		"no index is new":    {changes{edit("Table"), edit("Job")}, ""},
	} {
		d := draftOf(t, resources, c.changes)
		AwaitNewIndexes(d)
		if got := edges(d, after); got != c.want {
			t.Errorf("%s: got the order %q, want %q", name, got, c.want)
		}
	}
}

// S98
func TestAnUpdateKeepsWhatOldCodeStillNeeds(t *testing.T) {
	revokes, code := revoke("Policy"), edit("Api")
	dropsIndex := revoke("Table")
	isUnknownType := with("Live", func(it *plan.Item) { it.Type = "Test::Unknown" })
	fills := editFrom("Policy", "Items", overQuota+"b")
	roleGrants := editFrom("Role", "Items", "")
	sameGrants := with("Role", func(it *plan.Item) { it.Fields = append(it.Fields, diff.Field{Path: "Items", Verdict: diff.Match}) })
	sendsNothing := with("Api", func(it *plan.Item) { it.Calls = nil })
	deniesOthers := access("Role", exposure.Change{Deny: true, Principals: []string{"*"}})
	var nothing words.Code
	stays, noRoom := words.AccessStays, words.NoRoomForOldAccess
	for name, c := range map[string]struct {
		changes changes
		want    string
		says    words.Code
	}{
		"an inline policy":        {changes{revokes, code, edit("Job"), edit("Extra")}, "Policy:Api", stays},
		"the role's own policy":   {changes{revoke("Role"), code}, "Role:Api", stays},
		"an attached policy":      {changes{revoke("Managed"), code, edit("Job")}, "Managed:Api", stays},
		"an index":                {changes{dropsIndex, edit("Web"), edit("Policy")}, "Table:Web", words.IndexStays},
		"an index, with deletes":  {changes{dropsIndex, remove("Job"), remove("Live"), isUnknownType}, "Table:Job", words.IndexStays},
		"a function's variable":   {changes{revoke("Api"), edit("Web")}, "", words.SettingsStay},
		"no code changes":         {changes{revokes}, "", nothing},
		"nothing is taken away":   {changes{edit("Policy"), edit("Table"), code}, "", nothing},
		"a stale read":            {changes{edit("Policy"), act("Policy", action.Wait), code}, "Policy:Api", nothing},
		"a function that waits":   {changes{code, act("Api", action.Wait), edit("Worker")}, "", nothing},
		"a role of another stack": {changes{revoke("GuestPolicy"), edit("Guest")}, "GuestPolicy:Guest", stays},
		"a removed role":          {changes{revoke("Managed"), remove("Role"), code}, "", nothing},
		"a wait without edits":    {changes{act("Policy", action.Wait), code}, "", nothing},
		"a policy taken over":     {changes{revokes, act("Policy", action.Adopt), code}, "", nothing},

		"a service":             {changes{revokes, edit("Task"), edit("Web")}, "Policy:Web", stays},
		"a deleted mapping":     {changes{revokes, remove("Source")}, "Policy:Source", stays},
		"an index alone":        {changes{dropsIndex}, "", words.IndexStays},
		"an alias":              {changes{revokes, edit("Live")}, "Policy:Live", stays},
		"replaced code":         {changes{revokes, act("Api", action.Replace)}, "Policy:Api", stays},
		"blocked new code":      {changes{revokes, code, block("Api")}, "Policy:Api", stays},
		"blocked without edits": {changes{revokes, block("Api")}, "", nothing},
		"a new function":        {changes{revokes, code, create("Api")}, "", nothing},
		"deleted code":          {changes{revokes, remove("Api")}, "Policy:Api", stays},
		"retained code":         {changes{revokes, remove("Api"), act("Api", action.Retain)}, "", nothing},
		"code that is gone":     {changes{revokes, remove("Api"), sendsNothing}, "", nothing},

		"a new Deny":           {changes{revokes, code, access("Extra", exposure.Change{Deny: true})}, "", nothing},
		"a new trust policy":   {changes{revokes, code, editFrom("Role", "Trust", "old")}, "", nothing},
		"a Deny for others":    {changes{revokes, code, deniesOthers}, "Policy:Api", stays},
		"two writers":          {changes{revokes, code, grant("Extra", "")}, "Policy:Api", stays},
		"full, one writer":     {changes{fills, code}, "Policy:Api", stays},
		"full, an edited role": {changes{fills, code, edit("Role"), sameGrants}, "Policy:Api", stays},
		"full, another role":   {changes{fills, code, grant("Chained", "")}, "Policy:Api", stays},
		"full, two writers":    {changes{fills, code, roleGrants}, "", noRoom},
		"full, a new policy":   {changes{fills, code, create("Extra")}, "", noRoom},
		"full, no code":        {changes{fills, roleGrants}, "", nothing},
		"full, a stale read":   {changes{editFrom("Policy", "Items", overQuota), act("Policy", action.Wait), code, roleGrants}, "", nothing},
		"full, but attached":   {changes{revoke("Managed"), editFrom("Policy", "Items", overQuota), code, roleGrants}, "Managed:Api", stays},
	} {
		t.Run(name, func(t *testing.T) {
			d := draftOf(t, rolesAndCode, c.changes)
			MarkKept(d)
			if got := edges(d, func(it plan.Item) []string { return it.Marks.KeepsFor }); got != c.want {
				t.Errorf("got the waits %q, want %q", got, c.want)
			}
			checkNote(t, d, c.says, stays, noRoom, words.IndexStays, words.SettingsStay)
		})
	}
}
