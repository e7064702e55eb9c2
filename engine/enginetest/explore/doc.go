// Package explore runs the real engine and store through schedules of faults, on a virtual clock and a fake cloud, and
// checks the rules of docs/dev/rules.md at every call. It contains only tests. `make explore` runs the long searches.
// These flags of go test -tags long select what runs:
//
//	-run EverySchedule -scenario Upsert -faults 2 -timeout 0   some scenarios, to the end
//	-run EverySchedule -scenario Upsert -faults 2 -at 2,36     a failed schedule again, by the numbers that it printed
//	-run Random -rapid.seed=N                                  a failed random schedule again
//	-run Mutants -mutants S20 -faults 2                        some seeded bugs
//	-run EverySchedule -pessimistic                            on a cloud that refuses calls on new objects
//
// With -short, the package runs a tenth of the schedules that `make test-full` runs.
//
// # Schedules
//
// A scenario is one change to at most three resources: a create, update, replacement, removal, destroy, rollback or
// outdated plan. Some scenarios start with a killed create, for which the user chooses "replace" during recovery, so
// that faults reach each step of that replacement. Random scenarios have up to six resources and six faults. Nine fake
// types cover each way to identify an object, and each result of a repeated create.
//
// Wherever something could go wrong, the run makes a choice. A schedule is the list of those choices, and always runs
// the same way. After the first run, a simulated user recovers and deploys until the plan is empty. Those runs meet
// faults too. A schedule ends early if it reaches a state that another schedule has explored. These are the faults:
//
//   - At a commit or a mutating call, the process dies or stalls. A stalled process may wake before any later step. At
//     a commit, the disk may be full.
//   - A mutating call is lost before or after it is executed, runs late, is rejected, gets a malformed response, or is
//     hidden by lagging reads.
//   - A create may also run hours later, be dropped, show its tags late, or end as Failed. A create with an idempotency
//     token may lose its request ID or result, outlast the deploy, or fail with or without leaving an object. A
//     follow-up call may find the object missing or replaced.
//   - An accepted create or update may show all its values, and then fail or outlast the deploy.
//   - A delete may also be accepted but not executed, or go to another account, or the service may create the object
//     again.
//   - A read is denied, gets no response or a malformed response, or is sent to another account.
//   - Before any call, somebody outside Reclaim creates, copies, changes, deletes, replaces or retags the object, or
//     adds a member to it.
//   - The user picks another answer, such as "replace", reverts the template, rolls back, destroys without recovering,
//     or returns after the tokens have expired.
//
// # Checks
//
//   - At a call: the caller holds the lock. A create is recorded before it is sent, and its response is recorded before
//     any other call. A token is reused only for the same request. No call touches an object that the stack does not
//     own, deletes an object in use, or exceeds the plan. Only transient rejections are retried.
//   - At a decision: at least one of the offered answers resolves it. A read that failed or came too early never proves
//     that an object is absent. The decision becomes invalid if its inputs change.
//   - After a process ends: the store knows every object that the process created, finished records match the cloud,
//     and a duplicate exists only if the user accepted that risk.
//   - After a deploy exits with 0: no resource's last request is running or has failed, unless a run has said so or the
//     user has accepted the failure.
//   - At the end: each resource exists once and matches the template. Every delete is confirmed, or its object is
//     listed as an orphan. The journal has no gap, and no file contains the secret.
//
// Bugs that the explorer has found have their own tests in package deploy.
//
// # Seeded bugs
//
// Seeded bugs measure how much the explorer detects, and mutants.md has the latest result. To add a seeded bug, put the
// comment "//seed:" and a name on the line before a statement in engine or store, and add a row to mutants_test.go. If
// the explorer cannot observe the broken rule, the row instead specifies a test of package deploy, or stories of
// package edits or package operator. All bugs are compiled into one binary with -overlay, and each search enables one
// bug.
//
// # What it leaves out
//
//   - Parallel resources, custom resources and team stores, which have their own tests.
//   - The exceptions in docs/safety.md, and the one call that a stalled process can still send (S33), which shows as
//     drift.
//   - Reads that alternate between old and new values, and pages from different replicas.
//   - Exact times. Two states are equal if their times fall between the same limits.
package explore
