package plan

import (
	"fmt"
	"maps"
	"testing"

	"reclaim/engine/diff"
	"reclaim/engine/model/action"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/support/lists"
)

// S98
func TestARevokeThatHasToStayWaitsWithoutItsDependents(t *testing.T) {
	const unticked = "Unticked" // The user approves every other item.
	revoking := func(user string) itemOption { return withMarks(Marks{KeepsFor: []string{user}, OnlyTakesAway: true}) }
	dropsIndex := func(it *Item) {
		it.Marks.OnlyTakesAway = true
		it.Fields = []diff.Field{{Path: resource.IndexesParam, Verdict: diff.Differs, Observed: value.Of(map[string]any{"IndexName": "byUser"})}}
	}
	api := updateOf("Api", dependingOn("Policy"))
	for name, c := range map[string]struct {
		items   []Item
		want    waits
		started string
	}{
		"its user changes": {[]Item{updateOf("Policy", revoking("Api")), api, updateOf(unticked)}, nil, "[Policy Api]"},
		"its user stays":   {[]Item{updateOf("Policy", revoking(unticked)), api, deleteOf(unticked)}, waits{"Policy": unticked}, "[Api Policy]"},
		"it also grants": {[]Item{updateOf("Policy", withMarks(Marks{KeepsFor: []string{unticked}})), deleteOf(unticked), deleteOf("Queue", dependingOn("Policy"))},
			waits{"Queue": "Policy"}, "[Policy]"},
		"it names another policy's user": {[]Item{updateOf("Policy", revoking(unticked)), updateOf("Other", revoking("Mailer")), deleteOf(unticked),
			deleteOf("Mailer", dependingOn("Policy"))}, waits{"Policy": unticked, "Mailer": "Policy", "Other": "Mailer"}, "[Policy Other]"},
		"its replaced user waits with the deletes": {[]Item{updateOf("Policy", revoking("Api")), itemOf("Api", action.Replace), createOf(unticked)},
			waits{"Policy": unticked}, "[Api Policy]"},
		"an index waits with the deletes": {[]Item{updateOf("Table", dropsIndex), createOf(unticked)}, waits{"Table": unticked}, "[Table]"},
	} {
		p := &Plan{Verb: VerbDeploy, Items: c.items}
		s := p.Approve(func(it *Item) bool { return it.ID != unticked })
		got := waits{}
		for it, wait := range s.Waits {
			got[it.ID] = wait.For
			if wait.LeftOut != unticked {
				t.Errorf("%s: %s waits for %q in the end", name, it.ID, wait.LeftOut)
			}
		}
		if started := fmt.Sprint(lists.Map(s.Started(), func(it *Item) string { return it.ID })); !maps.Equal(got, c.want) || started != c.started {
			t.Errorf("%s: %v wait and %s start, want %v and %s", name, got, started, c.want, c.started)
		}
	}
}

// S98: without its approval, the revoke would delay the earlier code.
func TestARollbacksRevokeIsNotStalledByABlockedUser(t *testing.T) {
	p := &Plan{Verb: VerbRollback, Items: []Item{updateOf("Policy", withMarks(Marks{KeepsFor: []string{"Worker"}, OnlyTakesAway: true})), blockedOf("Worker")}}
	if stalled := p.Stalled(); len(stalled) > 0 {
		t.Errorf("%d changes are stalled", len(stalled))
	}
}

// S74: a screen approves no delete that waits, and the successor needs that approval.
func TestASuccessorIsReadyOnlyIfTheRunGetsTheApprovalOfTheDelete(t *testing.T) {
	p := &Plan{Verb: VerbDeploy, Items: []Item{createOf("Orders", succeeding("Audit")), blockedOf("Policy"), deleteOf("Audit", dependingOn("Policy"))}}
	if byFlags, onScreen := p.Approve((*Item).CanRun), p.ApproveStarted((*Item).CanRun); len(byFlags.Ready) != 1 || len(onScreen.Ready) != 0 {
		t.Errorf("%d changes are ready with flags and %d on a screen, want 1 and 0", len(byFlags.Ready), len(onScreen.Ready))
	}
}
