package release_test

import (
	"errors"
	"strings"
	"testing"
	"time"

	"reclaim/engine/model/event"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/release"
	"reclaim/engine/support/invariant"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// rollbackOf returns the first run that each stack undoes, in the order of the rollback, or the code of a refusal.
func rollbackOf(run string) func(*store) string {
	return func(s *store) string {
		found, err := release.FindRollback(s, nil, s.run(run).Stack, run)
		if refusal, ok := errors.AsType[words.Message](err); ok {
			return string(refusal.Code)
		}
		runs := lists.Map(invariant.Must(found, err).Stacks, func(stack *release.StackRollback) string { return stack.Run })
		return strings.Join(runs, " ")
	}
}

// S24
func TestAReleaseIsNotRolledBackUnderADeployThatReliesOnIt(t *testing.T) {
	superseded := string(words.ReleaseSuperseded)
	when := rule(t, rollbackOf("db2"), deploy("db2"))
	when("an unchanged stack is deployed later", "db2", deploy("web3"))
	when("that stack reads the release's output", superseded, deploy("web3", imports("v2")))
	when("the same templates change nothing", "db2", deploy("db3", source("db2"), nothingDone))
	when("the same templates change something", superseded, deploy("db3", source("db2")))
	when("the same templates fail", superseded, deploy("db3", source("db2"), nothingDone, failed))
	onlyTable := func(run *record.Run) { run.Only = []string{"Table"} }
	when("a hotfix follows", "db2", deploy("db3", onlyTable))
	when("that hotfix fails", "db2", deploy("db3", onlyTable, failed))
	when("a hotfix reads the release's output", "web3 db2", deploy("web3", imports("v2"), onlyTable))
	when("a whole release follows the hotfix", superseded, deploy("db3", onlyTable), deploy("db4"))
	when("a move was refused", "db2", deploy("db3", verb(record.VerbMove), refused))
	when("the other stack was refused", "db2", deploy("web2", refused))
	when("the target has no templates", string(words.ReleaseLacksTemplates), changing("db1", source("")))

	movedIn := recorded(record.Record{Stack: db, MovedFrom: []record.Departure{{From: record.Address{Stack: web.Name}}}})
	when("a resource moved in long ago", "db2", movedIn)
	when("the release has added the stack", "db2", withoutFirstDeploy(db))
	when("a resource moved into that stack", string(words.ReleaseMoved), withoutFirstDeploy(db), movedIn)

	when = rule(t, rollbackOf("web2back"), deploy("db2"))
	ofRollback := string(words.RollbackOfRollback)
	back := rollback("web2back", "web2", "web1")
	when("an automatic rollback is named", "web2 db2", deploy("web2", failed, rollsBackOnFailure), back)
	when("the deploy asked for none", ofRollback, deploy("web2", failed), back)
	when("an earlier release stored no request", ofRollback, deploy("web2", failed, noRequest), back)
	when("the user asked for it later", ofRollback, deploy("web3", failed, rollsBackOnFailure),
		rollback("web2back", "web3", "web1"))
}

// S24
func TestAHotfixJoinsAFailedReleaseOnlyIfItMendsTheFailure(t *testing.T) {
	when := rule(t, rollbackOf("web3"), deploy("db2"), deploy("web2", failed, func(run *record.Run) {
		run.Problems = []record.Problem{{ID: "Api", Result: string(event.Failed)}}
	}))
	hotfix := func(id, unapplied string) entry {
		return deploy("web3", func(run *record.Run) {
			run.Only = []string{id}
			run.Unapplied = []string{unapplied}
		})
	}
	when("it deploys the resource that failed", "web2 db2", hotfix("Api", "Jobs"))
	when("it deploys another resource", "web3", hotfix("Jobs", "Api"))
}

// S24
func TestAKilledHotfixThatWasResumedIsNoPartOfTheNextRelease(t *testing.T) {
	killed := func(run *record.Run) { run.Ended = time.Time{} }
	onlyQueue := func(run *record.Run) { run.Only = []string{"Queue"} }
	when := rule(t, rollbackOf("db4"), deploy("db2", onlyTable, killed))
	when("the same selection was deployed again", "db4", deploy("db3", source("db2"), onlyTable), deploy("db4"))
	when("another resource was deployed", "db2", deploy("db3", source("db2"), onlyQueue), deploy("db4"))
}

// S24
func TestARunOfOneStageNamesTheSameReleaseInAnother(t *testing.T) {
	inStage := func(stage string) option {
		return func(run *record.Run) {
			run.Template = "cdk.out/assembly-" + stage + "/template.json"
			run.Basis.CDK.Stack = run.Stack.Name
		}
	}
	dev, prod := inStage("Dev"), inStage("Prod")
	inProd := func(run string) func(string, string, ...entry) {
		return rule(t, func(s *store) string {
			found, _ := release.RunInStage(s, nil, db, run, "Prod")
			return idOf(found)
		}, changing("web1", prod), deploy("db2", dev))
	}
	when := inProd("db2")
	when("the command has run the stage", "web2", deploy("web2", prod), deploy("web3", prod))
	when("only a later command has", "", deploy("web3", prod))
	when("the stage has rolled itself back", "web2", deploy("web2", prod, failed, rollsBackOnFailure),
		rollback("web2back", "web2", "web1", prod))
	inProd("db2back")("an automatic rollback is named", "web2", deploy("web2", prod), changing("db2", failed, rollsBackOnFailure),
		rollback("db2back", "db2", "db1", dev))
}

// S24
func TestARefusedRetryDoesNotPutAReleaseBackOverItsHotfix(t *testing.T) {
	staysHotfixed := rule(t, func(s *store) bool {
		return len(invariant.Must(release.FindRollback(s, nil, db, "db2")).Hotfixed) > 0
	}, deploy("db2"), deploy("web2", failed), deploy("web3", alone), deploy("db4", source("db2")))
	staysHotfixed("the retry has run", false, deploy("web4", source("web2")))
	staysHotfixed("the retry was refused", true, deploy("web4", source("web2"), refused))
}

// S24
func TestOnlyAnUnappliedRollbackOfAWholeDeployRejectsIt(t *testing.T) {
	when := rule(t, func(s *store) bool {
		_, found := release.UnappliedRollback(s, s.of(db), "db2")
		return found
	}, deploy("db2"))
	when("its rollback was refused", true, rollback("db3", "db2", "db1", refused))
	when("that rollback had --only", false,
		rollback("db3", "db2", "db1", refused, func(run *record.Run) { run.Only = []string{"Table"} }))
	when("the next deploy was refused", false, deploy("db3", refused))
	when("its rollback has run", false, rollback("db3", "db2", "db1", noRelease))

	ofRelease := func(run string) option { return func(other *record.Run) { other.Release.Undoes = run } }
	when("its release was rolled back in the other stack", true, deploy("web2"),
		rollback("web3", "web2", "web1", ofRelease("web2")))
	when("that release had no change for this stack", false, changing("db2", nothingDone), deploy("web2"),
		rollback("web3", "web2", "web1", ofRelease("web2")))
	when("a later release was rolled back there", false, deploy("web2"), deploy("web3"),
		rollback("web4", "web3", "web2", ofRelease("web3")))
	when("the rolled-back run had no release", false, deploy("web3", noRelease),
		rollback("web4", "web3", "web1", ofRelease("web3")))
}

// S24
func TestAStackThatNeverStartedJoinsTheReleaseOnlyWithItsRetry(t *testing.T) {
	commit := func(id string, dirty bool) option {
		return func(run *record.Run) { run.Basis.Git = record.Git{Commit: id, Dirty: dirty} }
	}
	superseded := string(words.ReleaseSuperseded)
	when := rule(t, rollbackOf("db2"))
	when("the job runs again", "web3 db2", deploy("db2", webPending), deploy("web3"))
	when("the stack is deployed alone", superseded, deploy("db2", webPending), deploy("web3", alone))
	when("a hotfix came between", superseded, deploy("db2", webPending), deploy("web3", alone), deploy("web4"))
	when("a failed hotfix followed that one", superseded, deploy("db2", webPending), deploy("web3", alone),
		deploy("web4", alone, failed), deploy("web5"))
	when("a new release follows the retry", superseded, deploy("db2", webPending), deploy("web3"), deploy("web4"))
	when("the first retry fails", "web3 db2", deploy("db2", webPending), deploy("web3", failed), deploy("web4"))
	when("the same commit follows", "web3 db2", deploy("db2", webPending, commit("a", false)),
		deploy("web3", alone, commit("a", false)))
	when("another commit follows", superseded, deploy("db2", webPending, commit("a", false)),
		deploy("web3", commit("b", false)))
	when("the checkout was edited", superseded, deploy("db2", webPending, commit("a", true)),
		deploy("web3", alone, commit("a", true)))
}

// S24
func TestARollbackSkipsOnlyTheDeploysThatItsRunRepeats(t *testing.T) {
	deletesBlocked := func(run *record.Run) {
		run.Exit = 4
		run.DeletesBlocked = true
	}
	when := rule(t, func(s *store) string {
		runs := s.of(db)
		target := invariant.Must(release.TargetOf(s, runs, "db4"))
		if target < 0 {
			return ""
		}
		return runs[target].ID
	})
	readsImage := func(id string) option {
		return func(run *record.Run) {
			run.Basis.Answers = []resource.Answered{
				answer(resource.Lookup{Kind: resource.LookupParameter, Name: "/image"}, "", id),
				answer(resource.Lookup{Kind: resource.LookupParameter, Name: "/size"}, "", "large"),
			}
		}
	}
	blocked := deploy("db3", deletesBlocked)
	repeat := deploy("db4", source("db3"))
	when("the run only finishes the deletes", "db1", blocked, repeat)
	when("it repeats a deploy that was killed in its clean-up", "db1", deploy("db3", killedInCleanUp), repeat)
	when("it follows such a deploy with other templates", "db3", deploy("db3", killedInCleanUp), deploy("db4"))
	when("it repeats the first deploy", "", withoutFirstDeploy(db), blocked, repeat)
	otherCommit := func(run *record.Run) { run.Basis.Git.Commit = "b" }
	committed := deploy("db4", source("db3"), otherCommit)
	deletesRoute := func(s *store) {
		s.steps = append(s.steps, record.Step{
			RunID: s.last().ID, ID: "Route", Name: record.StepDropped("Route"), Detail: string(record.WhyDeleted),
		})
	}
	when("another commit has deleted nothing", "db3", blocked, deletesRoute, committed)
	when("another commit has finished the deletes", "db1", blocked, committed, deletesRoute)
	when("another commit has deleted with other templates", "db3", blocked, deploy("db4", otherCommit), deletesRoute)
	when("the run has failed in an update", "db3", blocked, deploy("db4", source("db3"), failed))
	when("the run has read another SSM value", "db3", deploy("db3", deletesBlocked, readsImage("ami-1")),
		deploy("db4", source("db3"), readsImage("ami-2")))
	when("the run has read the same SSM value", "db1", deploy("db3", deletesBlocked, readsImage("ami-1")),
		deploy("db4", source("db3"), readsImage("ami-1")))
	when("an earlier attempt was complete in this stack", "db2", deploy("db2"), deploy("web2", failed),
		blocked, deploy("web3"), repeat)
}

// S62
func TestAProducerIsRolledBackFirstOnlyIfAReaderNeedsItsOldValue(t *testing.T) {
	when := rule(t, rollbackOf("db2"), changing("db1", exports("v1")), deploy("db2", exports("v2")), deploy("web2"))
	when("the reader's target has the old value", "db2 web2", changing("web1", imports("v1")))
	when("that value is another stack's", "web2 db2", changing("web1", reads(answer(tableExport, "other", "v1"))))
	when("the reader is new", "web2 db2", withoutFirstDeploy(web))
	when("the producer is new", "web2 db2", changing("web1", imports("v1")), withoutFirstDeploy(db))

	parameter := func(name, text string) entry {
		return recorded(record.Record{Stack: db, ID: "Setting", Type: resource.ParameterType, Physical: name,
			Params: value.Map{resource.ParameterValue: value.Of(text)}})
	}
	readsParameter := reads(answer(resource.Lookup{Kind: resource.LookupParameter, Name: "/table"}, "", "v1"))
	when = rule(t, rollbackOf("db2"), changing("web1", readsParameter), deploy("db2"), called("Setting", "before"),
		deploy("web2"))
	when("the release has changed a parameter", "db2 web2", parameter("/table", "v2"))
	when("it has kept the value", "web2 db2", parameter("/table", "v1"))
	when("it has changed another parameter", "web2 db2", parameter("/other", "v2"))
}

func TestARefusedRollbackNamesTheRunThatChangedItsImport(t *testing.T) {
	when := rule(t, func(s *store) string {
		return invariant.Must(release.RunThatChangedOutput(s, s.run("web2"), answer(tableExport, db.Name, "v2")))
	}, deploy("web2"))
	when("the release has set the value", "db2", deploy("db2", exports("v2")))
	when("the value is older", "", changing("db1", exports("v2")), deploy("db2", exports("v2")))
	when("a later release has set the value", "", deploy("db2", exports("v1")), deploy("db3", exports("v2")))
	when("the release has added the producer", "", withoutFirstDeploy(db), deploy("db2", exports("v2")))
	when("the release has not run the producer", "")
	when("the run has no release", "", changing("web2", noRelease))
}

func TestARollbackOfAReleaseIsOfferedOnlyIfItHasWork(t *testing.T) {
	when := rule(t, func(s *store) string { return release.RunToOffer(s, db, "db2") })
	when("a stack has the release", "db2", deploy("db2"))
	when("the command had one stack", "", deploy("db2", alone))
	when("the run has no release", "", deploy("db2", noRelease))
	when("a later deploy has replaced it", "", deploy("db2"), deploy("db3"))
	when("it failed after a call", "db2", deploy("db2", failed), called("Table", "before"))
	when("it failed before any call", "", called("Table", "before"), deploy("db2", failed), called("", "before"))
	when("it is rolled back", "", deploy("db2"), rollback("db3", "db2", "db1"))
	when("its rollback has failed", "db2", deploy("db2"), rollback("db3", "db2", "db1", failed))
	when("a rollback has returned to it", "db2", deploy("db2"), deploy("db3"), rollback("db4", "db3", "db2"))
	when("its new stack is removed", "", withoutFirstDeploy(db), deploy("db2"), rollback("db3", "db2", ""))
	when("that removal has failed", "db2", withoutFirstDeploy(db), deploy("db2"), rollback("db3", "db2", "", failed))
}

func TestNoRollbackIsSuggestedAfterAResourceHasMovedOut(t *testing.T) {
	moved := func(from, to record.StackID, createdBy, movedBy string) entry {
		departure := record.Departure{From: record.Address{Stack: from.Name}, RunID: movedBy}
		return recorded(record.Record{Stack: to, CreatedBy: createdBy, MovedFrom: []record.Departure{departure}})
	}
	otherRegion := record.StackID{Name: web.Name, Scope: resource.Scope{Region: "us-east-1"}}
	when := rule(t, func(s *store) bool { return release.MayRollBack(s, db, s.of(db), "db2") }, deploy("db2"))
	when("the run has moved a resource out", false, moved(db, web, "db1", "db2"))
	when("the run has created that resource", true, moved(db, web, "db2", "db2"))
	when("an earlier run has moved it", true, moved(db, web, "db1", "db1"))
	when("it has moved within the stack", true, moved(db, db, "db1", "db2"))
	when("it has moved within the other stack", true, moved(web, web, "web1", "db2"))
	when("it has moved in another region", true, moved(db, otherRegion, "db1", "db2"))
}

func TestStatusFindsAFailedDeployThatMissedItsRollback(t *testing.T) {
	when := rule(t, func(s *store) string { return idOf(release.MissedRollback(s, s.of(db))) })
	missed := deploy("db2", failed, rollsBackOnFailure)
	when("no rollback has followed", "db2", missed)
	when("only a recovery has followed", "db2", missed, recovery("db3"))
	when("a later deploy was refused", "db2", missed, deploy("db3", refused))
	when("the rollback has run", "", missed, rollback("db2back", "db2", "db1"))
	when("the deploy asked for none", "", deploy("db2", failed))
	when("the request is unknown", "", deploy("db2", failed, noRequest))
	when("only its clean-up has failed", "", deploy("db2", cleanUpFailed, rollsBackOnFailure))
	when("it was interrupted", "", deploy("db2", rollsBackOnFailure, func(run *record.Run) { run.Exit = 130 }))
	when("it has changed nothing", "", missed, changing("db2", nothingDone))
	when("an earlier attempt has changed something", "db3", recorded(record.Record{Stack: db, ID: "Table"}),
		deploy("db2", failed), called("Table", "before"),
		deploy("db3", source("db2"), failed, nothingDone, rollsBackOnFailure))
}

// S24
func TestAnAutomaticRollbackIncludesOnlyTheUpdatesOfEarlierAttempts(t *testing.T) {
	work := func(s *store) release.EarlierWork {
		deploy("db9", source("db2"))(s)
		return invariant.Must(release.EarlierWorkOf(s, s.last()))
	}
	attempt := deploy("db2", failed)
	update := called("Table", "before")
	records := []entry{recorded(record.Record{Stack: db, ID: "Table"}), recorded(record.Record{Stack: db, ID: "Topic"})}
	when := rule(t, func(s *store) string { return strings.Join(work(s).Updated, " ") }, records...)
	when("there is no attempt", "")
	when("an attempt has updated a resource", "Table", attempt, update)
	when("a recovery has finished that update", "Table", attempt, recovery("db3"), update)
	when("AWS has refused the call", "", attempt, update, called("Table", "rejected"))
	when("other templates have updated it too", "", deploy("db0", failed), update, attempt, update)
	when("another command has changed it too", "", attempt, update, deploy("db3", verb("accept")), update)
	when("the attempt has replaced it", "", attempt, update,
		recorded(record.Record{Stack: db, ID: "Table", CreatedBy: "db2"}))
	when("a hotfix from the same templates has updated it", "", deploy("db2", unticked), update)
	when("an attempt that lacked an approval has updated it", "Table", deploy("db2", heldBack), update)
	when("no deploy was ever complete", "", withoutFirstDeploy(db), attempt, update)
	when("the last complete deploy has no templates", "", changing("db1", source("")), attempt, update)
	rule(t, func(s *store) bool { return work(s).ChangedAny }, records...)("one of two has changed", true, attempt, update)
}

func TestStatusFindsTheStackThatStillHasAnUndoneRelease(t *testing.T) {
	when := rule(t, func(s *store) string { return release.NewRollbacks(s).UndoneReleaseRun(db, s.of(db)) }, deploy("db2"),
		deploy("web2", failed))
	back := rollback("web3", "web2", "web1")
	createdBy := func(run string, origin record.Origin) entry {
		return recorded(record.Record{Stack: db, CreatedBy: run, Origin: origin})
	}
	when("no stack is rolled back", "")
	when("the other stack is rolled back", "db2", back)
	when("this stack is rolled back too", "", back, rollback("db3", "db2", "db1"))
	when("this stack was refused", "", back, changing("db2", refused))
	when("a hotfix has followed here", "", deploy("db3", onlyTable), rollback("web4", "web2", "web1"))
	when("an orphan was deleted here", "db2", orphanDeleted("db3"), rollback("web4", "web2", "web1"))
	when("an orphan was deleted after the rollback", "db2", back, orphanDeleted("web4"))
	when("a deploy was refused after the rollback", "db2", back, deploy("web4", refused))
	when("a later deploy has failed here", "", back, deploy("db4", failed))
	when("this stack has failed instead", "db2", back, changing("db2", failed),
		changing("web2", func(run *record.Run) { run.Exit = 0 }))
	when("the other stack had no request", "", back, changing("web2", noRequest))
	when("the app has an undeployed stack", "db2", back, changing("db2", withNewStack), changing("web2", withNewStack))
	when("the release has created this stack", "db2", back, withoutFirstDeploy(db), createdBy("db2", record.ByCreate))
	when("it has taken a resource over", "", back, withoutFirstDeploy(db), createdBy("db2", record.ByAdopt))
	when("a resource has moved in", "", back, withoutFirstDeploy(db), createdBy("web1", record.ByCreate))
	when("the new stack is empty", "", back, withoutFirstDeploy(db))

	retry := func(options ...option) entry { return deploy("web3", append(options, source("web2"), failed)...) }
	retryBack := rollback("web4", "web3", "web1")
	when("a retry is rolled back", "db2", retry(), retryBack)
	when("the retry had other flags", "",
		retry(func(run *record.Run) { run.Request.Parameters = []string{"db:Size=2"} }), retryBack)
	when("the first attempt's flags are unknown", "", changing("web2", noRequest), retry(), retryBack)
	when("a rollback undoes two releases", "db2", deploy("web3", failed), retryBack,
		func(s *store) { s.plans["web4"].Undone = []string{"web2", "web3"} })
}

// S24
func TestEqualTemplatesDoNotJoinAnEarlierReleaseToARollback(t *testing.T) {
	when := rule(t, func(s *store) string { return release.NewRollbacks(s).UndoneReleaseRun(db, s.of(db)) }, deploy("db2"))
	rest := deploy("web3", source("web2"))
	back := rollback("web4", "web3", "web2")
	only := func(run *record.Run) { run.Only = []string{"Cart"} }
	when("a row was unticked", "", deploy("web2", unticked), rest, back)
	when("--only has left its edit unpublished", "", deploy("web2", heldBack, only), rest, back)
	when("--only has succeeded", "", deploy("web2", only), rest, back)
	when("an approval was missing", "db2", deploy("web2", heldBack), rest, rollback("web4", "web3", "web1"))
}

// heldBack makes a deploy leave out a change, although nothing fails.
func heldBack(run *record.Run) {
	run.Exit = record.ExitBlocked
	run.ChangesLeft = true
}

func unticked(run *record.Run) {
	heldBack(run)
	run.Unticked = true
}

func withNewStack(run *record.Run) { run.Basis.AppStacks = []string{"db", "web", "new"} }
