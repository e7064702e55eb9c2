package stackinfo

import (
	"reclaim/engine/deploy"
	"reclaim/engine/model/action"
	"reclaim/engine/model/record"
	"reclaim/engine/model/verdict"
	"reclaim/engine/plan"
	"reclaim/engine/support/command"
	"reclaim/engine/support/optional"
)

// CannotRestore reports whether a rollback is blocked for a resource of the earlier template, so that no approval helps.
// A standalone outbound rule that must stay is treated as a part of its group.
func CannotRestore(it *plan.Item) bool {
	isOfEarlierTemplate := !it.Removal || it.Marks.KeepsOutboundRules
	return isOfEarlierTemplate && it.Action == action.Blocked && it.Reason == verdict.NotRolledBack
}

// needsRestoring reports whether a rollback's item is for a resource that differs from the earlier template.
func needsRestoring(it *plan.Item) bool { return !it.Removal && it.Action != action.Noop }

// DeployAsOf returns the "deploy --as-of" command that deploys a rollback's target.
func DeployAsOf(rollback *plan.Plan) command.Invocation {
	return command.Invocation{Verb: command.Deploy, Inputs: command.Inputs{AsOf: rollback.Basis.AsOf}}
}

// blockedRollback returns the plan of a run if that run is a rollback which can never finish, and otherwise nil.
func blockedRollback(v record.View, r *record.Run) *plan.Plan {
	if r.Of == "" || r.Exit != deploy.ExitBlocked {
		return nil
	}
	p := optional.Value(plan.Load(v, r.Plan)) // the store keeps only the newest plans
	if p == nil || !p.Any((*plan.Item).IsBlockedForGood) {
		return nil
	}
	return p
}
