// Package runner gathers consent for a plan set, and runs what is approved.
//
// Start at proposal.go: a [Proposal] is a plan set with what the flags, reclaim.yaml or the ticks approve of it. consent.go gives each
// flag its meaning, and proposal_check.go refuses what is not approved enough. run.go starts the stacks in their order, apply.go runs
// one of them, and every run that changes something reaches the engine through [Execute].
package runner
