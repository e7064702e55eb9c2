package order

import (
	"cmp"
	"context"
	"slices"

	"reclaim/engine/model/action"
	"reclaim/engine/model/record"
	"reclaim/engine/plan"
	"reclaim/engine/planner/pass"
	"reclaim/engine/planner/past"
	"reclaim/engine/support/lists"
)

// A rollback leaves a grant in a policy for the hotfix of the function Api. The next release is rolled back too, so the stack
// returns to that first rollback. Its template lacks the grant, which Api still needs (S24). Only its plan shows what it has left.

// findKeptEarlier fills in pass.Rollback.KeptEarlier.
func findKeptEarlier(ctx context.Context, d *pass.Draft) error {
	d.Rollback.KeptEarlier = map[string]string{}
	mayTakeAway := func(it *plan.Item) bool { return editsInPlace(it) && d.SchemaOf(it.Type).Keeping != nil }
	for _, it := range lists.Where(d.Plan.Items, mayTakeAway) {
		rollbacks := rollbacksBehind(d, layerOf(d, it))
		if len(rollbacks) == 0 {
			continue
		}
		plans, err := past.Read(ctx, d.Env.Store, rollbacks)
		if err != nil {
			return err
		}
		if slices.ContainsFunc(plans, past.Plan.IsLost) || plans.HaveItem(it.ID, mayLeaveForHotfix) {
			d.Rollback.KeptEarlier[it.ID] = rollbacks[len(rollbacks)-1].Basis.AsOf
		}
	}
	return nil
}

func mayLeaveForHotfix(_ *plan.Plan, it *plan.Item) bool {
	return it.Marks.KeepsForHotfix != "" || it.Action == action.Blocked
}

// layerOf returns the run to whose state a rollback returns a resource.
func layerOf(d *pass.Draft, it *plan.Item) string {
	return cmp.Or(d.Request.Stored.Layers[it.ID], d.Rollback.Target.ID)
}

// rollbacksBehind returns a run, the run to which it has returned, and so on, as long as those are rollbacks.
func rollbacksBehind(d *pass.Draft, id string) (rollbacks []record.Run) {
	for _, run := range slices.Backward(d.Rollback.Runs) {
		if run.ID == id && run.Verb == record.VerbRollback {
			rollbacks = append(rollbacks, run)
			id = run.Basis.AsOf
		}
	}
	return rollbacks
}
