package planner

import (
	"context"
	"fmt"
	"slices"

	"reclaim/engine/model/record"
	"reclaim/engine/plan"
)

// An undonePlan is the stored plan of a run that a rollback undoes.
type undonePlan struct {
	run  record.Execution
	plan *plan.Plan // nil if the plan is pruned or damaged
}

// undonePlans are the plans of the runs that a rollback undoes, oldest first.
type undonePlans []undonePlan

// readUndonePlans loads the plans of some runs. It leaves out the runs that had no plan, such as a move.
func readUndonePlans(ctx context.Context, st record.Store, runs []record.Execution) (undonePlans, error) {
	var plans undonePlans
	err := st.Read(ctx, func(v record.View) error {
		for _, run := range runs {
			if run.Plan == "" {
				continue
			}
			p, err := plan.LoadUsable(v, run.Plan)
			if err != nil {
				return err
			}
			plans = append(plans, undonePlan{run: run, plan: p})
		}
		return nil
	})
	if err != nil {
		return nil, fmt.Errorf("read the plans of the runs to undo: %w", err)
	}
	return plans, nil
}

func (u undonePlan) isLost() bool { return u.plan == nil }

// haveItem reports whether one of the plans has a matching item for a resource.
func (plans undonePlans) haveItem(id string, matches func(*plan.Plan, *plan.Item) bool) bool {
	return slices.ContainsFunc(plans, func(u undonePlan) bool {
		return !u.isLost() && u.plan.Any(func(it *plan.Item) bool { return it.ID == id && matches(u.plan, it) })
	})
}
