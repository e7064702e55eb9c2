// Package release answers questions about the deploys of an app from the store alone: which runs were one command, which
// request is still unfinished, and which stacks still have a release that another one has rolled back.
//
//   - A run is one stack's part of a command. [record.Run.CommandID] identifies that command.
//   - An attempt is a deploy command. Each of its runs stores that command as a [record.Command].
//   - A release is the attempts that retry or correct each other.
//
// The package never calls AWS. Functions that only serve advice skip unreadable data, which "state check" reports.
//
// Start with same_command.go, which says which runs belong together. open.go defines the work that is still open, and
// open_ends.go what ends that work. stopped.go chooses the request to repeat, and in_effect.go finds what is left of a
// failed release. pending.go finds the stacks that a release never reached. attempts.go finds the
// commands of one release, and rollback.go what its rollback must undo. earlier_attempts.go and withheld_removals.go find what a repeated
// deploy must know about earlier attempts. span.go finds the runs that the list of an unfinished release shows.
// stage.go limits all of these to one stage of a CDK app, and running.go finds the commit that a stack runs.
//
// # A rollback, step by step
//
// A release changes a queue's timeout in the stack data. In the stack shop, it swaps the schedule Daily for Hourly. The
// user types "reclaim rollback shop" at a terminal.
//
//  1. prepare.Selector.LastReleaseOf finds the bad run with [LastChange],
//     and the command continues as "rollback RUN --release".
//  2. prepare.Selector.selectRelease calls [FindRollback]. There, deployLog.releaseOf collects the release's attempts,
//     deployLog.partOf finds each stack's target with targetBefore, and inRollbackOrder puts shop before data.
//  3. prepare.PlanSet.planInTurn plans the stacks in that order. For each, prepare.Planner.planRollbackTo loads the
//     target's stored template, and crossstack.WithRecreatedValues updates the values that come from other stacks.
//  4. planner.MakeRollbackTo plans that template like a deploy, with decide.Decide for each resource. [DeletedBy] shows that
//     the release deleted Daily, so decide.Subject.blockCreatesInRollback lets the create pass. decide.Subject.decideRollback
//     plans the delete of Hourly, and order.FitRecreated makes Daily wait for the approval of that delete.
//  5. cli.session.approve asks, and runner.Runner.Run starts the stacks one after the other, each with deploy.Run.
//  6. Each task reads and decides again, and deploy.task.permit compares the result with the plan. The calls are PutRule
//     for Daily, then SetQueueAttributes, and only after all updates DeleteRule for Hourly.
//  7. If anything is left, advise.Adviser.OnApp suggests the next command.
package release
