package approve

import (
	"slices"
	"testing"

	"reclaim/engine/enginetest/drafts"
	"reclaim/engine/model/record"
	"reclaim/engine/plan"
	"reclaim/engine/planner/pass"
)

// S94
func TestAFinishInheritsAnApprovalOnlyForTheSameRemoval(t *testing.T) {
	removal := drafts.With(drafts.Delete("Route"), func(it *plan.Item) { it.Physical = "r1" })
	implied := drafts.With(removal, func(it *plan.Item) { it.Marks.ImpliedByYes = true })
	for name, c := range map[string]struct {
		planned, now plan.Item
		want         bool
	}{
		"the same object":        {implied, removal, true},
		"it needed a flag":       {removal, removal, false},
		"another object":         {implied, drafts.With(removal, func(it *plan.Item) { it.Physical = "r2" }), false},
		"it has gained a member": {implied, drafts.With(removal, func(it *plan.Item) { it.Marks.LosesMembers = true }), false},
		"it was not planned":     {drafts.Update("Api"), removal, false},
	} {
		d := drafts.New(c.now)
		d.Request.Finishes = &pass.Unfinished{Plan: drafts.New(c.planned).Plan}
		RepeatUnfinishedMarks(d)
		if got := d.Plan.Items[0].Marks.ImpliedByYes; got != c.want {
			t.Errorf("%s: --yes approves it: %v, want %v", name, got, c.want)
		}
	}
}

// S24
func TestTakingBackAHotfixNeedsAnApproval(t *testing.T) {
	hotfix := &record.Run{ID: "hotfix"}
	for name, c := range map[string]struct {
		item plan.Item
		want bool
	}{
		"its template is gone":         {drafts.Update("Worker"), true},
		"another resource is edited":   {drafts.Update("Topic"), false},
		"its resource only follows":    {drafts.With(drafts.Update("Api"), func(it *plan.Item) { it.CausedBy = []string{"Table"} }), false},
		"its resource will not change": {drafts.Blocked(drafts.Update("Api")), false},
	} {
		d := drafts.New(c.item)
		lost := map[string]*record.Run{"Api": hotfix, "Worker": hotfix}
		d.Request.Stored = &pass.Stored{
			LostOverlayOf: func(id string) *record.Run { return lost[id] },
		}
		GuardHotfixes(d)
		if got := slices.Contains(d.Plan.Items[0].Needs, plan.ApprovalOverwrite); got != c.want {
			t.Errorf("%s: it needs an approval: %v, want %v", name, got, c.want)
		}
	}
}

// S25
func TestYesRemovesSupersededRevisionsUnlessTheUserKeepsThem(t *testing.T) {
	for name, c := range map[string]struct {
		setting *bool
		want    string
	}{
		"no setting": {nil, "Version"},
		"allowed":    {new(true), "Version"},
		"kept":       {new(false), ""},
	} {
		d := drafts.New(drafts.With(drafts.Delete("Version"), func(it *plan.Item) { it.Superseded = true }), drafts.Delete("Queue"))
		d.Request.Revisions = c.setting
		ChooseRevisions(d)
		if got := drafts.IDsWhere(d, d.NeedsOnlyYes); got != c.want {
			t.Errorf("%s: --yes approves %q, want %q", name, got, c.want)
		}
	}
}
