package order

import (
	"errors"
	"slices"
	"testing"

	"reclaim/engine/decide"
	"reclaim/engine/enginetest/drafts"
	"reclaim/engine/model/action"
	"reclaim/engine/model/record"
	"reclaim/engine/model/verdict"
	"reclaim/engine/plan"
	"reclaim/engine/planner/pass"
	"reclaim/engine/state"
	"reclaim/engine/support/lists"
)

// S61
func TestChangesThatLeaveTheSameObjectFormOneGroup(t *testing.T) {
	leaving := func(id string, objects ...string) plan.Item {
		it := drafts.Create(id)
		it.DeletesFirst = lists.Map(objects, func(object string) record.Ref { return record.Ref{ID: object, Gen: 1} })
		return it
	}
	for name, c := range map[string]struct {
		items []plan.Item
		want  []string
	}{
		"one object":       {[]plan.Item{leaving("A", "Old"), leaving("B", "Old")}, []string{"A", "A"}},
		"each its own":     {[]plan.Item{leaving("A", "Old"), leaving("B", "Older")}, []string{"", ""}},
		"through a member": {[]plan.Item{leaving("A", "Old"), leaving("B", "Older"), leaving("C", "Old", "Older")}, []string{"A", "A", "A"}},
		"two groups":       {[]plan.Item{leaving("A", "Old"), leaving("B", "Older"), leaving("C", "Old"), leaving("D", "Older")}, []string{"A", "B", "A", "B"}},
	} {
		d := drafts.New(c.items...)
		GroupChanges(d)
		if got := lists.Map(d.Plan.Items, func(it plan.Item) string { return it.Group }); !slices.Equal(got, c.want) {
			t.Errorf("%s: got the groups %q, want %q", name, got, c.want)
		}
	}
}

// S73
func TestAKeyWaitsForTheDataThatItReturnsWith(t *testing.T) {
	for name, c := range map[string]struct {
		reason pass.ReturnReason
		data   action.Kind
		want   string
	}{
		"the data is taken over":     {pass.ByFlag, action.Adopt, "Table"},
		"the data may yet be taken":  {pass.StaysAway, action.Create, "Table"},
		"the data is another table":  {pass.StaysAway, action.Adopt, ""},
		"the stack has the data":     {pass.ByRecord, action.Update, ""},
		"the data needs no approval": {pass.ByTemplate, action.Noop, ""},
	} {
		d := drafts.New(drafts.Create("Key"), drafts.With(drafts.Create("Table"), func(it *plan.Item) { it.Action = c.data }))
		group := state.Group{Data: record.Ref{ID: "Table", Gen: 1}, Members: []*record.Tombstone{{ID: "Key"}}}
		d.Returning = []pass.DeclaredGroup{{Group: group, Reason: c.reason}}
		AwaitReturningData(d)
		if got := d.Plan.Item("Key", 0).Serves; got != c.want {
			t.Errorf("%s: the key waits for %q, want %q", name, got, c.want)
		}
	}
}

// S61
func TestARulePrecedesItsGroupUnlessThatClosesACycle(t *testing.T) {
	for name, c := range map[string]struct {
		ruleUses              []string
		wantRule, wantOfGroup []string
	}{
		"it uses only the group":        {[]string{"Group"}, nil, []string{"Rule"}},
		"it also uses the group's user": {[]string{"Group", "Instance"}, []string{"Group", "Instance"}, nil},
	} {
		p := drafts.New(drafts.Update("Group"), drafts.Update("Instance", "Group"), drafts.Create("Rule", c.ruleUses...)).Plan
		rule, group := p.Item("Rule", 0), p.Item("Group", 0)
		putBeforeGroup(rule, group, []string{"Group"}, p.Items)
		if !slices.Equal(rule.DependsOn, c.wantRule) || !slices.Equal(group.After, c.wantOfGroup) {
			t.Errorf("%s: the rule waits for %q, and the group for %q", name, rule.DependsOn, group.After)
		}
	}
}

// S60
func TestALinkIsNotDetachedWhileItMayCarryAnObject(t *testing.T) {
	network := []string{declare("Link", "Link", "Of: new"), declare("Nat", "Plain", "Label: public")}
	reads := func(look decide.Look) change {
		return func(d *pass.Draft) {
			block("Nat")(d)
			d.Subjects[d.Planned("Nat").Ref()].Look = look
		}
	}
	for name, c := range map[string]struct {
		nat  change
		want verdict.Kind
	}{
		"it is unchanged":       {act("Nat", action.Noop), verdict.StillUsed},
		"it cannot be read":     {reads(decide.Look{Err: errors.New("denied")}), verdict.StillUsed},
		"a read finds nothing":  {reads(decide.Look{}), ""},
		"a read shows no usage": {editFrom("Nat", "Label", "private"), ""},
	} {
		d := draftOf(t, network, changes{editFrom("Link", "Of", "old"), c.nat})
		PlanEarlyDeletes(d)
		if got := d.Planned("Link").Reason; got != c.want {
			t.Errorf("%s: the link is blocked as %q, want %q", name, got, c.want)
		}
	}
}

// S61
func TestAnEditWaitsWithTheGuardedChangeThatItCauses(t *testing.T) {
	fleet := []string{
		declare("Image", "Plain", ""),
		declare("Web", "Plain", "Uses: !GetAtt Image.Size", "UpdatePolicy: {AutoScalingRollingUpdate: {MaxBatchSize: 1}}"),
	}
	follows := with("Web", func(it *plan.Item) { it.Fields[0].Follows = []string{"Image"} })
	isUnfinished := with("Web", func(it *plan.Item) { it.Status = record.Creating })
	for name, c := range map[string]struct {
		changes changes
		want    string
	}{
		"it needs an approval":     {changes{follows, need("Web", plan.ApprovalUnguarded)}, "Image Web"},
		"it is blocked":            {changes{follows, block("Web")}, "Image Web"},
		"it needs none":            {changes{follows}, ""},
		"it has another cause":     {changes{need("Web", plan.ApprovalUnguarded)}, ""},
		"its create is unfinished": {changes{follows, block("Web"), isUnfinished}, ""},
	} {
		d := draftOf(t, fleet, append(changes{edit("Image"), editFrom("Web", "Uses", "old")}, c.changes...))
		GroupSourcesOfGuarded(d)
		if got := drafts.IDsWhere(d, isGrouped); got != c.want {
			t.Errorf("%s: grouped %q, want %q", name, got, c.want)
		}
	}
}
