package text

import (
	"strings"
	"testing"
	"unicode"

	"reclaim/engine/app/stackinfo"
	"reclaim/engine/enginetest/testtool"
	"reclaim/engine/model/record"
	"reclaim/engine/release"
	"reclaim/engine/words"
)

func TestHistoryRowsNameTheirVerb(t *testing.T) {
	for want, run := range map[string]record.Run{
		"deploy":           {Verb: "deploy"},
		"destroy":          {Verb: "destroy", Exit: 1},
		"recover":          {Verb: "recover"},
		"rollback of e-0":  {Verb: "rollback", Of: "e-0"},
		"clean-up of A, B": {Verb: "destroy", Only: []string{"A", "B"}},
	} {
		run.ID, run.Began, run.Ended = "e-1", noon, noon
		got := Page{}.History(stack, asReleases(run), nil)
		if !strings.Contains(testtool.Unwrap(got), "e-1 "+want+" "+words.Stamp(noon)) {
			t.Errorf("want %q in\n%s", want, got)
		}
	}
}

func TestAHistoryRowWrapsInOneColumn(t *testing.T) {
	runs := asReleases(record.Run{ID: "e-1", Verb: "deploy", Ended: noon, Result: strings.Repeat("long ", 20)})
	lines := strings.Split(Page{}.History(stack, runs, nil), "\n")
	if strings.IndexFunc(lines[2], unicode.IsLetter) != strings.IndexFunc(lines[3], unicode.IsLetter) {
		t.Errorf("not aligned: %q", lines)
	}
}

func TestARollbackRowHasTheSubjectOfTheCommitThatItNames(t *testing.T) {
	deployed := func(commit, subject string) *record.Run {
		return &record.Run{Basis: record.Basis{Git: record.Git{Commit: commit, Subject: subject}}}
	}
	runs := asReleases(record.Run{ID: "e-4", Verb: "rollback", Of: "e-3", Ended: noon, Basis: deployed("aaaa", "last edit").Basis})
	runs[0].Reversal = &release.Reversal{From: deployed("cccc", "bad"), To: deployed("bbbb", "found unchanged")}
	for _, got := range []string{Page{}.History(stack, runs, nil), Page{}.Releases(runs)} {
		if !strings.Contains(got, "cccc to bbbb") || !strings.Contains(got, "found unchanged") {
			t.Errorf("want the commit bbbb and its subject in\n%s", got)
		}
	}
}

func asReleases(run record.Run) []stackinfo.Release {
	return []stackinfo.Release{{Entry: &release.Entry{Runs: []record.Run{run}}}}
}

func TestARunThatNeverStartedIsNotPartlyDone(t *testing.T) {
	stale := record.Run{ID: "e-2", Verb: "rollback", Of: "e-1", Began: noon, Ended: noon, Exit: 4, Refused: true}
	if got := (Page{}).History(stack, asReleases(stale), nil); !strings.Contains(got, "blocked") || strings.Contains(got, "partly") {
		t.Errorf("want a blocked rollback in\n%s", got)
	}
}
