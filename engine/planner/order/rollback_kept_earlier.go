package order

import (
	"cmp"
	"context"
	"slices"

	"reclaim/engine/model/action"
	"reclaim/engine/model/exposure"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/verdict"
	"reclaim/engine/plan"
	"reclaim/engine/planner/pass"
	"reclaim/engine/planner/past"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// A rollback leaves a grant in a policy for the hotfix of the function Api. The next release is rolled back too, so the stack
// returns to that first rollback. Its template lacks the grant, which Api still needs (S24). Only its plan shows what it has left.

// findKeptEarlier fills in pass.Rollback.KeptEarlier.
func findKeptEarlier(ctx context.Context, d *pass.Draft) error {
	d.Rollback.KeptEarlier = map[string]string{}
	mayKeep := func(it *plan.Item) bool { return !it.Removal && d.SchemaOf(it.Type).Keeping != nil }
	byLayer := lists.GroupBy(lists.Where(d.Plan.Items, mayKeep), func(it *plan.Item) string { return layerOf(d, it) })
	for _, items := range byLayer {
		rollbacks := rollbacksBehind(d, layerOf(d, items[0]))
		if len(rollbacks) == 0 {
			continue
		}
		plans, err := past.Read(ctx, d.Env.Store, rollbacks)
		if err != nil {
			return err
		}
		for _, it := range items {
			if slices.ContainsFunc(plans, past.Plan.IsLost) || plans.HaveItem(it.ID, mayLeaveForHotfix) {
				d.Rollback.KeptEarlier[it.ID] = rollbacks[len(rollbacks)-1].Basis.AsOf
			}
		}
	}
	return nil
}

// blockHotfixesWithoutGrants blocks the return to a hotfix whose own grant an undone deploy has revoked. The template of the
// earlier rollback lacks that grant, so nothing would give it back.
func blockHotfixesWithoutGrants(ctx context.Context, index *roleIndex) error {
	d := index.Draft
	hasKeptGrants := func(it *plan.Item) bool {
		return !it.Removal && d.Rollback.KeptEarlier[it.ID] != "" && index.schemaOf(it).Keeping.For == resource.RoleUsers
	}
	for _, policy := range lists.Where(d.Plan.Items, hasKeptGrants) {
		undone, err := accessChangedBy(ctx, d, policy.ID, func(record.Run) bool { return true })
		if err != nil {
			return err
		}
		restored := pastAccess{changes: policy.Access}
		lost := lists.Filter(undone.changes, func(c exposure.Change) bool { return isRevoke(c) && !restored.hasAdded(c) })
		returnsToHotfix := func(user *plan.Item) bool { return editsInPlace(user) && isOfLaterTemplate(d, user, policy) }
		for _, user := range lists.Filter(index.usersOf(index.rolesOf(policy)), returnsToHotfix) {
			hotfix := lists.Filter(d.Rollback.Runs, func(run record.Run) bool { return run.ID == layerOf(d, user) })
			ofHotfix, err := readAccess(ctx, d, policy.ID, hotfix)
			if err != nil {
				return err
			}
			if slices.ContainsFunc(lost, ofHotfix.hasAdded) {
				user.Block(verdict.NotRolledBack, words.HotfixLacksAccess.With(policy.ID))
			}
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
