// Package releases checks that this version of Reclaim can continue from what each earlier release stored. It contains
// only tests.
//
// Each folder in testdata/releases holds what one release stored: a local store, a team store, saved plans, and the
// matching state of the simulated cloud. Never regenerate these files to make a test pass, because users have such
// files. The script testdata/releases/pin generates them. A release's folder can have these subfolders:
//
//   - app has the same files for an app with moves, a retained table and a throwaway (ephemeral) stack. The script pin
//     generates it.
//   - typical has the stacks of testdata/stacks/typical, and two stacks with values that are recorded differently
//     today. It omits stacks whose types the release did not support. The script testdata/releases/pin-typical
//     generates it. The oldest folder, 64306b7, has only this subfolder.
//   - underway has a guarded stack, a stack in a trial import, a finished and a killed export to CloudFormation, an app
//     whose release failed, and the export of that store. The script pin generates it.
//   - lost-code, in the folder 9a74cc00, has functions whose records refer to code that never reached AWS. This is the
//     only case in which an upgrade plans a change. The script pin generates it.
//   - failed-release has a deploy that published a function's version and then failed at the alias.
//   - attempts has a failed deploy that edited a state machine with a secret in its substitutions.
//   - requests has an ECS service whose create failed, and one whose update was killed.
//   - incidents has an ECS service whose update failed, and a stack whose rollback kept a queue and exited 4.
//   - pending has a saved plan that keeps drift, and one that waits for a delete which AWS has accepted.
//   - references has a saved plan that adds a second reference to a secret, and a template with JSON around a secret.
//   - global-table has a global table whose ID was not recorded, and a saved plan that updates the table.
//   - substitutions has a saved plan that edits state machines with secrets in their substitutions.
//   - outdated has a saved plan that replaces an outdated API deployment.
//   - held has a rolled-back release, its git repository, and the saved plan of a hotfix branch. In hold-ended, a fix has
//     ended that hold.
//   - kept-hotfix has rollbacks that have kept a later hotfix, saved plans from their hold, and a deploy that lacked an import.
//   - moved has a stack that was imported from CloudFormation before its store was moved.
//
// testdata/networks has networks that earlier releases created through Cloud Control, and whose types are now native.
// The script pin in that folder generates them.
//
// Package store has a store and a plan from the first release, which had no team stores and no Cloud Control.
package releases
