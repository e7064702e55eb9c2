package release_test

import (
	"testing"
	"time"

	"reclaim/engine/model/record"
	"reclaim/engine/release"
	"reclaim/engine/support/invariant"
	"reclaim/engine/words"
)

func onlyTable(run *record.Run) { run.Only = []string{"Table"} }

// created journals a create of the last run.
func created(id string) entry {
	return func(s *store) {
		s.steps = append(s.steps, record.Step{RunID: s.last().ID, ID: id, Name: record.StepCreating(id, 0)})
	}
}

// S24
func TestOnlyARollbackPastTheTargetSupersedesARollback(t *testing.T) {
	when := rule(t, func(s *store) string { return idOf(release.SupersedingRollback(s.of(db), "db3", "db2")) },
		deploy("db2"), deploy("db3"))
	when("the same rollback has run", "", rollback("db4", "db3", "db2"))
	when("a hotfix has followed", "", deploy("db4"))
	when("the target was rolled back", "db4", rollback("db4", "db2", "db1"))
	when("that rollback failed", "db4", rollback("db4", "db2", "db1", failed))
	when("that rollback was refused", "", rollback("db4", "db2", "db1", refused))
	when("that rollback had --only", "", rollback("db4", "db2", "db1", onlyTable), deploy("db5"))
	when("that rollback only deleted", "", rollback("db4", "db2", ""))
	when("a later deploy was rolled back too", "db4",
		rollback("db4", "db2", "db1"), deploy("db5"), rollback("db6", "db5", "db4"))
}

func TestOnlyAWholeRollbackUndoesAllUpdates(t *testing.T) {
	when := rule(t, func(s *store) bool { return release.AreUpdatesUndone(s.of(db), "db2") }, deploy("db2"))
	when("the rollback finished", true, rollback("db3", "db2", "db1"))
	when("only a delete failed", true, rollback("db3", "db2", "db1", cleanUpFailed))
	when("an update failed", false, rollback("db3", "db2", "db1", failed))
	when("the rollback had --only", false, rollback("db3", "db2", "db1", onlyTable))
	when("a later deploy was rolled back", false, deploy("db3"), rollback("db4", "db3", "db2"))
}

// S24
func TestAReleaseIsUndoneOnceAllItsChangesAreRolledBack(t *testing.T) {
	when := rule(t, func(s *store) bool { return invariant.Must(release.IsUndone(s, s.run("db2"))) }, deploy("db2"))
	back := rollback("db3", "db2", "db1")
	when("it is rolled back", true, back)
	when("no rollback has followed", false)
	when("another stack still has it", false, deploy("web2"), back)
	when("it changed nothing in the other stack", true, deploy("web2", nothingDone), back)
	when("it changed nothing at all", false, changing("db2", nothingDone))
}

func appliedAll(run *record.Run) { run.Unapplied = []string{} }

// S24
func TestARequestedRollbackStandsUntilADeployEndsItsHold(t *testing.T) {
	when := rule(t, func(s *store) (standing string) {
		for _, r := range invariant.Must(release.Rejections(s, s.of(db))) {
			if r.EndedBy == nil {
				standing += r.ID
			}
		}
		return standing
	}, deploy("db2"))
	back := rollback("db3", "db2", "db1")
	endsHold := func(run *record.Run) { run.Basis.EndsHolds = []string{"db2"} }
	asOf := func(run string) option { return func(other *record.Run) { other.Basis.AsOf = run } }
	when("the rollback is the last run", "db2", back)
	when("the rollback took two runs", "db2", back, recovery("db4"), rollback("db5", "db2", "db1"))
	when("another deploy has followed", "db2", back, deploy("db4", appliedAll))
	when("a deploy of version 0.7 has followed", "", back, deploy("db4"))
	when("a deploy has ended the hold", "", back, deploy("db4", endsHold))
	when("that deploy was refused", "db2", back, deploy("db4", endsHold, refused))
	when("the release was rolled back again", "db5", back, deploy("db4", endsHold), rollback("db5", "db2", "db1"))
	when("the good template was deployed from the store", "db2", back, deploy("db4", asOf("db1")))
	when("the bad template was deployed from the store", "", back, deploy("db4", asOf("db2")))
	when("the stack was destroyed", "", back, deploy("db4", verb(record.VerbDestroy)))
	when("the release was killed", "db2", changing("db2", func(run *record.Run) { run.Ended, run.Counts = time.Time{}, nil }), back)
	when("the release was cancelled between two stacks", "db2", changing("db2", webPending), back)
	marked := rollback("db3", "db2", "db1", func(run *record.Run) { run.Basis.StartsHold = true })
	when("the release had failed", "db2", changing("db2", failed), marked)
	when("the release had failed in another stack", "db2", deploy("web2", failed), marked)
	when("version 0.8 rolled back a release that had failed before its next stack", "", changing("db2", webPending, failed), back)
	when("version 0.8 rolled back a failed release", "", changing("db2", failed), back)
	when("version 0.8 rolled back a release that had failed in another stack", "", deploy("web2", failed), back)
	when("a retry has succeeded since", "", changing("db2", failed), back, deploy("db4", source("db2")))
	when("the rollback was automatic", "", changing("db2", failed, rollsBackOnFailure), rollback("db2b", "db2", "db1"))
}

// S24
func TestAnUnfinishedRollbackStaysOpenWhileItStands(t *testing.T) {
	when := rule(t, func(s *store) string {
		return idOf(invariant.Must(release.ReadOpenWork(s, db, appStacks)).UnfinishedRollback(db))
	}, deploy("db2"), rollback("db3", "db2", "db1", failed), deploy("db4", appliedAll))
	when("a deploy has followed", "db3")
	when("the rollback was repeated", "", rollback("db5", "db2", "db1"))
	when("the hold has ended", "", deploy("db5", func(run *record.Run) { run.Basis.EndsHolds = []string{"db2"} }))
}

func TestTheLastChangeGetsARollbackCommandWhileItCanBeUndone(t *testing.T) {
	when := rule(t, func(s *store) words.Code {
		return invariant.Must(release.DescribeLastChange(s, nil, release.WithItsApp(s, db)...)).Code
	})
	back := rollback("db3", "db2", "db1")
	when("the release is the first", words.LastChangeWas)
	when("the release changed another stack", words.LastChangeRollsBack, deploy("web2"))
	when("the release is rolled back", words.LastChangeWas, deploy("db2"), back)
	when("another stack still has the release", words.LastChangeRollsBack, deploy("db2"), deploy("web2"), back)
}

// S24
func TestADeployThatOnlyCreatedIsNotRejected(t *testing.T) {
	when := rule(t, func(s *store) bool {
		rollback("db4", "db3", "db1", refused)(s)
		_, found := release.UnappliedRollback(s, s.of(db), "db3")
		return found
	})
	when("its calls were for the new table", false, deploy("db3"), created("Table"), called("Table", "before"))
	when("it also updated a queue", true, deploy("db3"), created("Table"), called("Queue", "before"))
	when("its first attempt updated a queue", true,
		deploy("db2", failed), called("Queue", "before"), deploy("db3"), created("Table"))
}
