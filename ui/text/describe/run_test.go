package describe

import (
	"strings"
	"testing"
	"time"

	"reclaim/engine/model/event"
	"reclaim/engine/words"
)

func TestAnUpdateThatWaitsForAWSIsNotCalledADelete(t *testing.T) {
	phase := event.Phase{Phase: "confirm", Detail: words.AwaitsEcho.With("Timeout").String()}
	if got := Phase(phase, time.Time{}); strings.Contains(got.Row+got.Full, "delet") || !strings.Contains(got.Full, "Timeout") {
		t.Errorf("got %q", got)
	}
}
