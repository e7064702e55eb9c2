// Package app is what Reclaim can do, without a user interface. The commands, the terminal UI and line mode all call it.
// Each exported method of [App] takes a request and returns facts. None prints or asks anything.
//
// Every plan, deploy, destroy and rollback takes the same road, on which one stack is an app of one:
//
//  1. [App.Select] finds the stacks that a command line names, and gives each its share of the flags (selection*.go).
//  2. [App.Plan] makes their plans, a [Rollout] (rollout*.go).
//  3. [App.Propose] says what the flags and reclaim.yaml approve of it (proposal*.go, consent*.go). A UI may ask for more.
//  4. [App.Run] runs the approved part, stack by stack (rollout_run.go, apply.go).
//  5. advice*.go choose the command to run next, from the invocation that invocation.go finds for a plan or a run.
//
// For one stack's plan, start at plan.go. target*.go find its template, name and parameters, bind*.go bind the template, and cloud.go
// opens the workspace: the store and the verified cloud. A plan may also come from a file (plan_saved.go) or an earlier deploy (plan_stored.go).
//
// The other files are named after the command or the topic that they serve.
package app
