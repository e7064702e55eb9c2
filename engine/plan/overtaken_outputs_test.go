package plan

import (
	"slices"
	"testing"
	"time"

	"reclaim/engine/model/record"
	"reclaim/engine/model/value"
)

// S17
func TestAPlanMustNotDropTheOutputOfADeployThatWasKilledInItsCleanUp(t *testing.T) {
	p := &Plan{Verb: VerbDeploy, MadeAt: time.Unix(10, 0)}
	killed := record.Run{Verb: record.VerbDeploy, Began: time.Unix(20, 0), CleanUpLeft: true,
		Outputs: []Output{{Name: "Url", Value: value.Of("https://example.com")}}}
	recovery := record.Run{Verb: record.VerbRecover, Began: time.Unix(30, 0), Ended: time.Unix(31, 0)}
	noOutputs := func() []Output { return nil }
	undone := p.UndoneOutputs(p, []record.Run{killed, recovery}, time.Unix(40, 0), noOutputs)
	if !slices.Equal(undone, []string{"Url"}) {
		t.Errorf("the plan undoes %q", undone)
	}
}
