package stackinfo

import (
	"testing"

	"reclaim/engine/model/action"
	"reclaim/engine/model/verdict"
	"reclaim/engine/plan"
	"reclaim/engine/words"
)

func TestAReleaseIsStuckOnlyIfItsNextUpdatesAreBlockedForGood(t *testing.T) {
	gone := plan.Item{Action: action.Blocked, Reason: verdict.NotRolledBack}
	waits := plan.Item{Action: action.Blocked, Reason: verdict.DependencyBlocked, Rev: 1}
	update := plan.Item{Action: action.Update, Rev: 1}
	removal := plan.Item{Action: action.Delete, Removal: true, Rev: 1}
	stack := func(items ...plan.Item) plan.Entry { return plan.Entry{Plan: &plan.Plan{Items: items}} }
	for name, c := range map[string]struct {
		rest plan.Bundle
		want bool
	}{
		"an earlier stack only removes":      {plan.Bundle{stack(removal), stack(gone, waits)}, true},
		"a later stack has an update":        {plan.Bundle{stack(gone, waits), stack(update)}, true},
		"an earlier stack has an update":     {plan.Bundle{stack(update), stack(gone, waits)}, false},
		"the blocked stack has an update":    {plan.Bundle{stack(gone, waits, update)}, false},
		"nothing needs the deleted resource": {plan.Bundle{stack(gone), stack(removal)}, false},
	} {
		if got := IsReleaseStuck(c.rest); got != c.want {
			t.Errorf("%s: stuck is %t", name, got)
		}
	}
}

func TestAnUpdateThatStaysKeepsANewResourceForGood(t *testing.T) {
	table := plan.Item{ID: "Table", Removal: true}
	table.Block(verdict.StillUsed, words.StillUsed.With("Topic"))
	table.Marks.UsedAfterRollback = true
	p := &plan.Plan{Items: []plan.Item{table}}
	if OnlyKeepsNewResources(plan.Bundle{{Plan: p}}) {
		t.Error("the rollback is given up, although no update stays")
	}
	p.HasIrreversibleUpdate = true
	if !OnlyKeepsNewResources(plan.Bundle{{Plan: p}}) {
		t.Error("the rollback is expected to finish, although the topic keeps using the table")
	}
}
