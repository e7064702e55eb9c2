package decide

import (
	"slices"
	"strings"
	"testing"
	"time"

	"reclaim/engine/diff"
	"reclaim/engine/enginetest/fakes"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/model/verdict"
	"reclaim/engine/plan"
	"reclaim/engine/words"
)

// S29: only a real difference counts as drift.
func TestDriftStates(t *testing.T) {
	reached := map[verdict.Kind]bool{verdict.DriftUnfinished: true} // needs no read
	withVariables := *named
	withVariables.Params = append(slices.Clone(named.Params), resource.Field{Name: "Variables", Type: resource.TMap, Mode: resource.Mutable})
	for why, c := range map[string]struct {
		of      Subject
		state   verdict.Kind
		says    words.Message // one of Why, with at least these arguments
		differs []string
	}{
		"as recorded": {of: removed(named), state: verdict.DriftNone},
		"somebody changed a field": {of: removed(named, there(read("Size", 9))),
			state: verdict.DriftDiffers, says: words.DriftChanged.With("1 property"), differs: []string{"Size"}},
		"S29: an unreturned field is not drift": {of: removed(named, there(unread("Size", resource.GapNotReturned))),
			state: verdict.DriftNone},
		"S29: a write-only field is not drift": {of: removed(named,
			rec(func(r *record.Record) { r.Params = r.Params.With("Seed", value.Of("s")) })), state: verdict.DriftNone},
		"a value that the service filled in is not drift": {of: removed(named, there(read("Note", "theirs"))), state: verdict.DriftNone},
		"S30: a denied field is reported": {of: removed(named, there(unread("Size", resource.GapDenied))),
			state: verdict.DriftNone, says: words.SettingsBlocked.With("1 property")},
		"an undecodable field": {of: removed(named, there(unread("Size", resource.GapUndecodable))),
			state: verdict.InvalidRead},
		"an invalid value": {of: removed(named, there(read("Shape", "blue"))), state: verdict.InvalidRead},
		"somebody added a variable": {of: removed(&withVariables, there(read("Variables", map[string]string{"A": "1"}))),
			state: verdict.DriftOutside},
		"nothing is there":                           {of: removed(named, gone), state: verdict.DriftGone},
		"S12: absence inside the window is not gone": {of: removed(named, gone, recently), state: verdict.NotVisible},
		"another object is in its place": {of: removed(named, there(identity("U9"))),
			state: verdict.DriftAnother, says: words.AnotherOneNow.With()},
		"S2: a denied read is not gone": {of: removed(named, failing(resource.AccessDenied)), state: verdict.Denied},
		"an invalid answer":             {of: removed(named, failing(resource.ReadInvalid)), state: verdict.InvalidRead},
		"a read that failed":            {of: removed(named, failing(resource.Throttled)), state: verdict.ReadFailed},
		"S79: work that is owed is not as recorded": {of: removed(named, rec(func(r *record.Record) { r.PendingRollout = &record.PendingRollout{} })),
			state: verdict.DriftOwesWork},
		"an unfinished update is named as a cause": {of: removed(named, there(read("Size", 9)),
			rec(func(r *record.Record) { r.Pending = fakes.Params() })), state: verdict.DriftDiffers,
			says: words.DriftHalfUpdated.With(), differs: []string{"Size"}},
	} {
		t.Run(why, func(t *testing.T) {
			s, it := c.of, plan.DriftItem{}
			s.Desired = s.Record.Params
			s.judgeDrift(&it)
			reached[it.State] = true
			if it.State != c.state || !explains(it.Why, c.says) {
				t.Fatalf("%s: %s; want %s: …%s…", it.State, it.Detail, c.state, c.says)
			}
			var differs []string
			for _, f := range it.Fields {
				if f.Verdict == diff.Differs {
					differs = append(differs, string(f.Path))
				}
			}
			if !slices.Equal(differs, c.differs) {
				t.Errorf("differ %q, want %q", differs, c.differs)
			}
		})
	}
	reached[verdict.DriftUnchecked] = true // The planner sets it; see ui/cli/e2e/hollow_emulator_test.go.
	for _, st := range plan.DriftStates() {
		if !reached[st] {
			t.Errorf("%q is not reached", st)
		}
	}
	for _, st := range constants(t, "verdict", "Denied", "DriftNone") {
		if !slices.Contains(plan.DriftStates(), verdict.Kind(st)) {
			t.Errorf("%q is not in DriftStates", st)
		}
	}
}

// S32: a secret is compared by its hash, and neither side of it is shown.
func TestDriftOfASecretShowsNeitherValue(t *testing.T) {
	for found, want := range map[string]verdict.Kind{"hunter2": verdict.DriftNone, "changed": verdict.DriftDiffers} {
		s := removed(named, there(read("Note", found)), rec(func(r *record.Record) {
			r.Params = r.Params.With("Note", fakes.Sealer().Seal(value.Of("hunter2").AsSensitive()))
		}))
		s.Desired = s.Record.Params
		var it plan.DriftItem
		s.judgeDrift(&it)
		if it.State != want {
			t.Errorf("%q: %s, want %s", found, it.State, want)
		}
		for _, f := range it.Fields {
			if strings.Contains(f.Observed.String()+f.Recorded.String(), found) {
				t.Errorf("%s shows %s and %s", f.Path, f.Recorded, f.Observed)
			}
		}
	}
}

// S12: an object that is not visible yet shows when to check again.
func TestDriftSaysWhenToCheckAgain(t *testing.T) {
	s := removed(named, gone, recently)
	var it plan.DriftItem
	s.judgeDrift(&it)
	if until := now.Add(fakes.Window - time.Second).Format(time.TimeOnly); !strings.Contains(it.Detail, until) {
		t.Errorf("%q does not name %s", it.Detail, until)
	}
}
