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

func TestADistantDeadlineIsNotCountedDown(t *testing.T) {
	now := time.Now()
	for left, want := range map[time.Duration]string{30 * time.Second: "waits 0:30", 36 * time.Hour: "waiting"} {
		if got := Phase(event.Phase{Phase: "wait", Until: now.Add(left)}, now).Row; got != want {
			t.Errorf("%s left: %q, want %q", left, got, want)
		}
	}
}
