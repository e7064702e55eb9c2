// Package prepare turns a command line into plans. It makes no mutating AWS calls, except to upload assets and to run
// macros.
//
// A [Selector] finds the stacks that the user named (selection*.go), and each stack's template, name and parameters
// (target*.go, cdk*.go). Start at [Selector.Select].
//
// A [Binder] loads a template and binds it, which means evaluating it into a resource graph (bind*.go). Start at
// [Binder.OpenTemplate].
//
// A [Planner] plans each stack, which produces a [Change] (plan.go), and orders the changes into a [PlanSet]
// (plan_set*.go). A plan may also come from a file (plan_saved.go), an earlier deploy (plan_stored.go) or a rollback
// (plan_rollback.go). Start at [Planner.Plan].
//
// An [Uploader] publishes the files and images that a plan needs (assets*.go, images.go).
package prepare
