// Package crossstack handles the values that pass between stacks: exports, outputs and SSM parameters. It resolves a
// template's lookups (lookups.go), finds a plan's effects on the stacks that use its outputs (dependent_stacks.go), and
// checks that a plan's imports still hold (exports.go). The files rollback_*.go do the same for an earlier deploy's values.
package crossstack
