// Package operator is a user of the program. It gives the real commands, in process, on the simulated cloud and a simulated clock,
// and knows only what they print as JSON. It has only tests. These flags of go test run a part:
//
//	-seed 7 -stories 1000   other stories, and more of them; `make explore` does that
//	-seed 7 -stories 1 -v   one story, with all its commands
//	-keep-going             the first story that fails each check, and not only the first of all
//	-pin DIR                each story's commands, exit codes and advice, for diff -r after a change that must keep them
//
// # The world
//
// The app has three stacks, as a CDK assembly or in a reclaim.yaml, with or without standing approvals, in a local or a team store.
// Half of the assemblies give their stacks names that differ from their paths.
// It has tables that are retained and not, a layer with its revisions, and a secret. Topics stand for their users: each has the name of
// its table in a setting, by a reference, an import or another stack's output. A table gets a marked row as soon as it has a user.
// The account also has strangers' objects, and a second app may share the store. The first commit may forbid to replace or
// delete a table. All later ones lift that, so the advice must lead past a guard that is lifted and still stored.
//
// One project in three also has a service: a function with uploaded code, a version and an alias, and an SSM parameter that one
// stack writes and another one reads.
//
// # Stories
//
// A story is a first deploy and two to four steps. Most steps commit edits: a resource is changed, replaced, renamed, moved to another
// stack, added, removed or given up for an empty one, or an earlier commit comes back. So exports are dropped, and get other
// names and values.
//
// Then the operator deploys the app, one stack or one resource, or only plans a branch, or saves a plan for later. Other steps roll back,
// deploy --as-of, give a --move too late, delete by hand, or deploy a preview or the second app. A command may be killed, or have a call
// or its deletes refused. story_test.go has the odds.
//
// Some deploys are a pipeline's, which is run again after a stop, whatever that has suggested.
//
// A project with a service gets one or two more steps. Most are releases with the commands and flags of the documented pipelines,
// during which AWS may also refuse uploads. The others deploy an output that cannot be resolved.
//
// Some stories export the app to CloudFormation, take it on trial, try a release there and finish the import. No hand-over may create
// or delete an object, or leave other records. The later steps then work on imported resources.
//
// # The operator
//
// It gives its own command with the moves that it means, a careful operator as a plan and a hasty one with --yes alone. After each stop it
// runs the first suggested command, and adds only --yes and --scope.
// After a kill, and after some stops of a pipeline, it asks status.
// It declines a command that announces a loss, or names a move, that its edits did not mean. Once in a step
// it may then say what has moved, and that nothing else has.
//
// # Checks
//
// After each command, witness_test.go checks the cloud:
//
//   - Every user has the table with its marked row, unless the operator gave that table up by name.
//   - Nothing is deleted while a user has it, unless that is a weak one in a stack that the plan does not have.
//   - Going back to an earlier deploy makes no empty table while the one of that deploy exists.
//   - Nothing was deleted or changed that the plan had not shown, and no data went without an approval of that very loss.
//   - The objects of strangers and of the other app are as they were.
//
// plans_test.go compares each plan with what has really happened:
//
//   - No existing object is called deleted.
//   - A move that was asked for does not lapse, and going back reverses a rename.
//
// advice_test.go checks the suggested commands:
//
//   - They end within five steps in an empty plan of all that was asked for. They may end in a sentence only if the story needs a person.
//   - None is malformed, drops a flag that makes a run safer, or loses data without saying so. No way back is wholly blocked
//     without saying how to go on. With that it is a detour, and -v counts those.
//   - The JSON has those of the last event, and the same as the text of every fifth command, if that has changed nothing.
//
// results_test.go compares what a deploy of the app reports with what it has done:
//
//   - If a stack with changes never started, history and status show the release as unfinished. After a success, status does not.
//   - After a success, the alias serves the deployed code. An unchanged function keeps its version without a question.
//   - A bad output fails the deploy, and leaves the resources and the other outputs in place.
//
// Some steps have a check of their own. An ordinary release gets through, the plan of a branch changes nothing that orphans or status
// shows, and a preview leaves only what is retained. A job that runs again deletes nothing that it has withheld, and its rollback
// undoes the updates of both tries. No command prints the secret.
//
// A failure prints the simplest story that fails in the same way.
package operator
