package stackinfo

import (
	"reclaim/engine/deploy"
	"reclaim/engine/model/action"
	"reclaim/engine/model/record"
	"reclaim/engine/plan"
	"reclaim/engine/support/command"
	"reclaim/engine/support/lists"
	"reclaim/engine/support/optional"
)

// NeedsDeployAsOf reports whether a rollback is blocked because it would have to create a resource, which requires
// "deploy --as-of" instead. It returns false if an item has a conflicting claim, which would block that deploy too.
func NeedsDeployAsOf(p *plan.Plan) bool {
	hasTarget := p.Verb == plan.VerbRollback && p.Basis.AsOf != ""
	needsNewOne := func(it *plan.Item) bool { return !it.Removal && it.IsBlockedForGood() }
	return hasTarget && p.Any(needsNewOne) && !p.Any((*plan.Item).HasConflictingClaim)
}

// LeftForDeployAsOf returns the plan of the only stack that a rollback has not restored, if that stack needs
// "deploy --as-of". Otherwise it returns nil. rest has the unfinished items of each stack.
//
// That command deploys a single stack, which could import the bad release's values from a stack that is not restored
// yet. The removals of other stacks are ignored, because they may be waiting for this stack.
func LeftForDeployAsOf(rest plan.Bundle) *plan.Plan {
	unrestored := lists.Filter(rest, func(e plan.Entry) bool { return e.Plan.Any(needsRestoring) })
	if len(unrestored) != 1 || !NeedsDeployAsOf(unrestored[0].Plan) {
		return nil
	}
	return unrestored[0].Plan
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
