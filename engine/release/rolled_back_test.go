package release

import (
	"slices"
	"testing"

	"reclaim/engine/model/record"
	"reclaim/engine/support/lists"
)

// release returns a deploy of the commit with the same name.
func release(id string, edits ...func(*record.Run)) record.Run {
	ofCommit := func(run *record.Run) {
		run.Basis.Checkout = record.Checkout{Head: id, BaseTree: id}
		run.Unapplied = []string{}
	}
	return deployed(id, dbStack, 0, nil, append([]func(*record.Run){ofCommit}, edits...)...)
}

func refusedEarly(run *record.Run) { run.Refused = true }

func endingHold(run *record.Run) { run.Basis.EndsHolds = []string{"bad"} }

func havingFix(run *record.Run) { run.Basis.HasFixes = []string{"bad"} }

// afterRollback returns the runs of a stack whose releases "bad" and "worse" were rolled back, and the rejection.
func afterRollback(later ...record.Run) ([]record.Run, *Rejection) {
	rollback := returning("back", dbStack, "bad", "good")
	rollback.Basis.StartsHold = true
	earlier := []record.Run{release("old"), release("good"), release("attempt", refusedEarly), release("bad"), release("worse"), rollback}
	runs := inOrder(slices.Concat(earlier, later)...).runs
	return runs, AllRejections(runs)[0]
}

// S97
func TestOnlySomeDeploysEndAHoldOrVouchForItsFix(t *testing.T) {
	asOf := func(run string, only ...string) func(*record.Run) {
		return func(other *record.Run) { other.Basis.AsOf, other.Only = run, only }
	}
	withoutGit := func(run *record.Run) { run.Basis.Checkout = record.Checkout{} }
	for name, c := range map[string]struct {
		later   []record.Run
		withFix []string // the first has ended the hold
	}{
		"a deploy once":            {[]record.Run{release("once")}, nil},
		"a refused fix":            {[]record.Run{release("fix", endingHold, refusedEarly)}, nil},
		"as of an earlier run":     {[]record.Run{release("return", asOf("good"))}, nil},
		"as of a part of it":       {[]record.Run{release("part", asOf("bad", "Api"))}, nil},
		"as of the release":        {[]record.Run{release("again", asOf("bad"))}, []string{"again"}},
		"a fix, and then others":   {[]record.Run{release("fix", endingHold), release("stale"), release("next", havingFix)}, []string{"fix", "next"}},
		"a repeated input":         {[]record.Run{release("fix", endingHold), release("job", endingHold)}, []string{"fix"}},
		"a later job without git":  {[]record.Run{release("fix", endingHold), release("job", havingFix, withoutGit)}, []string{"fix"}},
		"a fix of an earlier hold": {[]record.Run{release("next", havingFix)}, nil},
	} {
		_, r := afterRollback(c.later...)
		withFix := lists.Map(r.WithFix, func(run *record.Run) string { return run.ID })
		isEndedRight := (r.EndedBy == nil && c.withFix == nil) || (r.EndedBy != nil && slices.Index(c.withFix, r.EndedBy.ID) == 0)
		if !slices.Equal(withFix, c.withFix) || !isEndedRight {
			t.Errorf("%s: %v have the fix, want %v", name, withFix, c.withFix)
		}
	}
}

// S97
func TestAsOfIsHeldUnlessItsRunIsEarlierOrTheReleaseItself(t *testing.T) {
	runs, r := afterRollback(release("once"))
	for asOf, want := range map[string]bool{"old": false, "good": false, "attempt": true, "bad": false, "worse": true, "once": true, "unknown": true} {
		if got := r.HoldsAsOf(runs, asOf); got != want {
			t.Errorf("--as-of %s is held: %t", asOf, got)
		}
	}
	if runs, r = afterRollback(release("fix", endingHold)); r.HoldsAsOf(runs, "worse") {
		t.Error("a hold that has ended still applies")
	}
}

// S97
func TestARollbackRejectsEachCommitThatItHasUndone(t *testing.T) {
	sameCommit := func(run *record.Run) { run.Basis.Checkout.Head = "worse" }
	for name, c := range map[string]struct {
		later []record.Run
		want  []string
	}{
		"during the hold":            {nil, []string{"bad", "worse"}},
		"after a fix":                {[]record.Run{release("fix", endingHold)}, []string{"bad", "worse"}},
		"after that commit ended it": {[]record.Run{release("retry", endingHold, sameCommit)}, []string{"bad"}},
	} {
		_, r := afterRollback(c.later...)
		if got := lists.Filter([]string{"", "good", "attempt", "bad", "worse", "fix"}, r.Rejects); !slices.Equal(got, c.want) {
			t.Errorf("%s: it rejects %q, want %q", name, got, c.want)
		}
	}
	_, r := afterRollback()
	r.Undone[0].Basis.Checkout = record.Checkout{}
	if r.Rejects("") {
		t.Error("a deploy outside git rejects every other")
	}
}

// S97: reclaim.yaml may still have the approval of the first hold.
func TestASecondHoldOfOneReleaseHasAnotherName(t *testing.T) {
	again := returning("back2", dbStack, "bad", "good")
	again.Basis.StartsHold = true
	runs, _ := afterRollback(release("fix", endingHold), again)
	if open := OpenHolds(AllRejections(runs)); len(open) != 1 || open[0].Release != "back2" {
		t.Errorf("the open holds are %+v", open)
	}
}
