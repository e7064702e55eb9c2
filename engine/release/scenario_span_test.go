package release_test

import (
	"strings"
	"testing"
	"time"

	"reclaim/engine/model/record"
	"reclaim/engine/release"
	"reclaim/engine/support/invariant"
)

func TestTheRunsThatAnUnfinishedReleaseLists(t *testing.T) {
	when := rule(t, func(s *store) string {
		var listed []string
		for _, st := range invariant.Must(release.SpanOf(s, s.run("web9"))).Stacks {
			for _, run := range st.Listed() {
				listed = append(listed, run.ID)
			}
		}
		return strings.Join(listed, " ")
	}, deploy("db2"), deploy("web2", failed))
	retry := deploy("web9", source("web2"), failed)

	when("a retry fails", "db2 web2 web9", retry)
	when("a recovery precedes the retry", "db2 web2 web3 web9", recovery("web3"), retry)
	when("a fix of one stack fails", "db2 web2 web9", deploy("web9", alone, failed))
	when("a hotfix has gone live", "db2 db3 web2 web9", deploy("db3", alone), retry)
	when("five hotfixes have followed", "db2 web2 web9", retry, repeated(5, db, alone))
	when("four hotfixes have followed", "db2 db0a db0b db0c db0d web2 web9", retry, repeated(4, db, alone))
	when("a stack was rolled back", "web2 web9", rollback("db3", "db2", "db1"), retry)
	when("a rollback has failed", "db2 db3 web2 web9", rollback("db3", "db2", "db1", failed), retry)
	when("a stack was destroyed", "db2 web9", deploy("web3", verb(record.VerbDestroy)), retry)
	when("a stack was imported", "db2 web9", deploy("web3", verb(record.VerbImport), failed), retry)
	when("the release before has succeeded", "web9", deploy("web3", source("web2")), deploy("web9", failed))
	when("a later attempt has run the stack", "db2 web2 web9", retry, deploy("web4", source("web2"), failed))
	when("a later attempt has stopped earlier", "db2 db4 web2 web9", retry, deploy("db4", failed, webPending))
	when("an earlier version stored no release", "db2 web2 web9", deploy("web9", failed, noRelease))
}

func TestARunHasAppliedSinceATimeUnlessItHadEndedBefore(t *testing.T) {
	isKilled := func(run *record.Run) { run.Ended = time.Time{} }
	sinceBeginning := func(after time.Duration) func(string, bool, ...entry) {
		return rule(t, func(s *store) bool { return release.HasAppliedSince(s.of(db), s.last().Began.Add(after)) })
	}
	sinceBeginning(-time.Second)("a later run was killed", true, deploy("db2", isKilled))
	sinceBeginning(time.Millisecond)("the run was under way", true, deploy("db2"))
	sinceBeginning(time.Minute)("the run had ended", false, deploy("db2"))
}
