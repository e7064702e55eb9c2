package stackinfo

import (
	"slices"

	"reclaim/engine/app/workspace"
	"reclaim/engine/model/action"
	"reclaim/engine/model/record"
	"reclaim/engine/plan"
	"reclaim/engine/support/command"
	"reclaim/engine/support/optional"
	"reclaim/engine/words"
)

// This file suggests a deploy when repeating a rollback would get no further.

// OnlyKeepsNewResources reports whether the rest of a rollback consists of blocked removals, and can never finish.
// The cause is a new resource with a Retain policy, such as a table with a new encryption key, or an update that the
// rollback cannot undo and that uses a new resource.
func OnlyKeepsNewResources(rest plan.Bundle) bool {
	isOtherWork := func(it *plan.Item) bool {
		isBlockedRemoval := it.Removal && it.Action == action.Blocked
		return it.Action != action.Noop && !isBlockedRemoval
	}
	hasOtherWork := func(e plan.Entry) bool { return e.Plan.LeavesUpdates || e.Plan.Any(isOtherWork) }
	neverFinishes := func(e plan.Entry) bool {
		isHeldByUpdate := e.Plan.HasIrreversibleUpdate && e.Plan.Any(func(it *plan.Item) bool { return it.Marks.UsedAfterRollback })
		return isHeldByUpdate || e.Plan.Any(func(it *plan.Item) bool { return it.Marks.KeptByRollback })
	}
	return !slices.ContainsFunc(rest, hasOtherWork) && slices.ContainsFunc(rest, neverFinishes)
}

// IsReleaseStuck reports whether the rest of a release's rollback can send nothing, because the next stack's updates are
// blocked for good. The later stacks and the removals wait for those updates. It is also true if everything that is left
// waits for a blocked item of its own stack.
func IsReleaseStuck(rest plan.Bundle) bool {
	canStart := func(e plan.Entry) bool { return len(e.Plan.Approve((*plan.Item).CanRun).Ready) > 0 }
	if !slices.ContainsFunc(rest, canStart) {
		return rest.Merged().Any((*plan.Item).IsBlockedForGood)
	}
	canUpdate := func(it *plan.Item) bool { return needsRestoring(it) && it.Action != action.Blocked }
	next := slices.IndexFunc(rest, func(e plan.Entry) bool { return e.Plan.Any(delaysRelease) })
	return next >= 0 && rest[next].Plan.Any((*plan.Item).IsBlockedForGood) && !rest[next].Plan.Any(canUpdate)
}

// delaysRelease reports whether the later stacks of a release's rollback wait for an item.
func delaysRelease(it *plan.Item) bool {
	return needsRestoring(it) && !it.IsOfDeletedResource() && !it.LetsOtherStacksGoBack()
}

// FixForward suggests planning a reverted or corrected app. rest is the remaining work of a rollback that cannot finish.
func (si *Reader) FixForward(v record.View, rest plan.Bundle) command.Suggestion {
	var restored []string
	for _, e := range rest {
		if e.Plan.Basis.AsOf != "" && e.Plan.CountBlocked() > 0 {
			restored = append(restored, e.Plan.Stack.Name)
		}
	}
	planning := si.PlanOfUndoneApp(v, rest)
	if rest.Merged().Any(func(it *plan.Item) bool { return it.Marks.KeepsOutboundRules }) {
		return Remarked(planning, words.RollbackNeedsOutboundRule)
	}
	if len(restored) > 0 && OnlyKeepsNewResources(rest) {
		return Remarked(planning, words.RollbackKeepsNewResources, workspace.ShortList(restored))
	}
	return Remarked(planning, words.RollbackCannotFinish)
}

// PlanOfUndoneApp returns the command that plans the current content of the app or template file that a rolled-back run
// deployed. The command omits that run's moves and parameters, because those belong to the bad release.
func (si *Reader) PlanOfUndoneApp(v record.View, rollback plan.Bundle) command.Suggestion {
	for _, e := range rollback {
		runs := optional.Value(v.Runs(e.Plan.Stack))
		undone := slices.IndexFunc(runs, func(r record.Run) bool { return r.ID == e.Plan.RolledBackRun })
		if undone < 0 {
			continue
		}
		if inv := si.invocationOfRun(v, &runs[undone]); inv.Verb != "" && inv.AsOf == "" {
			inv.Once = command.Once{}
			inv.Parameters = nil
			return inv.As(command.Plan).Suggest()
		}
	}
	return command.Words(command.Plan)
}
