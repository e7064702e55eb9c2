package runner

import (
	"context"
	"strings"

	"reclaim/engine/app/prepare"
	"reclaim/engine/app/workspace"
	"reclaim/engine/model/action"
	"reclaim/engine/plan"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// inputCaveats returns what is left to do even if all of part is deployed: Reclaim does not run a plugin's step, the build
// is old, the change's plan has an outdated value, or --only leaves something out.
// part is what the values of that flag, only, select of the plan.
func inputCaveats(c *prepare.Change, part *plan.Plan, only []string) []plan.Caveat {
	if c.Plan.Verb != plan.VerbDeploy {
		return nil
	}
	caveats := append(c.Plan.StandingCaveats(), plan.CaveatsOf("", c.OutdatedValues...)...)
	if len(only) == 0 {
		return caveats
	}
	selected := part.Finder()
	isLeftOut := func(it *plan.Item) bool {
		return it.Action != action.Noop && it.PublishesFor() == "" && selected(it.ID, 0) == nil
	}
	ids := lists.Map(lists.Where(c.Plan.Items, isLeftOut), func(it *plan.Item) string { return it.ID })
	leftOut := c.Plan.Names().OfEach(lists.Unique(ids))
	if len(c.Plan.Basis.Lifts) > 0 { // Only a deploy of the whole stack removes a guard.
		leftOut = append(leftOut, "the stack's guards")
	}
	if len(leftOut) == 0 {
		return caveats
	}
	return append(caveats, plan.CaveatsOf("", words.OnlyLeavesOut.With(workspace.ShortList(leftOut)))...)
}

// emulatorCaveats names the template's resources that an emulator may only pretend to have. It includes the unchanged
// ones, because an earlier deploy has not created them either.
func emulatorCaveats(ctx context.Context, c *prepare.Change) []plan.Caveat {
	if c.Stack.Graph == nil {
		return nil
	}
	var ids []string
	for _, r := range c.Stack.Graph.Resources {
		if c.Stack.Cloud.MayPretend(ctx, r.Type) {
			ids = append(ids, r.ID)
		}
	}
	if len(ids) == 0 {
		return nil
	}
	return plan.CaveatsOf("", words.EmulatorMayLack.With(strings.Join(c.Plan.Names().OfEach(ids), ", ")))
}
