package order

import (
	"cmp"
	"context"
	"maps"
	"slices"

	"reclaim/engine/decide"
	"reclaim/engine/diff"
	"reclaim/engine/model/action"
	"reclaim/engine/model/exposure"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/model/verdict"
	"reclaim/engine/plan"
	"reclaim/engine/planner/pass"
	"reclaim/engine/planner/past"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// A release lets a role write to the bucket Audit. A hotfix of the function Api then lets the same role read a secret. The
// release's rollback keeps Api, whose code may need either grant, so it revokes neither (S98). It exits 4 for the release's
// grant, which only a deployed revert can take away (S24). The same goes for a table's index.

// KeepForHotfixes marks the updates that leave something of the release for a hotfix that the rollback keeps. It blocks a
// change that cannot help taking access from such a hotfix.
func KeepForHotfixes(ctx context.Context, d *pass.Draft) error {
	if len(d.Request.Stored.Layers) == 0 {
		return nil
	}
	if err := findKeptEarlier(ctx, d); err != nil {
		return err
	}
	index := newRoleIndex(d)
	for _, it := range lists.Where(d.Plan.Items, (*plan.Item).CanRun) {
		switch keeping := index.schemaOf(it).Keeping; {
		case keeping == nil, it.Action == action.Wait: // A stale read cannot tell yet what the update takes away.
		case keeping.For == resource.WholeStack:
			keepIndexForHotfix(d, it)
		case it.Removal:
			keepPolicyForHotfix(index, it)
		case keeping.For == resource.RoleUsers:
			if err := keepAccessForHotfix(ctx, index, it); err != nil {
				return err
			}
		}
	}
	return blockHotfixesWithoutGrants(ctx, index)
}

func keepIndexForHotfix(d *pass.Draft, table *plan.Item) {
	if hotfix := hotfixAmong(d, runnersInStack(d), table); hotfix != nil {
		markIndexLeft(d, table, hotfix.ID)
	}
}

// markIndexLeft makes the rollback exit 4 if the indexes that a table keeps for a hotfix include one of the release.
func markIndexLeft(d *pass.Draft, table *plan.Item, hotfix string) {
	joint := jointOf(d, table)
	if joint == nil {
		return
	}
	isKept := func(path string) bool { return slices.Contains(joint.Params(), value.Path(path).Top()) }
	if slices.ContainsFunc(table.Marks.Remains.Released.Keys(), isKept) {
		table.Marks.Remains.ForHotfix = hotfix
	}
}

// keepPolicyForHotfix blocks the delete of a policy that the release has added to the role of a hotfix.
func keepPolicyForHotfix(index *roleIndex, policy *plan.Item) {
	used := lists.Map(index.State.Generation(policy.Ref()).DependsOn, func(ref record.Ref) *plan.Item { return index.wanted[ref.ID] })
	roles := lists.Filter(lists.Without(used, nil), index.isRole)
	if hotfix := hotfixAmong(index.Draft, index.usersOf(roles), policy); hotfix != nil {
		policy.Block(verdict.NotRolledBack, words.HotfixNeedsAccess.With(hotfix.ID))
		policy.Marks.KeptByRollback = true
	}
}

func keepAccessForHotfix(ctx context.Context, index *roleIndex, policy *plan.Item) error {
	d, roles := index.Draft, index.rolesOf(policy)
	hotfix, joint := hotfixAmong(d, index.usersOf(roles), policy), jointOf(d, policy)
	revoked := lists.Filter(policy.Access, isRevoke)
	if hotfix == nil || len(revoked) == 0 {
		return nil
	}
	ofHotfixes, err := accessChangedBy(ctx, d, policy.ID, func(run record.Run) bool { return d.Rollback.Hotfixes.Has(run.ID) })
	if err != nil {
		return err
	}
	restored := lists.Filter(policy.Access, exposure.Change.WidensOwnAccess)
	if joint == nil || slices.ContainsFunc(roles, index.hasNewLimits) || index.isCrowded(policy, roles) {
		if d.Rollback.Hotfixes.Contested[policy.ID] != nil || d.Rollback.KeptEarlier[policy.ID] != "" {
			// The removal of the hotfix's own Deny gives back nothing that the release has taken.
			restoresAccess := slices.ContainsFunc(restored, func(c exposure.Change) bool { return !c.Deny || !ofHotfixes.hasAdded(c) })
			blockRevoke(policy, hotfix, restoresAccess)
		}
		return nil
	}
	ofRelease, err := accessChangedBy(ctx, d, policy.ID, func(run record.Run) bool { return !d.Rollback.Hotfixes.Has(run.ID) })
	if err != nil {
		return err
	}
	if ofRelease.mayHave(exposure.Change.WidensOwnAccess) && !ofHotfixes.hasGrantedAll(revoked) {
		policy.Marks.Remains.ForHotfix = hotfix.ID
	}
	editsMore := func(f diff.Field) bool { return f.Changes() && !slices.Contains(joint.Params(), f.Path.Top()) }
	mayUndoRevoke := len(restored) > 0 && ofHotfixes.mayHave(isRevoke)
	if !mayUndoRevoke && !slices.ContainsFunc(policy.Fields, editsMore) { // The update takes nothing of the hotfix back.
		d.Rollback.Hotfixes.Contested = maps.Clone(d.Rollback.Hotfixes.Contested)
		delete(d.Rollback.Hotfixes.Contested, policy.ID)
	}
	return nil
}

// blockRevoke leaves a policy as it is. Its dependents still go back, unless their earlier code needs a grant from it.
func blockRevoke(policy, hotfix *plan.Item, restoresAccess bool) {
	policy.Block(verdict.NotRolledBack, words.HotfixNeedsAccess.With(hotfix.ID))
	if !restoresAccess {
		policy.Marks.KeepsForHotfix = hotfix.ID
	}
}

func isRevoke(c exposure.Change) bool { return c.Removed && !c.Deny }

// jointOf returns the first turn of an item, or nil if the item is no update that keeps something.
func jointOf(d *pass.Draft, it *plan.Item) *decide.Joint {
	if s := d.Subjects[it.Ref()]; s != nil && editsInPlace(it) {
		return s.Joint(it, nil)
	}
	return nil
}

// hotfixAmong returns the first of some users that a rollback gives the state of a later deploy than an item, or nil.
func hotfixAmong(d *pass.Draft, users []*plan.Item, it *plan.Item) *plan.Item {
	return cmp.Or(lists.Filter(users, func(user *plan.Item) bool { return isOfLaterTemplate(d, user, it) })...)
}

// pastAccess is what some deploys have changed in the access of one policy.
type pastAccess struct {
	changes    []exposure.Change
	lacksPlans bool
}

// accessChangedBy reads the pastAccess of the undone deploys that match.
func accessChangedBy(ctx context.Context, d *pass.Draft, id string, match func(record.Run) bool) (pastAccess, error) {
	deploys := lists.Filter(d.Rollback.Undone, func(run record.Run) bool { return run.Verb == record.VerbDeploy && match(run) })
	return readAccess(ctx, d, id, deploys)
}

// readAccess reads the pastAccess of some deploys.
func readAccess(ctx context.Context, d *pass.Draft, id string, deploys []record.Run) (pastAccess, error) {
	plans, err := past.Read(ctx, d.Env.Store, deploys)
	found := pastAccess{lacksPlans: slices.ContainsFunc(plans, past.Plan.IsLost)}
	for _, p := range slices.DeleteFunc(plans, past.Plan.IsLost) {
		for _, it := range lists.Where(p.Stored.Items, func(it *plan.Item) bool { return it.ID == id }) {
			found.changes = append(found.changes, it.Access...)
		}
	}
	return found, err
}

func (a pastAccess) mayHave(match func(exposure.Change) bool) bool {
	return a.lacksPlans || slices.ContainsFunc(a.changes, match)
}

func (a pastAccess) hasGrantedAll(revoked []exposure.Change) bool {
	return !slices.ContainsFunc(revoked, func(c exposure.Change) bool { return !a.hasAdded(c) })
}

// hasAdded reports whether the deploys have added what a change removes.
func (a pastAccess) hasAdded(removal exposure.Change) bool {
	addition := removal
	addition.Removed = false
	return removal.Removed && slices.ContainsFunc(a.changes, addition.SameAs)
}
