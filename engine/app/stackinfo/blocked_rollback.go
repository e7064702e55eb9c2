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

// HasConflictingClaim reports whether an item is blocked with verdict.ClaimedTwice. Typically another resource or
// generation, in this stack or in another, has the physical resource or the name that the item needs.
func HasConflictingClaim(it *plan.Item) bool {
	return it.Action == action.Blocked && it.Reason == verdict.ClaimedTwice
}

// IsBlockedForGood reports whether an item of a rollback is treated as permanently blocked, so that neither an approval
// nor another attempt is expected to help.
func IsBlockedForGood(it *plan.Item) bool {
	return HasConflictingClaim(it) || (it.Action == action.Blocked && it.Reason == verdict.NotRolledBack)
}

// NeedsDeployAsOf reports whether a rollback is blocked because it would have to create a resource, which requires
// "deploy --as-of" instead. It returns false if an item has a conflicting claim, which would block that deploy too.
func NeedsDeployAsOf(p *plan.Plan) bool {
	hasTarget := p.Verb == plan.VerbRollback && p.Basis.AsOf != ""
	needsNewOne := func(it *plan.Item) bool { return !it.Removal && IsBlockedForGood(it) }
	return hasTarget && p.Any(needsNewOne) && !p.Any(HasConflictingClaim)
}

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
	if p == nil || !p.Any(IsBlockedForGood) {
		return nil
	}
	return p
}
