package release

import (
	"cmp"
	"slices"

	"reclaim/engine/model/action"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/plan"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// This file finds what a release has deleted, because a rollback may create only those resources again. For example, a
// release deleted the schedule Daily, so its rollback may bring Daily back. The evidence is in the journal's steps and
// the runs' plans.

// DeletedBy returns the logical IDs of the resources that some runs of a stack have deleted, or begun to delete. A
// resource that was already gone, or that a policy retained, is not among them.
func DeletedBy(v record.View, stack record.StackID, ids []string) (map[string]bool, error) {
	runs, runErr := v.Runs(stack)
	journal, journalErr := v.Steps(stack, 0, 0)
	if err := cmp.Or(runErr, journalErr); err != nil {
		return nil, err
	}
	deleted := map[string]bool{}
	for _, run := range lists.Filter(runs, func(run record.Run) bool { return slices.Contains(ids, run.ID) }) {
		p, err := plan.LoadUsable(v, run.Plan)
		if err != nil {
			return nil, err
		}
		itemOf := cmp.Or(p, &plan.Plan{}).Remover() // Without its plan, only a run's finished deletes are known.
		for _, step := range stepsOf(journal, []string{run.ID}) {
			isFinished := step.Deletes() || words.SaysHandlerDeleted(step.Detail)
			if isFinished || showsDelete(step, itemOf(record.Ref{ID: step.ID, Gen: step.Gen})) {
				deleted[step.ID] = true
			}
		}
	}
	return deleted, nil
}

// showsDelete reports whether a step is evidence of a delete, given the plan item of its generation, which may be nil.
func showsDelete(step record.Step, it *plan.Item) bool {
	switch {
	case it == nil:
		return false
	case it.MayCreateAgain(): // An earlier rollback found the delete, perhaps under a former logical ID.
		return true
	case it.Action == action.Replace:
		return step.IsCall() && step.Gen < it.Gen
	}
	return it.DeletesObject() || it.Marks.GoesWithParent
}

// DeletesParameter reports whether one of the plans deletes an SSM parameter.
func DeletesParameter(plans []*plan.Plan, parameter resource.Parameter) bool {
	deletes := func(c plan.ParameterChange) bool { return c.Parameter == parameter && !c.After.IsSet() }
	return slices.ContainsFunc(plans, func(p *plan.Plan) bool { return slices.ContainsFunc(p.ParameterChanges(), deletes) })
}
