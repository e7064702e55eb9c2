package release_test

import (
	"strings"
	"testing"

	"reclaim/engine/model/record"
	"reclaim/engine/release"
	"reclaim/engine/support/invariant"
)

func (s *store) running(stack record.StackID) release.Running {
	return invariant.Must(release.ReadRunning(s, stack))[stack]
}

func ofCommit(id string) option { return func(run *record.Run) { run.Basis.Git.Commit = id } }

func TestAStackRunsTheLastCommitThatItWasFoundToMatch(t *testing.T) {
	webHasChanges := func(run *record.Run) { run.Release.Stacks[1].HasChanges = true }
	webHasCleanUp := func(run *record.Run) { run.Release.Stacks[1].CleanUp = "digest" }
	when := rule(t, func(s *store) string { return s.running(web).Git().Commit },
		changing("web1", ofCommit("one")), deploy("db2", ofCommit("two")))
	when("the deploy found it unchanged", "two")
	when("its changes were unticked", "one", changing("db2", webHasChanges))
	when("its only changes were unapproved deletes", "two", changing("db2", webHasChanges, webHasCleanUp))

	bad := deploy("web3", ofCommit("three"))
	back := rollback("web5", "web3", "web1")
	when("its next release is rolled back", "two", bad, back)
	when("it was found unchanged while it had that release", "two", bad, deploy("db4", ofCommit("four")), back)
}

func TestOnlyAChosenPartOfACommitIsAHotfix(t *testing.T) {
	when := rule(t, func(s *store) string { return strings.Join(s.running(db).Hotfixes, " ") })
	when("--only has selected it", "two", deploy("db2", ofCommit("two"), onlyTable))
	when("the other rows were unticked", "two", deploy("db2", ofCommit("two"), unticked))
	when("the rest lacks an approval", "", deploy("db2", ofCommit("two"), heldBack))
	when("it has failed", "", deploy("db2", ofCommit("two"), unticked, failed))
}

func TestAHotfixIsLiveUntilARollbackTakesItBack(t *testing.T) {
	when := rule(t, func(s *store) string { return strings.Join(s.running(db).Hotfixes, " ") },
		deploy("db2", ofCommit("two")), called("Table", "before"), deploy("db3", ofCommit("three"), onlyTable), called("Table", "before"))
	keepsTable := func(run *record.Run) { run.Basis.Overlays = map[string]string{"Table": "db3"} }
	when("a rollback of version 0.10 has kept it", "three", rollback("db4", "db2", "db1", keepsTable))
	when("the release below it was rolled back", "", rollback("db4", "db2", "db1"), called("Table", "before"))
	when("the hotfix itself was rolled back", "", rollback("db4", "db3", "db2"))
	when("the next release was rolled back to it", "three", deploy("db4", ofCommit("four")), rollback("db5", "db4", "db3"))
}

func TestARollbackNamesTheCommitThatItsStackRunsAgain(t *testing.T) {
	restored := func(s *store) string {
		return invariant.Must(release.ReadReversals(s, web))["web9"].To.Basis.Git.Commit
	}
	when := rule(t, restored, changing("web1", ofCommit("one")))
	unchanged := deploy("db2", ofCommit("two"))
	bad := deploy("web3", ofCommit("three"))
	back := rollback("web9", "web3", "web1")
	when("its own deploy came last", "one", bad, back)
	when("a later deploy had found it unchanged", "two", unchanged, bad, back)
	when("that deploy had been rolled back", "one", unchanged, rollback("db3", "db2", "db1"), bad, back)
	when("a deploy had found an earlier rollback unchanged", "five", unchanged, bad, rollback("web4", "web3", "web1"),
		deploy("db5", ofCommit("five")), deploy("web6", ofCommit("six")), rollback("web9", "web6", "web4"))
}

func TestNothingIsLeftOutOnceTheLeftoversOfARollbackAreDeleted(t *testing.T) {
	leftOut := func(s *store) bool { return invariant.Must(release.ReadRunning(s, db))[db].LeftOut }
	leaves := func(ids ...string) entry {
		return rollback("db3", "db2", "db1", func(run *record.Run) {
			run.Exit = 4
			run.Counts["blocked"] = len(ids)
			run.Unapplied = ids
		})
	}
	when := rule(t, leftOut, deploy("db2"))
	when("the table is left", true, leaves("Table"))
	when("it was deleted", false, leaves("Table"), orphanDeleted("db4"))
	when("its delete has failed", true, leaves("Table"), orphanDeleted("db4"), changing("db4", failed))
	when("a queue is left too", true, leaves("Queue", "Table"), orphanDeleted("db4"))
}
