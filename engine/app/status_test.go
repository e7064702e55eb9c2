package app

import (
	"slices"
	"testing"
	"testing/synctest"

	"reclaim/engine/plan"
	"reclaim/engine/support/command"
)

func TestAStackIsNotPlannedWithWhatWasRolledBack(t *testing.T) {
	const content = `Parameters: {More: {Type: String, Default: "no"}}
Conditions: {More: !Equals [!Ref More, "yes"]}
Resources:
  One: {Type: Std::FS::File, Properties: {Path: one, Content: x}}
  Two: {Type: Std::FS::File, Condition: More, Properties: {Path: two, Content: x}}
`
	synctest.Test(t, func(t *testing.T) {
		w := newWorld(t)
		w.apply(0, w.plan(content))
		c := w.plan(content, "More=yes")
		id, run := c.Plan.Stack, w.apply(0, c).RunID
		w.apply(0, w.planOne(command.Invocation{Verb: command.Rollback, Targets: []string{run}}), plan.ApprovalDelete)
		if args := must(w.StackInfo.Status(w.ctx, id)).Replan.Args(); slices.Contains(args, "More=yes") {
			t.Errorf("status suggests %q", args)
		}
		if p := must(w.Planner.PlanStack(w.ctx, id)).Steps[0].Change.Plan; p.HasChanges() {
			t.Errorf("the stack's plan has %v", p.Counts())
		}
	})
}
