package guard

import (
	"testing"

	"reclaim/engine/enginetest/drafts"
	"reclaim/engine/enginetest/fakes"
	"reclaim/engine/model/action"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/model/verdict"
	"reclaim/engine/plan"
	"reclaim/engine/state"
)

func isBlocked(it *plan.Item) bool { return it.Action == action.Blocked }

func retained(id string) plan.Item {
	return drafts.With(drafts.Delete(id), func(it *plan.Item) { it.Action = action.Retain })
}

// gone returns the removal of a resource whose object no longer exists.
func gone(id string) plan.Item {
	return drafts.With(drafts.Delete(id), func(it *plan.Item) { it.Calls = nil })
}

// S38
func TestABlockSpreadsToTheChangesThatWaitForIt(t *testing.T) {
	queue := drafts.Blocked(drafts.Create("Queue"))
	unchanged := drafts.With(drafts.Update("Api", "Queue"), func(it *plan.Item) { it.Action = action.Noop })
	keepsStream := drafts.With(drafts.Blocked(drafts.Update("Table")), func(it *plan.Item) { it.Marks.MayKeepStream = true })
	policy := drafts.With(drafts.Blocked(drafts.Delete("Policy")), func(it *plan.Item) { it.Serves = "Bucket" })
	for name, c := range map[string]struct {
		items []plan.Item
		want  string
	}{
		"through a chain":                {[]plan.Item{queue, drafts.Update("Api", "Queue"), drafts.Update("Alias", "Api")}, "Queue Api Alias"},
		"not to a bystander":             {[]plan.Item{queue, drafts.Update("Topic")}, "Queue"},
		"not through an unchanged one":   {[]plan.Item{queue, unchanged, drafts.Update("Alias", "Api")}, "Queue"},
		"to the delete of what it uses":  {[]plan.Item{drafts.Blocked(drafts.Update("Api")), drafts.Delete("Role", "Api")}, "Api Role"},
		"not from a stream that is kept": {[]plan.Item{keepsStream, drafts.Update("Api", "Table")}, "Table"},
		"not from a part of kept data":   {[]plan.Item{policy, drafts.Blocked(drafts.Delete("Bucket")), drafts.Delete("Role", "Policy")}, "Policy Bucket"},
	} {
		d := drafts.New(c.items...)
		BlockDependents(d)
		if got := drafts.IDsWhere(d, isBlocked); got != c.want {
			t.Errorf("%s: blocked %q, want %q", name, got, c.want)
		}
	}
}

// S3
func TestANameThatAnEarlierStackTakesIsBlocked(t *testing.T) {
	named := func(it plan.Item, name string) plan.Item {
		it.Key = resource.Key{"Name": name}
		return it
	}
	for name, c := range map[string]struct {
		theirs plan.Item
		region string
		want   string
	}{
		"the same name":        {named(drafts.Create("Theirs"), "jobs"), fakes.Stack.Scope.Region, "Ours"},
		"another name":         {named(drafts.Create("Theirs"), "mail"), fakes.Stack.Scope.Region, ""},
		"in another Region":    {named(drafts.Create("Theirs"), "jobs"), "us-east-1", ""},
		"a name that it frees": {named(drafts.Delete("Theirs"), "jobs"), fakes.Stack.Scope.Region, ""},
	} {
		earlier := drafts.New(c.theirs).Plan
		earlier.Stack.Name = "data"
		earlier.Stack.Scope.Region = c.region
		d := drafts.New(named(drafts.Create("Ours"), "jobs"))
		d.Env.Earlier = plan.Earlier{earlier}
		BlockNamedEarlier(d)
		if got := drafts.IDsWhere(d, isBlocked); got != c.want {
			t.Errorf("%s: blocked %q, want %q", name, got, c.want)
		}
	}
}

// S80
func TestANeverGuardStopsOnlyItsOwnKindOfChange(t *testing.T) {
	for name, c := range map[string]struct {
		key      record.GuardKey
		verb     plan.Verb
		isWaived bool
		want     string
	}{
		"deletes":                     {key: record.NeverDelete, verb: plan.VerbDeploy, want: "Removed Retained"},
		"updates":                     {key: record.NeverUpdate, verb: plan.VerbDeploy, want: "Edited"},
		"replacements":                {key: record.NeverReplace, verb: plan.VerbDeploy, want: "Restored"},
		"in a destroy":                {key: record.NeverDelete, verb: plan.VerbDestroy, want: "Removed Retained"},
		"a destroy may waive it":      {key: record.NeverDelete, verb: plan.VerbDestroy, isWaived: true},
		"a rollback may not waive it": {key: record.NeverDelete, verb: plan.VerbRollback, isWaived: true, want: "Removed Retained"},
	} {
		restores := func(it *plan.Item) { it.Restores = 1 }
		d := drafts.New(drafts.Create("New"), drafts.Update("Edited"), drafts.Delete("Removed"), retained("Retained"), gone("Gone"),
			drafts.With(drafts.Update("Restored"), restores), drafts.Blocked(drafts.With(drafts.Update("Unsupported"), restores)))
		d.Plan.Verb = c.verb
		d.Env.IgnoreProtection = c.isWaived
		d.Guards.Wanted = record.Guards{{Key: c.key, Value: "*"}}
		ObeyNever(d)
		if got := drafts.IDsWhere(d, (*plan.Item).Forbidden); got != c.want {
			t.Errorf("%s: forbade %q, want %q", name, got, c.want)
		}
	}
}

// S79
func TestAnOrphanIsNotDeletedBeforeItsSuccessorIsHealthy(t *testing.T) {
	for name, c := range map[string]struct {
		orphan  plan.Item
		rollout *record.PendingRollout
		want    string
	}{
		"the rollout is unfinished": {drafts.Delete("Web"), &record.PendingRollout{}, "Web"},
		"the rollout has finished":  {drafts.Delete("Web"), nil, ""},
		"the orphan is retained":    {retained("Web"), &record.PendingRollout{}, ""},
		"the orphan is gone":        {gone("Web"), &record.PendingRollout{}, ""},
	} {
		d := drafts.New(c.orphan)
		successor := record.Record{ID: "Web", Gen: 2, Status: record.Created, PendingRollout: c.rollout}
		d.State = state.New([]record.Record{{ID: "Web", Gen: 1, Status: record.Retired}, successor}, nil)
		KeepInService(d)
		if got := drafts.IDsWhere(d, isBlocked); got != c.want {
			t.Errorf("%s: blocked %q, want %q", name, got, c.want)
		}
	}
}

// S26
func TestAMemberIsBlockedIfItsOwnersListWouldUndoIt(t *testing.T) {
	const id = "Mail"
	subscription := fakes.Class("Test::Subscription", resource.Named, resource.NoTags, "Name", func(s *resource.Schema) {
		s.MemberOf = &resource.Member{Type: fakes.Named.Type, Param: "Members", Owner: "Topic", By: []string{"Address"}}
	})
	member := value.Map{"Topic": value.Of("news"), "Address": value.Of("ops")}
	listed := value.Map{"Members": value.Of([]string{"ops"})}
	unchanged := func(id string) plan.Item { return plan.Item{ID: id, Gen: 1, Action: action.Noop} }
	for name, c := range map[string]struct {
		topic, mail plan.Item
		before, now value.Map // of the topic
		want        string
	}{
		"both forms":             {drafts.Update("Topic"), drafts.Create(id), nil, listed, "Topic Mail"},
		"it moves into the list": {drafts.Update("Topic"), drafts.Delete(id), nil, listed, "Mail"},
		"only its record goes":   {drafts.Update("Topic"), gone(id), nil, listed, ""},
		"it is in no list":       {drafts.Update("Topic"), drafts.Update(id), nil, nil, ""},
		"it leaves the list":     {drafts.Update("Topic"), unchanged(id), listed, nil, "Topic Mail"},
		"it is created anew":     {drafts.Update("Topic"), drafts.Create(id), listed, nil, ""},
		"both forms are removed": {drafts.Update("Topic"), drafts.Delete(id), listed, nil, ""},
		"the topic is unchanged": {unchanged("Topic"), unchanged(id), listed, nil, ""},
		"the topic was deleted":  {drafts.Create("Topic"), unchanged(id), listed, nil, ""},
	} {
		c.topic.Physical = "news"
		c.mail.Type = subscription.Type
		d := drafts.New(c.topic, c.mail)
		d.Env.Cloud = cloudOf(fakes.Named, subscription)
		d.Env.Sealer = fakes.Sealer()
		d.MemberTypes = map[string]bool{fakes.Named.Type: true, subscription.Type: true}
		d.Desired = map[string]value.Map{"Topic": c.now, id: member}
		d.State = state.New([]record.Record{{ID: id, Gen: 1, Params: member}, {ID: "Topic", Gen: 1, Params: c.before}}, nil)
		BlockDoubleMembers(d)
		if got := drafts.IDsWhere(d, func(it *plan.Item) bool { return it.Reason == verdict.ClaimedTwice }); got != c.want {
			t.Errorf("%s: blocked %q, want %q", name, got, c.want)
		}
	}
}

func cloudOf(schemas ...*resource.Schema) fakes.Cloud {
	providers := map[string]resource.Provider{}
	for _, s := range schemas {
		providers[s.Type] = fakes.Provider{Type: s}
	}
	return fakes.Cloud{Providers: providers}
}
