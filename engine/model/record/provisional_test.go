package record

import (
	"slices"
	"testing"
	"time"
)

func TestARunIsUnreleasedUntilADeployFinishesItsChanges(t *testing.T) {
	ended := time.Date(2026, 8, 1, 12, 0, 0, 0, time.UTC)
	failed := Execution{ID: "failed", Verb: VerbDeploy, Ended: ended, Exit: 1, Counts: map[string]int{"failed": 1}}
	blocked := map[string]int{"blocked": 1}
	both := []string{"next", "failed"}
	for name, c := range map[string]struct {
		next Execution
		want []string
	}{
		"a good deploy":                  {Execution{Verb: VerbDeploy, Ended: ended}, nil},
		"an unapproved delete":           {Execution{Verb: VerbDeploy, Ended: ended, Exit: 4, Counts: blocked}, nil},
		"a failed clean-up":              {Execution{Verb: VerbDeploy, Ended: ended, Exit: 1, CleanUpLeft: true}, nil},
		"a rollback to a template":       {Execution{Verb: VerbRollback, Ended: ended, Basis: Basis{AsOf: "good"}}, nil},
		"a good deploy with --only":      {Execution{Verb: VerbDeploy, Ended: ended, Only: []string{"Queue"}}, []string{"failed"}},
		"an unapproved update":           {Execution{Verb: VerbDeploy, Ended: ended, Exit: 4, Counts: blocked, ChangesLeft: true}, both},
		"an importer that stayed behind": {Execution{Verb: VerbDeploy, Ended: ended, CleanUpLeft: true, ChangesLeft: true}, both},
		"a refused deploy":               {Execution{Verb: VerbDeploy, Ended: ended, Exit: 4, Counts: blocked, Refused: true}, both},
		"a cancelled deploy":             {Execution{Verb: VerbDeploy, Ended: ended, Exit: 130}, both},
		"a killed deploy":                {Execution{Verb: VerbDeploy}, both},
		"a recovery":                     {Execution{Verb: VerbRecover, Ended: ended}, both},
		"a rollback that only removes":   {Execution{Verb: VerbRollback, Ended: ended}, both},
	} {
		c.next.ID = "next"
		if got := UnreleasedRuns([]Execution{failed, c.next}); !slices.Equal(got, c.want) {
			t.Errorf("after %s: got %v, want %v", name, got, c.want)
		}
	}
}
