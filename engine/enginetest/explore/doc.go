// Package explore runs the real engine and store through schedules of faults, on a virtual clock and a fake cloud, and checks the rules
// of docs/dev/rules.md at every call. It has only tests. `make explore` runs the long searches; these flags of go test run a part:
//
//	-run EverySchedule -scenario Upsert -faults 2 -timeout 0   some scenarios, to the end
//	-run EverySchedule -scenario Upsert -faults 2 -at 2,36     a failed schedule again, by the numbers that it printed
//	-run Random -rapid.seed=N                                  a failed random schedule again
//	-run Mutants -mutants S20 -faults 2                        some seeded bugs
//
// With -short it runs a tenth of the schedules that `make test-full` runs, and searches for no seeded bug.
//
// # Schedules
//
// A scenario is one change of up to three resources: a create, update, replacement, removal, destroy, rollback or outdated plan.
// Some start with a killed create whose recovery is answered with "replace", so that their faults meet each step of that.
// Random ones have up to six resources and six faults. Nine fake types cover each way to identify an object, and each result of a
// repeated create.
//
// Wherever something could go wrong, the run makes a choice. A schedule is the list of its choices, and always runs the same way.
// After the first run, a simulated user recovers and deploys until the plan is empty. Those runs meet faults too. A schedule ends early
// in a state that another has explored. These are the faults:
//
//   - At a commit or a change, the process dies or stalls. It may wake before any later step. At a commit, the disk may be full.
//   - A change is lost before or after it is executed, runs late, is refused, gets a malformed answer, or is hidden by lagging reads.
//   - A create may also run hours later, be dropped, show its tags late, or end as Failed. With a token, its request ID or result is
//     lost, it outlasts the deploy, or it fails with or without an object. A follow-up call finds the object missing or replaced.
//   - A delete may also be accepted and not executed, or go to another account, or the service creates the object again.
//   - A read is denied, unanswered, malformed, or sent to another account.
//   - Before any call, a stranger creates, copies, changes, deletes, replaces or retags the object, or adds a member.
//   - The user picks another answer, such as "replace", reverts the template, rolls back, destroys without recovering, or returns after tokens expire.
//
// # Checks
//
//   - At a call: the caller has the lock. A create is recorded first, and its answer before any other call. A token repeats only the
//     same request. Nothing touches a stranger's object, deletes one in use, or exceeds the plan. Only passing refusals are retried.
//   - At a decision: some offered answer resolves it. A failed or early read proves no absence. Changed facts void the decision.
//   - After a process: the store knows every object that it created, finished records match the cloud, and a duplicate exists only if
//     the user took that risk.
//   - At the end: each resource exists once and matches the template. Every delete is confirmed or an orphan. The journal has no gap,
//     and no file has the secret.
//
// Bugs that it found have their own tests in package deploy.
//
// # Seeded bugs
//
// Seeded bugs measure the explorer, and mutants.md has the last result. To add one, put the comment "//seed:" and a name on the line
// before a statement in engine or store, and add a row to mutants_test.go. For a rule that the explorer cannot see, the row names a test
// of package deploy instead, or stories of package edits or of package operator. All bugs are compiled into one binary with -overlay,
// and each search switches one on.
//
// # What it leaves out
//
//   - Parallel resources, custom resources and team stores, which have their own tests.
//   - The cases under "What no rule covers" in docs/safety.md, and the one call of a stalled process (S33), which shows as drift.
//   - Reads that go back and forth between old and new, and pages from different replicas.
//   - Exact times. Two states are equal if their times fall between the same limits.
package explore
