package plan

import (
	"slices"
	"testing"

	"reclaim/engine/model/action"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// S25
func TestAnItemMayUseOnlyTheApprovalsThatItsRunCanNeed(t *testing.T) {
	all := []Approval{ApprovalReplace, ApprovalDelete, ApprovalDataLoss, ApprovalUnguarded, ApprovalReclaim}
	for name, c := range map[string]struct {
		item Item
		want []Approval
	}{
		"a create":                   {createOf("X"), nil},
		"a create of unchecked uses": {createOf("X", withMarks(Marks{IgnoresUses: true})), []Approval{ApprovalUnguarded}},
		"a create of a duplicate":    {createOf("X", withMarks(Marks{AllowsDuplicate: true})), []Approval{ApprovalUnguarded}},
		"an update":                  {updateOf("X"), []Approval{ApprovalReplace, ApprovalDataLoss}},
		"an update that may reboot": {
			updateOf("X", withMarks(Marks{MayReboot: true})), []Approval{ApprovalReplace, ApprovalDataLoss, ApprovalUnguarded}},
		"an update after a failure": {
			updateOf("X", withMarks(Marks{FollowsFailure: true})), []Approval{ApprovalReplace, ApprovalDataLoss, ApprovalReclaim}},
		"a half-made reclaim": {
			itemOf("X", action.Reclaim, func(it *Item) { it.Incomplete = "failed" }), []Approval{ApprovalReplace, ApprovalDataLoss}},
		"a wait":                      {itemOf("X", action.Wait), []Approval{ApprovalUnguarded}},
		"a wait that may be a delete": {itemOf("X", action.Wait, asRemoval), []Approval{ApprovalDelete, ApprovalDataLoss}},
		"a delete without data":       {deleteOf("X"), []Approval{ApprovalDelete}},
		"a retain":                    {itemOf("X", action.Retain, asRemoval), nil},
	} {
		if got := lists.Filter(all, c.item.MayUse); !slices.Equal(got, c.want) {
			t.Errorf("%s: got %v, want %v", name, got, c.want)
		}
	}
}

// S25
func TestThrowawayDataTakesTheBulkTickUnlessARetainedResourceNeedsIt(t *testing.T) {
	throwaway := func(it *Item) { it.Disposable = true }
	neededByRetained := func(it *Item) { it.Lose(words.LosesNeededByRetained.With("Table")) }
	for name, c := range map[string]struct {
		options []itemOption
		channel Channel
		want    Consent
	}{
		"ordinary data":              {nil, OnOrphanScreen, StackName},
		"throwaway data":             {[]itemOption{throwaway}, OnOrphanScreen, BulkTick},
		"the key of a retained one":  {[]itemOption{throwaway, neededByRetained}, OnOrphanScreen, StackName},
		"throwaway data of a deploy": {[]itemOption{throwaway}, InUI, StackName},
	} {
		key := deleteOf("Key", append(c.options, needing(ApprovalDataLoss))...)
		if got := key.Consent(c.channel); got != c.want {
			t.Errorf("%s: the consent is %d, want %d", name, got, c.want)
		}
	}
}
