// Package prepare turns a command line into plans. It sends no changing call, except to upload assets and to run macros.
//
// A [Selector] finds the stacks that were named (selection*.go), finds each one's template, name and parameters (target*.go, cdk*.go),
// and binds the template (bind*.go). Start at [Selector.Select].
//
// A [Planner] plans each stack, which gives a [Change] (plan.go), and orders the changes into a [PlanSet] (plan_set*.go).
// A plan may also come from a file (plan_saved.go), an earlier deploy (plan_stored.go) or a rollback (plan_rollback.go).
// Start at [Planner.Plan].
package prepare
