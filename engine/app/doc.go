// Package app is what Reclaim can do, without a user interface. The commands, the terminal UI and line mode all call it.
// Each exported method of [App] takes a request and returns facts. None prints or asks anything.
//
// A change takes two steps: [App.Plan] or one of its siblings returns a [Change], and [App.Apply] runs the approved part.
// Start at plan.go, which passes a request through these helpers. Each is a view of the App, and has no state of its own.
//
//   - resolver (target*.go) turns the request into a target: a template file, a stack name and parameters.
//   - binder (bind*.go) reads the template and binds it.
//   - connector (cloud.go) opens the workspace: the store from storeOpener (store*.go), and the verified cloud.
//   - stackPlanner (plan.go) calls package planner and saves the plan.
//   - advice*.go choose the command to run next, from the invocation that invocation.go finds for a plan or a run.
//
// A plan may also come from a file (savedPlans, plan_saved.go) or from an earlier deploy (pastPlanner, plan_stored.go).
// Several stacks are a [Selection] (selection*.go), and their plans a [Rollout] (rollout*.go).
// The other files are named after the command or the topic that they serve.
package app
