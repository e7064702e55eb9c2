package record

import (
	"slices"
	"testing"
	"time"
)

// S24
func TestWhichRollbackIsInEffect(t *testing.T) {
	ended := time.Unix(1, 0)
	back := Basis{AsOf: "good", Source: "restored"}
	blocked := map[string]int{"blocked": 1}
	for name, c := range map[string]struct {
		rollback     Run
		want         string
		partlyUndone []string
	}{
		"it left a delete":   {Run{Basis: back, Ended: ended, Exit: 4, Counts: blocked}, "back", nil},
		"it left an update":  {Run{Basis: back, Ended: ended, Exit: 1, ChangesLeft: true}, "back", []string{"back", "bad"}},
		"it was killed":      {Run{Basis: back}, "back", []string{"back", "bad"}},
		"it was refused":     {Run{Basis: back, Ended: ended, Exit: 4, Refused: true}, "bad", nil},
		"it had --only":      {Run{Basis: back, Ended: ended, Only: []string{"Api"}}, "bad", nil},
		"it had no template": {Run{Ended: ended, Exit: 4}, "bad", nil},
	} {
		c.rollback.ID = "back"
		c.rollback.Verb = VerbRollback
		c.rollback.Of = "bad"
		runs := []Run{
			{ID: "good", Verb: VerbDeploy, Ended: ended}, {ID: "bad", Verb: VerbDeploy, Ended: ended}, c.rollback, {Verb: VerbRecover},
		}
		if target := runs[LastWhole(runs, len(runs))].ID; target != c.want || LastWithParameters(runs).ID != c.want {
			t.Errorf("%s: the last whole template is from %s, and the parameters are from %s", name, target, LastWithParameters(runs).ID)
		}
		isTarget := c.want == "back" || len(c.rollback.Only) > 0
		if got := runs[TargetBefore(runs, len(runs))].ID; (got == "back") != isTarget {
			t.Errorf("%s: the next rollback returns to %s", name, got)
		}
		if isKept := slices.Contains(KeptSources(runs), back.Source); isKept != isTarget {
			t.Errorf("%s: its source is kept: %t", name, isKept)
		}
		if got := PartlyUndone(runs, c.want); !slices.Equal(got, c.partlyUndone) {
			t.Errorf("%s: %q are partly undone, want %q", name, got, c.partlyUndone)
		}
		if runs[LastComplete(runs)].ID != "bad" {
			t.Errorf("%s: the rollback is treated as complete", name)
		}
	}
}
