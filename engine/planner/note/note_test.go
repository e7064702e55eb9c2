package note

import (
	"testing"

	"reclaim/engine/enginetest/drafts"
	"reclaim/engine/model/record"
	"reclaim/engine/plan"
	"reclaim/engine/planner/pass"
	"reclaim/engine/state"
	"reclaim/engine/words"
)

// S61
func TestAGroupIsExplainedIfAMemberWaitsOnlyForThatReason(t *testing.T) {
	member := func(it plan.Item) plan.Item {
		it.Group = "Api"
		return it
	}
	needsFlag := member(drafts.With(drafts.Update("Api"), func(it *plan.Item) { it.Need(plan.ApprovalOverwrite) }))
	for name, c := range map[string]struct {
		items []plan.Item
		want  bool
	}{
		"one needs a flag":       {[]plan.Item{needsFlag, member(drafts.Update("Policy"))}, true},
		"--yes approves both":    {[]plan.Item{member(drafts.Update("Api")), member(drafts.Update("Policy"))}, false},
		"the other waits anyway": {[]plan.Item{needsFlag, member(drafts.Update("Policy", "Api"))}, false},
	} {
		d := drafts.New(c.items...)
		WaitingGroups(d)
		if got := d.Plan.HasNote(words.ChangeTogether); got != c.want {
			t.Errorf("%s: got the notes %q", name, d.Plan.Notes)
		}
	}
}

// S24
func TestARollbackNamesTheResourcesThatItKeeps(t *testing.T) {
	queue := record.Record{ID: "Queue", Gen: 1, Status: record.Created}
	for name, c := range map[string]struct {
		isMadeByRelease bool
		want            bool
	}{
		"it was taken over":       {false, true},
		"the rollback removes it": {true, false},
	} {
		d := drafts.New()
		d.State = state.New([]record.Record{queue}, nil)
		d.Rollback = &pass.Rollback{Made: map[record.Ref]bool{queue.Ref(): c.isMadeByRelease}}
		KeptRecords(d)
		if got := d.Plan.HasNote(words.RollbackNotCreated); got != c.want {
			t.Errorf("%s: got the notes %q", name, d.Plan.Notes)
		}
	}
}
