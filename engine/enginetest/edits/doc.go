// Package edits deploys one edit of a template after another, and checks that each arrives. It runs the real application, store and
// providers against the simulated cloud, on a simulated clock. It has only tests. These flags of go test run a part:
//
//	-run Random -rapid.seed 7 -rapid.checks 1000   other stories, and more of them; `make explore` does that
//	-run Random -kinds 'Queue|Alarm'               stories about some kinds of resources
//	-run Random -mishaps 'killed|lost'             stories with some kinds of mishaps
//	-run Random -rollbacks 1                       stories in which every step is rolled back
//	-run Random -releases 1                        only stories of releases
//	-run Random -publishing 1                      only stories of aliases and stages
//	-run Every/Function/Environment                each value of one property, openly and as a NoEcho parameter
//
// # Stories
//
// A story is a list of templates, which are deployed in turn. Then the stack is destroyed. From one template to the next, properties
// are set, changed or dropped, resources are added, referred to, removed or renamed, exports come and go, or an earlier template
// comes back. The catalog has the types and their values. To cover another type, add it there.
//
// In half of the steps the user keeps what was renamed, with --move. Now and then all resources move to another stack, in a deploy
// that is killed. One story in eight has a team store.
//
// A third of the deploys meet a mishap: a kill, a refused or unanswered call, a write that is ignored, reads that lag, an approval that
// is not given, or a stranger's change. The user then recovers, and either repeats the command or goes on to the next edit.
//
// A sixth of the deploys are then rolled back. Most of those were stopped first. Half of the rollbacks are stopped too, and repeated.
//
// # Stories of releases
//
// Half of the stories are about opaque values, which no read shows as they were sent: code inline, in S3, in a folder or as an image, with
// a version and an alias; a layer's content; a state machine's definition; an API's body; secrets and passwords; user data, and the launch
// template that a group follows. The catalog has each form of them, and a test fails for a write-only property that it lacks.
//
// A step releases another value or form, changes a setting beside it, takes the last edit back, or edits nothing. Before it, somebody may
// change such a value by hand, or rotate a secret, also back. Most deploys meet a mishap that leaves a write applied: a kill, a lost
// answer, a denial after the code was sent, or a handler that fails after its work. The last deploy meets none.
//
// # Stories of aliases and stages
//
// A quarter of the stories are about a function or a state machine with a version and an alias, or a REST API with a deployment and a
// stage. The version or deployment is a snapshot. Each release gives it a new logical ID as in the CDK, does that and retains the old
// one as in SAM, or replaces it under one ID. Most releases are stopped, and are followed by a fix that changes only configuration,
// by a revert or by a rollback.
//
// # Checks
//
//   - The plan is blocked, or deletes first, only if a new object needs a value that an old one has. It replaces only what an edit
//     of an immutable property calls for.
//   - One run with the plan's approvals succeeds. After a mishap, the same approvals do, unless the recovery has retried
//     a create that the template has since changed or dropped.
//   - Then the next plan is empty, there is no drift, and retained objects still exist.
//   - The cloud and the outputs are those of a fresh deploy of the same template, apart from assigned IDs and generated names.
//   - Each alias and stage serves what it serves after a fresh deploy, apart from the routes that a result has listed. Only a snapshot
//     of a finished release may lag behind. Deleting the snapshot of an unfinished release is no data loss.
//   - A run that stops early has deleted nothing, unless all its creates and updates were done. No export names what it deleted.
//   - While a resource is held back, no other moves away from an object that both were to leave.
//   - A stranger's change is drift. A deploy undoes it if the template sets the property, and otherwise leaves it and goes on showing it.
//   - A hotfix is drift, and a deploy undoes it. Only one that no read shows may stay, until the template edits that value.
//   - A resource that a deploy has written has the present value of a rotated secret.
//   - A rollback creates only revisions, and deletes nothing that the earlier deploy had. It is blocked only if another object is gone
//     or in doubt, or if it would need a secret or another new object. Afterwards the cloud is that of the earlier deploy, apart from
//     the resources that its plan has named, and those with a hotfix. Each alias and stage serves what it served then.
//   - The destroy leaves only what is retained.
//
// A failure prints the simplest story that fails in the same way, with each plan, changing call and result.
//
// # What it leaves out
//
//   - Properties that AWS keeps when they are dropped, the order of lists, and the description of a rule that is shared.
//   - Whatever a fresh deploy gets wrong too, and whatever the simulated cloud does otherwise than AWS.
//   - An HTTP API's Body, which becomes resources of its own, and a hotfix that only changes the KMS key of a function's archive.
//   - Other parameters than NoEcho ones, and nested stacks, which have their own tests.
package edits
