// Package edits deploys a series of edits to a template, and checks that each edit reaches the cloud. It runs the real
// application, store and providers against the simulated cloud, on a simulated clock. It contains only tests. These
// flags of go test -tags long select what runs:
//
//	-run Random -rapid.seed 7 -rapid.checks 1000   other stories, and more of them; `make explore` does that
//	-run Random -kinds 'Queue|Alarm'               stories about some kinds of resources
//	-run Random -mishaps 'killed|lost'             stories with some kinds of mishaps
//	-run Random -rollbacks 1                       stories in which every step is rolled back
//	-run Random -releases 1                        only stories of releases
//	-run Random -publishing 1                      only stories of aliases and stages
//	-run UnderUndo                                 only stories with drift: undo; -run 'RandomEdits$' has the others
//	-run OneRollback -first-undo 100 -undos 500    other releases that are undone, and more of them
//	-run AddsAndRevokes -undos 300                 more releases that add a property and revoke a grant
//	-run EachResourceHad -undos 300                more stories of partial deploys
//	-run Finished -finishes 100                    more releases that are killed, and finished from the store
//	-run Stage -first-api-story 9 -api-stories 100 other stories of a REST API's stages, and more of them
//	-run ItsReview -first-review 13 -reviews 200   other runs that are compared with their reviews, and more of them
//	-run Every/Function/Environment                each value of one property, openly and as a NoEcho parameter
//
// # Stories
//
// A story is a list of templates, which are deployed in turn. Then the stack is destroyed. From one template to the
// next, properties are set, changed or removed; resources are added, referenced, removed or renamed; exported outputs
// are added or removed; or an earlier template is restored. catalog_test.go lists the types and their values. To cover
// another type, add it there.
//
// In half of the steps, the simulated user passes --move to keep the renamed resources. Occasionally all resources move
// to another stack, in a deploy that is killed. One story in eight uses a team store.
//
// A third of the deploys meet a mishap: a kill, a call that is rejected or gets no response, a write that is ignored,
// reads that lag, a withheld approval, or a change made outside Reclaim. The user then recovers, and either repeats the
// command or continues with the next edit.
//
// A sixth of the deploys are then rolled back. Most of those deploys were stopped by a mishap first. Half of the
// rollbacks are stopped too, and then repeated.
//
// # Stories of releases
//
// Half of the stories are about opaque values, which no read returns as they were sent:
//
//   - code that is inline, in S3, in a folder or in an image, with a version and an alias
//   - a layer's content, a state machine's definition, and an API's body
//   - secrets and passwords
//   - user data, and the launch template that an Auto Scaling group uses
//
// The catalog has each form of these values, and a test fails if the catalog lacks a write-only property.
//
// A step releases another value or form, changes another property of the same resource, reverts the last edit, or edits
// nothing. Before the step, somebody may change an opaque value by hand (a hotfix) or rotate a secret, possibly to an
// earlier value. Most deploys meet a mishap after a write has been applied: a kill, a lost response, a denial after the
// code was sent, or a handler that fails after doing its work. The last deploy meets no mishap.
//
// # Stories of aliases and stages
//
// A quarter of the stories are about a function or a state machine with a version and an alias, or a REST API with a
// deployment and a stage. The version or deployment is called a publication. Each release creates a publication in one of
// three ways: under a new logical ID, as in the CDK; under a new logical ID while the old publication is retained, as in
// SAM; or as a replacement under the same ID. Most releases are stopped, and are followed by a fix that changes only
// configuration, by a revert or by a rollback.
//
// # Stories of a REST API's stages
//
// Another search runs commands on a REST API with one or two stages, and excuses nothing: after each exit code 0, a stage
// differs from the template if and only if a caveat names its deployment, which must then be pinned, and no stage calls a
// deleted function. The routes are methods or a Body, and may call
// functions. A deployment's logical ID is generated, alternates or never changes, and its DependsOn may be missing. Releases
// fail, lack the approval of a delete, and are reverted or rolled back. No template describes a deploy that left an edit out,
// so after a rollback to one, each stage must serve what it served then, unless a caveat names its deployment.
//
// # Keeping and undoing drift
//
// The first search has no drift setting. Before most steps, one property gets another value of the catalog outside
// Reclaim. Before a fifth of them, a resource is forgotten and taken over. After every run, the outside change is still
// there, or the plan has said that it would be lost. After exit code 0, every edit is live, the next plan is empty, and
// both the result and drift report what was kept, and nothing else. The user then deploys with --undo-drift, after which
// the checks below apply.
//
// A second search has drift: undo. Only its stories have hotfixes, and an outside change as a mishap.
//
// # Releases that are undone
//
// A third search deploys a release that removes, replaces or renames a resource, and runs "rollback --release"
// with the approvals that its plan lists. In half of the stories, a second stack imports the resources' IDs. The
// rollback is killed at each changing call in turn, and resumed. The cloud must then equal that of the earlier release,
// apart from generated IDs and retained objects, and neither a second rollback nor a plan has changes. Without
// --allow-data-loss, nothing with data is created. Functions have the retained
// log groups and versions of the CDK and SAM. A third of the stories have a producer, whose queue keeps a consumer even
// if no delete is approved. skipExceptions lists the releases that cannot be undone; another story is then drawn.
//
// The same stories are also played with a manual edit between the releases, under both drift settings, and are rolled back
// twice with only --yes. Each resource then has its earlier live values, or waits for a named approval. Only revisions and
// replaced permissions are deleted, and the repeat sends nothing.
//
// Other releases add a property that AWS keeps when it is removed, and change a function's code while its role loses a
// grant. Their rollback has only --yes, and may be killed. The cloud then equals that of the earlier release, or the exit code
// is 4 and the result names the property. The hold then refuses a hotfix, also with --only.
//
// # Stories of partial deploys
//
// A fourth search deploys an app with a parameter, a nested stack and an alias. Each release is whole, has --only or an
// unticked row, or lacks an approval. Some are rolled back, first with only --yes. The cloud and the outputs then equal
// those just before the release, only what the release wrote has got calls, and a repeat sends nothing. Each story is
// played again with runs that do not store what they left out.
//
// # Releases that are finished
//
// A fifth search kills a release at each occasion. Every resource that the status calls new, old, not created or down must
// be so in the cloud. The template is then removed, and "deploy --finish" must leave what a fresh deploy would.
//
// # Stories of groups
//
// A sixth search edits a function behind an alias, the routes of a REST API in a nested stack, a topic with two users,
// and the task definition of two services. Its deploys have random ticks, --only or a missing approval. They and a final
// rollback are killed or denied a call, and mostly repeated. Each group is then untouched or finished in the cloud, or else
// the exit code is not 0 and the status says that it may be down. A refused --only sends nothing.
//
// # Reviews
//
// A seventh search deploys each template with random approvals and no mishap, and then with all approvals. Each run sends exactly
// the items that its review lists as ready, apart from uploads. The templates are those of the first search, and those of an app whose grants and
// indexes wait for its code.
//
// # Checks
//
//   - The plan is blocked, or deletes before it creates, only if a new object needs a unique value that an old object
//     has. The plan replaces a resource only if an edit of an immutable property requires that.
//   - One run with the approvals that the plan asks for succeeds. After a mishap, the same approvals are enough, unless
//     the recovery has retried a create that the template has since changed or removed.
//   - If a handler writes some values and keeps refusing the rest, the update fails within 15 seconds, in the handler's
//     words. Only an update that names a role may take a minute.
//   - After exit code 0, no resource's last request is running or has failed, unless a run has said so. If a failed
//     request leaves nothing to send again, the deploy is blocked, and the user accepts the resource with --decide.
//   - After that run, the next plan is empty, there is no drift, and retained objects still exist.
//   - The cloud and the outputs match a fresh deploy of the same template, apart from assigned IDs and generated names.
//   - Each alias and stage serves the same content as after a fresh deploy. A publication may be out of date only after a
//     caveat, and a release that creates all its publications has no such caveat. Deleting the publication of an unfinished
//     release is not treated as data loss.
//   - A run that stops early has deleted nothing but routes, unless all its creates and updates were done. No exported
//     output refers to an object that the run deleted.
//   - While a resource is delayed by a withheld approval, no other resource stops using an object that both were to
//     stop using.
//   - A change made outside Reclaim is drift. A deploy undoes the change if the template sets the property. Otherwise
//     the change remains, and is still reported as drift.
//   - A hotfix is drift, and a deploy undoes it. Only a hotfix that no read shows may remain, until the template edits
//     that value.
//   - A resource that a deploy has written has the current value of a rotated secret.
//   - A rollback deletes nothing that the earlier deploy had. It is blocked only if an object is gone or in doubt, or if it
//     would need a secret or a replacement of an older object.
//   - After a rollback, the cloud matches the earlier deploy, apart from the resources and properties that the
//     rollback's plan reported and the resources with a hotfix. Each alias and stage serves what it served after the
//     earlier deploy.
//   - The destroy leaves only retained objects.
//
// A failure prints the simplest story that fails in the same way, with each plan, mutating call and result.
//
// # What it leaves out
//
//   - An ordinary deploy that removes a property which AWS keeps, the order of lists, and the description of a shared
//     rule.
//   - Anything that a fresh deploy also gets wrong, and anything in which the simulated cloud differs from AWS.
//   - An HTTP API's Body, which is expanded into separate resources, and a hotfix that only changes the KMS key of a
//     function's archive.
//   - Parameters without NoEcho, and nested stacks, which have their own tests.
package edits
