package record

import (
	"slices"
	"testing"
	"time"
)

func TestOnlyAWholeGoodDeployLiftsAGuard(t *testing.T) { // S80
	lift := Basis{Lifts: Guards{Protection}}
	ended := time.Now()
	for name, test := range map[string]struct {
		run  Run
		kept bool
	}{
		"a good deploy":     {Run{Verb: VerbDeploy, Ended: ended, Basis: lift}, false},
		"a whole destroy":   {Run{Verb: VerbDestroy, Ended: ended}, false},
		"a killed deploy":   {Run{Verb: VerbDeploy, Basis: lift}, true},
		"a failed deploy":   {Run{Verb: VerbDeploy, Ended: ended, Exit: 1, Basis: lift}, true},
		"a failed clean-up": {Run{Verb: VerbDeploy, Ended: ended, Exit: 1, CleanUpLeft: true, Basis: lift}, true},
		"--only":            {Run{Verb: VerbDeploy, Ended: ended, Only: []string{"A"}, Basis: lift}, true},
		"--as-of":           {Run{Verb: VerbDeploy, Ended: ended, Basis: Basis{AsOf: "e-1", Lifts: lift.Lifts}}, true},
		"a rollback":        {Run{Verb: VerbRollback, Ended: ended, Basis: Basis{AsOf: "e-1", Lifts: lift.Lifts}}, true},
		"a rebuild":         {Run{Verb: VerbRebuild, Ended: ended, Basis: lift}, true},
	} {
		for release, basis := range map[string]Basis{"this": {Guards: Guards{Protection}}, "an earlier": {CDK: CDK{Protected: true}}} {
			runs := []Run{{Verb: VerbDeploy, Basis: basis}, test.run}
			if kept := StoredGuards(runs).Protect(); kept != test.kept {
				t.Errorf("%s after a deploy of %s release: protected %t", name, release, kept)
			}
		}
	}
}

func TestWhatAnEarlierReleaseHasLiftedStaysLifted(t *testing.T) {
	protected := Run{Verb: VerbDeploy, Basis: Basis{CDK: CDK{Protected: true}}}
	for _, refused := range []bool{true, false} {
		if got := StoredGuards([]Run{protected, {Verb: VerbDeploy, Refused: refused}}).Protect(); got != refused {
			t.Errorf("after a deploy without protection, refused %t: protected %t", refused, got)
		}
	}
}

func TestAnAbsentKeyKeepsItsGuards(t *testing.T) {
	stored := Guards{Protection, {NeverDelete, "A"}, {NeverUpdate, "B"}}
	wanted, lifted := GivenGuards{}.With(NeverUpdate, "C").Apply(stored)
	if !slices.Equal(wanted, Guards{{NeverDelete, "A"}, {NeverUpdate, "C"}, Protection}) || !slices.Equal(lifted, Guards{{NeverUpdate, "B"}}) {
		t.Errorf("wanted %v, lifted %v", wanted, lifted)
	}
}
