package guard

import (
	"slices"

	"reclaim/engine/model/action"
	"reclaim/engine/model/names"
	"reclaim/engine/model/record"
	"reclaim/engine/model/verdict"
	"reclaim/engine/plan"
	"reclaim/engine/planner/pass"
	"reclaim/engine/state"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// This file applies a stack's guards, the protections in reclaim.yaml, to a plan (S80). For example, with "never:
// {delete: [Orders]}", ObeyNever blocks the removal of the table Orders. note/guards.go lists the
// alarms that a deploy will watch.
//
// A deploy stores its guards, and a plan enforces both the stored and the configured ones. So one commit cannot both
// remove the guard and delete Orders. A guard that only the store still has is "lifted": a deploy can pass it with
// --allow-unguarded. A guard that reclaim.yaml still has is "staying", and no approval passes it.

// ObeyNever blocks the items that a never guard forbids. It also attaches the matching guards to each item for the run
// to enforce, because an update may turn out to be a replacement.
func ObeyNever(d *pass.Draft) {
	items := d.Plan.Items
	isWaived := d.Plan.Verb == plan.VerbDestroy && d.Env.IgnoreProtection
	isExempt := isWaived || d.Request.Importing || d.EndsTrial()
	if isExempt || !d.Guards.ForbidAnything() {
		return
	}
	var tables []*names.Table
	if d.Graph != nil {
		tables = append(tables, plan.TemplateNames(d.Graph))
	}
	find := d.Guards.Never(tables...)
	for i := range items {
		it := &items[i]
		r := d.State.Peek(it.ID)
		typ := it.Type
		if r != nil && !it.Removal {
			typ = r.Type
		}
		keys := []record.GuardKey{record.NeverUpdate, record.NeverReplace}
		if it.Removal {
			keys = []record.GuardKey{guardOfRemoval(d, it)}
		}
		it.Never, it.Lifted = find(it.ID, typ, keys...)
		if step := guardOfStep(d, it); step != "" {
			forbid(d, it, it.Never.Under(step), it.Lifted.Under(step))
		}
		if expectsReplacement(d, it) {
			forbid(d, it, it.Never.Under(record.NeverReplace), it.Lifted.Under(record.NeverReplace))
		}
	}
	obeyNeverOfChildren(d, items, find)
}

// obeyNeverOfChildren blocks the delete of a parent if AWS would delete a guarded child with it, such as a log stream
// in a log group.
func obeyNeverOfChildren(d *pass.Draft, items []plan.Item, find pass.Never) {
	deletes := lists.Where(items, func(it *plan.Item) bool { return deletesObject(d, it) })
	if len(deletes) == 0 {
		return
	}
	index := state.NewParentIndex(d.Env.Cloud.Provider, d.State)
	for _, child := range lists.Where(items, keepsObject) {
		r := d.State.Peek(child.ID)
		staying, lifted := find(child.ID, child.Type, record.NeverDelete)
		if r == nil || len(staying)+len(lifted) == 0 {
			continue
		}
		for _, parent := range index.ParentsOf(r) {
			waitsAnyway := child.Action == action.Blocked && slices.Contains(r.DependsOn, parent.Ref())
			i := slices.IndexFunc(deletes, func(it *plan.Item) bool {
				replacesIt := it.Action == action.Replace && it.ID == parent.ID
				return it.CanRun() && (replacesIt || it.Ref() == parent.Ref())
			})
			if i < 0 || parent.Stack != d.Stack || waitsAnyway {
				continue
			}
			movesToNewParent := deletes[i].Action == action.Replace && slices.Contains(child.DependsOn, parent.ID) && child.Writes()
			if movesToNewParent {
				continue
			}
			forbid(d, deletes[i], staying, lifted)
			deletes[i].Also(words.TakesGuardedChild.With(child.ID))
		}
	}
}

// deletesObject reports whether an item deletes its record's object, as a removal or at the end of a replacement.
func deletesObject(d *pass.Draft, it *plan.Item) bool {
	if r := d.State.Peek(it.ID); r != nil && it.Action == action.Replace {
		return !state.Keeps(it.PolicyReplace) && !state.Keeps(r.UpdateReplacePolicy)
	}
	return it.Action == action.Delete && !it.DropsOnlyRecord()
}

func keepsObject(it *plan.Item) bool {
	return !it.CanRun() || (it.Action == action.Update && !it.MayBeReplaced())
}

// expectsReplacement reports whether an update needs a replacement's approval in advance (see foreseeNewValue). The
// guard against replacement then applies in advance too, or the run would stop halfway. It returns false in a rollback,
// which replaces nothing.
func expectsReplacement(d *pass.Draft, it *plan.Item) bool {
	return d.Rollback == nil && it.Action == action.Update && slices.Contains(it.Needs, plan.ApprovalReplace)
}

// guardOfStep returns the kind of never guard that applies to an item's action, or "".
func guardOfStep(d *pass.Draft, it *plan.Item) record.GuardKey {
	removesObject := it.Action == action.Retain || (it.Action == action.Delete && !it.DropsOnlyRecord())
	switch {
	case it.Removal && removesObject:
		return guardOfRemoval(d, it)
	case it.Action == action.Replace, it.Restores > 0:
		return record.NeverReplace
	case it.Writes():
		return record.NeverUpdate
	}
	return ""
}

// guardOfRemoval returns the kind of guard that applies to a removal: NeverReplace if the resource stays in the stack
// with another generation, and otherwise NeverDelete.
func guardOfRemoval(d *pass.Draft, it *plan.Item) record.GuardKey {
	removesSome := d.Graph == nil && (d.Rollback != nil || len(d.State.Removes) > 0)
	otherStays := slices.ContainsFunc(d.State.Generations(it.ID), func(r record.Record) bool {
		removed := slices.Contains(d.State.Removes, r.Ref()) || (d.Rollback != nil && d.Rollback.Made[r.Ref()])
		return removesSome && !removed
	})
	if d.InTemplate(it.ID) || otherStays {
		return record.NeverReplace
	}
	return record.NeverDelete
}

// forbid blocks an item that has matching guards. If all of them were removed from reclaim.yaml, a deploy or rollback
// requires --allow-unguarded for the item instead.
func forbid(d *pass.Draft, it *plan.Item, staying, lifted record.Guards) {
	isRemovalPlan := d.Graph == nil && d.Rollback == nil // Commands that only remove resources have no --allow-unguarded.
	switch all := slices.Concat(staying, lifted); {
	case len(all) == 0 || !it.CanRun():
	case isRemovalPlan && len(d.State.Removes) == 0:
		it.Block(verdict.Forbidden, plan.WhyForbidden(all[0]), words.DestroyAnyway.With())
	case isRemovalPlan:
		it.Block(verdict.Forbidden, plan.WhyForbidden(all[0]), words.LiftAndDeploy.With())
	case len(staying) > 0:
		it.Block(verdict.Forbidden, plan.WhyForbidden(staying[0]), words.LiftFirst.With())
	default:
		it.Lifted = it.Lifted.And(lifted...)
		it.Need(plan.ApprovalUnguarded)
		it.Unguarded = append(it.Unguarded, words.StillForbidden.With(lifted[0].Key, lifted[0].Value))
	}
}
