package stackinfo

import (
	"slices"

	"reclaim/engine/deploy"
	"reclaim/engine/model/action"
	"reclaim/engine/model/record"
	"reclaim/engine/model/verdict"
	"reclaim/engine/plan"
	"reclaim/engine/release"
	"reclaim/engine/support/command"
	"reclaim/engine/support/optional"
	"reclaim/engine/words"
)

// CannotRestore reports whether a rollback is blocked for a resource of the earlier template, so that no approval helps.
// A standalone outbound rule that must stay is treated as a part of its group.
func CannotRestore(it *plan.Item) bool {
	isOfEarlierTemplate := !it.Removal || it.Marks.KeepsOutboundRules
	return isOfEarlierTemplate && it.Action == action.Blocked && it.Reason == verdict.NotRolledBack
}

// recreatingRollback returns the command that repeats a rollback with --recreate, or nil unless the rest of that rollback
// is blocked by a resource that the undone runs deleted. Only a new plan can show which approvals the command needs.
func recreatingRollback(v record.View, run *record.Execution, rest plan.Bundle) *command.Suggestion {
	lacksDeleted := func(e plan.Entry) bool {
		if !e.Plan.Any(CannotRestore) {
			return false
		}
		deleted := optional.Value(release.DeletedBy(v, e.Plan.Stack, e.Plan.Undone))
		return e.Plan.Any(func(it *plan.Item) bool { return CannotRestore(it) && deleted[it.ID] })
	}
	if !slices.ContainsFunc(rest, lacksDeleted) {
		return nil
	}
	back := Undoing(run.Of)
	back.Only = run.Only
	if run.Release.IsRollback() {
		back = command.ReleaseRollback(run.Release.Undoes)
	}
	return new(Remarked(back.Recreating().Suggest(), words.RollbackNeedsRecreate))
}

// needsRestoring reports whether a rollback's item is for a resource that differs from the earlier template.
func needsRestoring(it *plan.Item) bool { return !it.Removal && it.Action != action.Noop }

// DeployAsOf returns the "deploy --as-of" command that deploys a rollback's target.
func DeployAsOf(rollback *plan.Plan) command.Invocation {
	return command.Invocation{Verb: command.Deploy, Inputs: command.Inputs{AsOf: rollback.Basis.AsOf}}
}

// blockedRollback returns the plan of a run if that run is a rollback which can never finish, and otherwise nil.
func blockedRollback(v record.View, r *record.Execution) *plan.Plan {
	if r.Of == "" || r.Exit != deploy.ExitBlocked {
		return nil
	}
	p := optional.Value(plan.Load(v, r.Plan)) // the store keeps only the newest plans
	if p == nil || !p.Any((*plan.Item).IsBlockedForGood) {
		return nil
	}
	return p
}
