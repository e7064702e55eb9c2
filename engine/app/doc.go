// Package app is what Reclaim can do, without a user interface. The commands, the terminal UI and line mode all call it.
// It only puts its layers together. Their methods take a request and return facts, and none prints or asks anything.
//
// Each layer is a package, and imports only those before it:
//
//   - [workspace] opens the project file, the store and the clouds.
//   - [stackinfo] says how a stack stands.
//   - [prepare] selects stacks and plans them.
//   - [advise] chooses the command to run next.
//   - [runner] gathers consent, and runs what is approved.
//   - [repair] checks and mends records outside a deploy.
//   - [handover] imports from CloudFormation, and exports to it.
//
// Every plan, deploy, destroy and rollback takes the same road, on which one stack is an app of one:
//
//  1. [prepare.Selector.Select] finds the stacks that a command line names, and gives each its share of the flags.
//  2. [prepare.Planner.Plan] makes their plans, a [prepare.PlanSet].
//  3. [runner.Runner.Propose] says what the flags and reclaim.yaml approve of it. A UI may ask for more.
//  4. [runner.Runner.Run] runs the approved part, stack by stack, and asks the [advise.Adviser] what comes next.
//
// The tests here go through several layers, with a real store and the simulated cloud.
package app
