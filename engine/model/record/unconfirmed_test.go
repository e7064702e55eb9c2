package record

import (
	"fmt"
	"testing"

	"reclaim/engine/model/value"
)

func TestAParamWithoutStoredPathsIsUnconfirmedAsAWhole(t *testing.T) {
	sent := func(params ...string) SentValues { return SentValues{}.With(nil, params, "") }
	r := Record{
		Unconfirmed:  []value.Path{"Scaling.Max"},
		InFlight:     &InFlight{Sent: sent("Scaling", "Running")},
		FailedUpdate: &FailedUpdate{Sent: sent("Failed")},
		Echo:         &Echo{NotApplied: []string{"Ignored"}},
	}
	if got := fmt.Sprint(r.UnconfirmedPaths()); got != "[Scaling.Max Running Failed Ignored]" {
		t.Errorf("got %s", got)
	}
}
