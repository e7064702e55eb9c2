// Package runner collects approvals for a plan set, and runs what is approved.
//
// Start at proposal.go: a [Proposal] is a plan set with the approvals from the flags, reclaim.yaml or the UI's
// checkboxes. approvals.go gives each flag its meaning, and proposal_check.go refuses a proposal that lacks required
// approvals. run.go starts the stacks in their order, apply.go runs one of them, and every run that changes something
// reaches the engine through [Execute].
package runner
