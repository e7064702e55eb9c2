package app

import (
	"slices"
	"testing"
	"testing/synctest"
	"time"

	"reclaim/engine/plan"
	"reclaim/engine/words"
	"reclaim/providers/awssim"
)

func TestSelectIncludesDependencies(t *testing.T) {
	p := &plan.Plan{Items: []plan.Item{{ID: "A"}, {ID: "B", DependsOn: []string{"A", "Elsewhere"}}, {ID: "C"}}}
	part, err := p.Select([]string{"B"})
	if err != nil || len(part.Items) != 2 || part.Items[0].ID != "A" || part.Items[1].ID != "B" || len(p.Items) != 3 {
		t.Errorf("got %v, %v", part, err)
	}
	if _, err := p.Select([]string{"D"}); err == nil {
		t.Error("an unknown ID was accepted")
	}
}

// S5
func TestAFirstPlanWaitsForASlowCloudFormationButNotForever(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		w := newWorld(t)
		for delay, givesUp := range map[time.Duration]bool{3 * time.Second: false, time.Hour: true} {
			w.cloud.AddFault(awssim.Fault{Operation: "DescribeStacks", Kind: awssim.AnsweredLate, Delay: delay})
			if notes := w.plan(logGroup).Plan.Notes; slices.Contains(notes, words.CFNNameUnchecked.With("app").String()) != givesUp {
				t.Errorf("with an answer after %s, the notes are %q", delay, notes)
			}
		}
	})
}
