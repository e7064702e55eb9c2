package app

import (
	"cmp"
	"context"
	"fmt"

	"reclaim/engine/record"
	"reclaim/engine/resource"
)

// Revision changes when a stack gets a new plan, run or lock. It reads no record, so a UI can poll it however large the stacks are.
// It is "" while a run may be changing records.
func (a *App) Revision(ctx context.Context) (string, error) {
	return read(ctx, a, func(v record.View) (string, error) {
		var facts []byte
		ids, err := v.Stacks()
		for _, id := range ids {
			last, planErr := v.LastPlan(id)
			runs, runErr := v.Executions(id)
			lock, lockErr := a.lockOf(v, id)
			if err := cmp.Or(planErr, runErr, lockErr); err != nil || lock != nil && lock.Alive != resource.No {
				return "", err
			}
			facts = fmt.Appendln(facts, id, last, lock != nil)
			for i := range runs {
				facts = fmt.Appendln(facts, runs[i].ID, runs[i].Ended)
			}
		}
		return digest(facts), err
	})
}
