// Package month plays a team's month of releases, to test the rules together that other suites test one by one: kept
// drift, publishing and pins, readers in other stacks, retained data, saved plans, revoked grants, values that AWS keeps,
// kills and rollbacks. The package contains only tests. Run more months with go test -tags long -months 200, and see their
// commands with -v.
//
// # One stage
//
// The stack data has a queue, a table, and sometimes a retained second table. The stack api has a function behind an
// alias, a worker, a REST API and a target group. It reads the queue's URL from an output or an SSM parameter, or has it as
// a literal.
//
// The team passes only --yes, or the flags of the generated pipeline, and then runs the suggested commands. It checks:
//
//   - After every command, even a killed one, both tables exist, and so does each queue that a caller's code names.
//     That code has the grant that it needs.
//   - After exit code 0, callers get the template's values, unless a caveat names a pinned version. Hotfixes stay.
//   - After a rollback, callers get the release before, unless the exit code is 4 and the result names a value that AWS
//     keeps. The revert needs only --end-hold, and the next release no approval.
//   - The suggestions end, and an ordinary release needs none.
//
// # Two stages
//
// A CDK app has the stages Dev and Prod, a git repository and a team store. The team deploys hotfixes with --only, rolls
// bad releases back in one stage or both, merges other work, and then reverts or fixes. A laptop without a checkout
// finishes the jobs that are killed. The team passes only --yes, has no allow:, and runs the suggested commands. It checks:
//
//   - After every command, Prod has each hotfix, no stage has a rejected value, and a stage that was not named is unchanged.
//     The code behind the alias has its grant.
//   - During a hold, neither --only nor a merge changes anything in any stage of its command. A restored function takes a
//     hotfix from a branch of the good commit, and the main branch stays held.
//   - An ordinary release and a plain revert need one command. A fix, or a revert among other merges, needs --end-hold.
package month
