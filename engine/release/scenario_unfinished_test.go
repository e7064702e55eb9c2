package release_test

import (
	"strings"
	"testing"

	"reclaim/engine/model/action"
	"reclaim/engine/model/record"
	"reclaim/engine/model/verdict"
	"reclaim/engine/plan"
	"reclaim/engine/release"
	"reclaim/engine/support/invariant"
	"reclaim/engine/support/lists"
)

func TestHistoryNamesTheStacksThatACommandNeverStarted(t *testing.T) {
	when := rule(t, func(s *store) int {
		return len(invariant.Must((&release.Entry{Runs: []record.Run{*s.run("db2")}}).NeverStarted(s)))
	}, deploy("db2", webPending))
	when("the command has run it", 0, deploy("web2"))
	when("only a later command has run it", 1, deploy("web3"))
	when("the command has only moved a resource", 1, deploy("web2", noPlan))
}

func TestAPlanWithoutChangesIsStoredOnlyIfItFinishesARequest(t *testing.T) {
	isStored := func(stack record.StackID, p plan.Plan, app ...string) func(*store) bool {
		p.Stack = stack
		p.Basis.AppStacks = lists.Or(app, appStacks)
		return func(s *store) bool { return invariant.Must(release.CompletesEarlierRequest(s, s.of(stack), &p)) }
	}
	unchanged := plan.Plan{Verb: plan.VerbDeploy}
	when := rule(t, isStored(web, unchanged))
	when("the last deploy has finished", false)
	when("the stack was never deployed", false, withoutFirstDeploy(web))
	when("the last deploy has failed", true, deploy("web2", failed))
	when("its clean-up is no longer needed", true, deploy("web2", cleanUpFailed))
	when("it was limited", true, deploy("web2", func(run *record.Run) { run.Only = []string{"Api"} }))
	when("a recovery has followed", true, deploy("web2", failed), recovery("web3"))
	when("its move has failed", true, deploy("web2", failed, noPlan))
	when("it has rolled itself back", true, deploy("web2", failed, rollsBackOnFailure),
		rollback("web2back", "web2", "web1"))
	when("the user has rolled it back", false, deploy("web2", failed), rollback("web3", "web2", "web1", noRequest))
	refusedFor := func(it plan.Item) entry {
		return func(s *store) {
			rollback("web3", "web2", "web1", noRequest, failed, func(run *record.Run) {
				run.Refused = true
				run.Release = &record.Command{ID: "back", Undoes: "web2"}
			})(s)
			s.plans["web3"] = &plan.Plan{Items: []plan.Item{it}}
		}
	}
	when("its release's rollback can never start", true, deploy("web2"),
		refusedFor(plan.Item{Action: action.Blocked, Reason: verdict.NotRolledBack}))
	when("that rollback only lacks an approval", false, deploy("web2"), refusedFor(plan.Item{Action: action.Delete}))
	when("that rollback's plan is pruned", false, deploy("web2"), refusedFor(plan.Item{}),
		func(s *store) { clear(s.plans) })
	when("that rollback was of one stack", false, deploy("web2"),
		refusedFor(plan.Item{Action: action.Blocked, Reason: verdict.NotRolledBack}), changing("web3", noRelease))
	when("a destroy has failed", true, deploy("web2", verb(record.VerbDestroy), failed), recorded(record.Record{Stack: web}))
	when("a part has succeeded since", true, deploy("web2", failed), deploy("web3", only("Api")), cleanUp("web4"))
	when("the stack is pending", true, deploy("db2", webPending))
	rule(t, isStored(db, unchanged))("another stack is pending", false, deploy("db2", webPending))
	rule(t, isStored(db, unchanged, db.Name))("that stack has left the app", true, deploy("db2", webPending))

	when = rule(t, isStored(web, plan.Plan{Verb: plan.VerbDestroy}))
	when("a destroy has stopped", true, deploy("web2", verb(record.VerbDestroy), failed))
	when("a destroy has finished", false, deploy("web2", verb(record.VerbDestroy)))
	when("a deploy has stopped", false, deploy("web2", failed))
	when("nothing has run", false, withoutFirstDeploy(web))
	blocked := plan.Plan{Verb: plan.VerbDestroy, Items: []plan.Item{{Action: action.Blocked}}}
	rule(t, isStored(web, blocked))("a delete is still blocked", false, deploy("web2", verb(record.VerbDestroy), failed))
}

func TestStatusRepeatsOnlyTheNewestUnfinishedCommand(t *testing.T) {
	when := rule(t, func(s *store) string {
		return idOf(invariant.Must(s.openWork().StoppedInApp(s, web)))
	})
	when("both stacks have failed", "web2", deploy("web2", failed), deploy("db2", failed))
	when("a later command has failed", "db3", deploy("web2", failed), deploy("db3", failed))
	when("a later command has succeeded", "", deploy("db2"))
	when("the other stack's rollback has failed", "", rollback("db2", "db1", "", failed))
	when("the other stack has no runs", "", withoutFirstDeploy(db))
	when("a destroy has removed this stack", "", deploy("db2", verb(record.VerbDestroy), failed),
		deploy("web2", verb(record.VerbDestroy)))

	targets := func(list ...string) option { return func(run *record.Run) { run.Request.Targets = list } }
	when("an earlier release selected this stack", "db2", deploy("db2", failed, noRelease, targets("cdk.out", "w*")))
	when("it selected the other stack", "", deploy("db2", failed, noRelease, targets("db")))
	when("it stored no request", "", deploy("db2", failed, noRelease, noRequest))
	when("one of its processes ran both", "db2", deploy("db2", failed, noRelease), deploy("web2", noRelease))
	when("two processes ran them", "", deploy("db2", failed, noRelease),
		deploy("web2", noRelease, func(run *record.Run) { run.Owner.PID = 2 }))
	when("only one run has a release", "", deploy("db2", failed), deploy("web2", noRelease))
}

func TestAStackWithAnOutdatedImportIsFound(t *testing.T) {
	common := []entry{changing("db1", exports("v1")), changing("web1", imports("v1")), recorded(record.Record{Stack: web})}
	when := rule(t, func(s *store) bool { return release.IsBehindARollback(s, web) }, common...)
	when("a rollback has restored the value", false, rollback("db2", "db1", "db1", exports("v1")))
	when("a rollback has left another value", true, rollback("db2", "db1", "db1", exports("v2")))
	when("a rollback has removed the output", false,
		rollback("db2", "db1", "db1", func(run *record.Run) { run.Outputs = []record.Output{} }))
	when("a deploy has changed the value", false, deploy("db2", exports("v2")))
	when("the value's importer was killed in its clean-up", true, deploy("db2", exports("v2")),
		deploy("web2", imports("v2"), killedInCleanUp), rollback("db3", "db2", "db1", exports("v1")))

	stopped := rule(t, func(s *store) string {
		return idOf(invariant.Must(s.openWork().StoppedInApp(s, web)))
	}, common...)
	stopped("the deploy did not reach the importer", "db2", deploy("db2", exports("v2")))
	stopped("the exporter was destroyed", "", deploy("db2", verb(record.VerbDestroy)))
}

func TestARetryKeepsTheParametersOfAHotfix(t *testing.T) {
	gave := func(run, parameter string) entry {
		return func(s *store) {
			s.plans[run] = &plan.Plan{}
			s.plans[run].Template.Given = []string{parameter}
		}
	}
	when := rule(t, func(s *store) string {
		return strings.Join(release.WithNewerParameters(s, s.run("web2"), []string{"db:Size=2"}), " ")
	}, gave("db1", "Size=1"), deploy("web2", failed))
	when("the stack's deploy is older", "db:Size=2")
	when("the stack was never deployed", "db:Size=2", withoutFirstDeploy(db))
	when("a hotfix has followed", "db:Size=3", deploy("db3"), gave("db3", "Size=3"))
	when("that hotfix is rolled back", "db:Size=2", deploy("db3"), rollback("db4", "db3", "db1"))
	when("an earlier deploy was repeated", "db:Size=1", deploy("db3", func(run *record.Run) { run.Basis.AsOf = "db1" }))
	when("the same command has run the stack", "db:Size=2", deploy("db2"), gave("db2", "Other=1"))
}

func TestTheLastChangeSkipsRunsThatChangedNothing(t *testing.T) {
	stacks := []record.StackID{db, web}
	when := rule(t, func(s *store) string { return idOf(invariant.Must(release.LastChange(s, stacks))) }, deploy("db2"))
	when("a deploy has changed nothing", "db2", deploy("db3", nothingDone))
	when("a deploy was refused", "db2", deploy("db3", refused))
	when("a destroy has run", "db2", deploy("db3", verb(record.VerbDestroy)))
	when("a stack has only a recovery", "db2", withoutFirstDeploy(web), recovery("web3"))
	when("a deploy has failed", "db3", deploy("db3", nothingDone, failed))
	when("a deploy was killed in its clean-up", "db3", deploy("db3", killedInCleanUp))
	when("a deploy was stopped in its clean-up", "db3", deploy("db3", stoppedInCleanUp))
	when("it was stopped before its only delete", "db2", deploy("db3", nothingDone, stoppedInCleanUp))
	when("it was stopped during that delete", "db3",
		deploy("db3", stoppedInCleanUp, func(run *record.Run) { run.Counts = map[string]int{"uncertain": 1} }))

	stays := rule(t, func(s *store) bool { return invariant.Must(release.Log(s, stacks))[0].StaysInSomeStack() })
	stays("the only stack is rolled back", false, deploy("web2", failed), rollback("web2back", "web2", "web1"))
	stays("another stack is not", true, deploy("db2"), deploy("web2", failed), rollback("web2back", "web2", "web1"))
}

// S25
func TestAWithheldRemovalNamesItsFirstRun(t *testing.T) {
	withholds := func(stack record.StackID) option {
		return func(run *record.Run) { run.Withheld = []record.Address{{Stack: stack.Name, ID: "Table"}} }
	}
	when := rule(t, func(s *store) string { return invariant.Must(release.Withheld(s, db, appStacks))["Table"] })
	when("two runs have withheld it", "db2", deploy("db2", failed, withholds(db)), deploy("db3", failed, withholds(db)))
	when("it is another stack's resource", "", deploy("db2", failed, withholds(web)))
}
