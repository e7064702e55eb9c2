package repair

import (
	"context"
	"slices"

	"reclaim/engine/app/prepare"
	"reclaim/engine/app/runner"
	"reclaim/engine/app/workspace"
	"reclaim/engine/deploy"
	"reclaim/engine/model/record"
	"reclaim/engine/plan"
	"reclaim/engine/recovery"
	"reclaim/engine/support/command"
)

// This file lets go of a leftover: a resource that still has a record, although its template has dropped it or its
// stack was destroyed. To let go is to stop managing the resource and leave it in AWS.
//
// For example, the template has dropped the queue Jobs and its queue policy. If the user lets go of the queue, the
// policy stays too.

// itemsToLetGo returns the items that letting go of a leftover with data would retain, beginning with its own. It
// returns nil if the orphan is no such leftover, or cannot be let go. removals is the plan that deletes all orphans of
// the stack.
func (rp *Repair) itemsToLetGo(o *plan.CheckedOrphan, removals *plan.Plan) []*plan.Item {
	hasData := func(typ string) bool { return rp.Types.Data(typ) != "" }
	isLeftover := o.Kind == recovery.OrphanUnnamed || o.Kind == recovery.OrphanLeft
	if !isLeftover || o.Removal == nil || !o.Removal.LosesDataByRemoval(hasData) {
		return nil
	}
	rewritten, err := removals.LetGo([]string{o.ID})
	if err != nil { // The error only says why the answer is not offered.
		return nil
	}
	return slices.Insert(rewritten.StayingWith(o.ID), 0, rewritten.Item(o.ID, o.Gen))
}

// letGoLater adds a leftover, and what stays with it, to the removals that deleteAsApproved runs.
func (cl *cleaner) letGoLater(c Answer) {
	cl.letGo = append(cl.letGo, c.ID)
	for _, it := range c.LetGo {
		if !slices.Contains(cl.deletes, it.Ref()) {
			cl.deletes = append(cl.deletes, it.Ref())
		}
		cl.approved[it.Ref()] = it
	}
}

// planRemoval plans the collected removals. Those that are let go become retains.
func (cl *cleaner) planRemoval(ctx context.Context, id record.StackID) (*prepare.Change, error) {
	c, err := cl.planner.PlanRemoval(ctx, id, cl.deletes...)
	if err != nil || len(cl.letGo) == 0 {
		return c, err
	}
	r := prepare.Alone(c, command.Invocation{})
	err = cl.planner.LetGo(ctx, r, map[*prepare.Step][]string{r.Steps[0]: cl.letGo})
	return r.Steps[0].Change, err
}

// leave lets go of an orphan that has only a tombstone. That deletes nothing, so AWS is not asked again.
func (cl *cleaner) leave(ctx context.Context, w *workspace.Stack, c Answer) {
	if cl.skips(ctx, c) {
		return
	}
	request := deploy.LeaveRequest{Tombstone: *c.Tombstone, Physical: c.Name(), Who: cl.Who()}
	r, err := runner.Execute(ctx, cl.runner, w, cl.ctl, deploy.Leave, request)
	if err != nil {
		r.Outcome = notStarted(&c.Orphan, resultOf(err), workspace.ExitCode(err), err.Error())
	}
	cl.outcomes = append(cl.outcomes, r.Outcome)
}
