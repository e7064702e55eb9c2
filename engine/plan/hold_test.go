package plan

import (
	"slices"
	"testing"

	"reclaim/engine/model/action"
	"reclaim/engine/support/lists"
)

func heldUpdate(id string) Item {
	return Item{ID: id, Action: action.Update, Needs: []Approval{ApprovalChange, ApprovalRedeploy}}
}

func idsOfItems(items []*Item) []string {
	return lists.Map(items, func(it *Item) string { return it.ID })
}

// S97
func TestAnApprovalCountsOnlyForItsOwnHold(t *testing.T) {
	p := &Plan{Verb: VerbDeploy, Items: []Item{heldUpdate("One"), heldUpdate("Both"), heldUpdate("Stale"), heldUpdate("Alias")}, Holds: []Hold{
		{Release: "e-1", IDs: []string{"One", "Both"}},
		{Release: "e-2", IDs: []string{"Both"}},
		{Release: "e-3", EndedBy: "e-fix", IDs: []string{"Stale"}},
		{Revision: "7", IDs: []string{"Alias"}},
	}}
	for _, c := range []struct {
		given Allowance
		want  []string
	}{
		{Allowance{}, nil},
		{Allowance{Redeploys: []string{"e-1"}}, []string{"One"}},
		{Allowance{EndHolds: []string{"e-1"}}, []string{"One"}},
		{Allowance{Redeploys: []string{"e-2"}}, nil},
		{Allowance{Redeploys: []string{"e-2"}, EndHolds: []string{"e-1"}}, []string{"One", "Both"}},
		{Allowance{Redeploys: []string{"e-3"}, EndHolds: []string{"e-3", "e-fix", ""}}, nil},
		{Allowance{Redeploys: []string{"e-fix"}}, []string{"Stale"}},
	} {
		approvals := Approvals{}
		approvals.Allow(p, c.given)
		approved := lists.Filter(p.HeldItems(), func(it *Item) bool { return approvals.Has(it.ID, ApprovalRedeploy) })
		if got := idsOfItems(approved); !slices.Equal(got, c.want) {
			t.Errorf("%+v approves %v, want %v", c.given, got, c.want)
		}
	}
	if got := RunsOf(p.Stops()); !slices.Equal(got, []string{"e-1", "e-2", "e-3"}) {
		t.Errorf("%q stop the command", got)
	}
}

// S97
func TestOnlyAWholePlanOfFilesMayEndAHold(t *testing.T) {
	whole := func() *Plan { return &Plan{Verb: VerbDeploy, Items: []Item{heldUpdate("Api")}} }
	selected, asOf := whole(), whole()
	selected.Selected = []string{"Api"}
	asOf.Basis.AsOf = "e-1"
	part, err := whole().Select([]string{"Api"})
	if err != nil {
		t.Fatal(err)
	}
	if got := lists.Map([]*Plan{whole(), selected, asOf, part}, (*Plan).MayEndHold); !slices.Equal(got, []bool{true, false, false, false}) {
		t.Errorf("got %v", got)
	}
}
