package plan_test

import (
	"slices"
	"testing"

	"reclaim/engine/model/action"
	"reclaim/engine/plan"
	"reclaim/engine/words"
)

func TestAnApprovalCoversOnlyTheEffectThatWasShown(t *testing.T) { // S25, S63
	losing := func(a action.Kind, lost ...words.Message) plan.Item {
		return plan.Item{Action: a, Needs: []plan.Approval{plan.ApprovalDataLoss}, Lost: lost}
	}
	presumed := func(a action.Kind) plan.Item {
		return plan.Item{Action: a, Needs: []plan.Approval{plan.ApprovalPresumed}}
	}
	all := words.LosesData.With("items")
	expiry := words.LosesByUpdate.With("expired items")
	backups := words.LosesByUpdate.With("backups")
	mayReplace := losing(action.Update, expiry)
	mayReplace.MayNeed = []plan.Approval{plan.ApprovalReplace, plan.ApprovalDataLoss}
	for name, c := range map[string]struct {
		shown, later plan.Item
		covered      bool
	}{
		"another count":               {losing(action.Delete, all), losing(action.Delete, words.LosesCountedData.With("items", "3")), true},
		"an update for a replacement": {losing(action.Replace, all), losing(action.Update, expiry), true},
		"a foreseen replacement":      {mayReplace, losing(action.Replace, all), true},
		"a refused harmless update":   {plan.Item{Action: action.Update}, losing(action.Replace, all), true},
		"a plan without codes":        {losing(action.Delete), losing(action.Delete, all), true},
		"a refused lossy update":      {losing(action.Update, expiry), losing(action.Replace, all), false},
		"a second lossy setting":      {losing(action.Update, expiry), losing(action.Update, expiry, backups), false},
		"a loss for none":             {plan.Item{Action: action.Update}, losing(action.Update, expiry), false},
		"a harmless delete":           {plan.Item{Action: action.Delete}, losing(action.Delete, all), false},
		"a child that was not shown":  {losing(action.Delete, all), losing(action.Delete, all, words.LosesInside.With("A", 1)), false},
		"a replacement for an update": {presumed(action.Update), presumed(action.Replace), false},
		"one more child":              {losing(action.Delete, words.LosesInside.With("A", 1)), losing(action.Delete, words.LosesInside.With("A; B", 2)), false},
	} {
		want := c.later.Needs
		if c.covered {
			want = nil
		}
		if got := c.shown.Unshown(&c.later); !slices.Equal(got, want) {
			t.Errorf("%s: not shown are %v, want %v", name, got, want)
		}
	}
}
