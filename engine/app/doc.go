// Package app is what Reclaim can do, without a user interface. The commands, the terminal UI and line mode all call it.
// It only puts its layers together. Their methods take a request and return data, and none prints or asks anything.
//
// Each layer is a package, and imports only those before it:
//
//   - [workspace] opens the project file, the store and the clouds.
//   - [stackinfo] reports a stack's status and history.
//   - [prepare] selects stacks and plans them.
//   - [advise] chooses the command to run next.
//   - [runner] collects approvals, and runs what is approved.
//   - [repair] checks and fixes records outside a deploy.
//   - [handover] imports from CloudFormation, and exports to it.
//   - [ci] derives IAM policies, and writes a pipeline. It needs only workspace and prepare.
//
// Every plan, deploy, destroy and rollback follows the same steps, for one stack or for several:
//
//  1. [prepare.Selector.Select] finds the stacks that a command line names, and gives each the flags that apply to it.
//  2. [prepare.Planner.Plan] makes their plans, a [prepare.PlanSet].
//  3. [runner.Runner.Propose] says what the flags and reclaim.yaml approve. A UI may ask for more.
//  4. [runner.Runner.Run] runs the approved part, stack by stack, and asks the [advise.Adviser] what comes next.
//
// The tests here go through several layers, with a real store and the simulated cloud.
package app
