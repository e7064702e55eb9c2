package describe

import (
	"testing"

	"reclaim/engine/model/event"
)

func TestADestroyIsCountedByItsResults(t *testing.T) {
	for want, results := range map[string][]event.Result{
		"":                                {event.Done, event.Unchanged, event.Done},
		"2 resources deleted, 1 retained": {event.Kept, event.Done, event.Done},
		"0 resources deleted, 2 retained, 1 left": {event.Kept, event.Kept, event.Skipped},
	} {
		if got := Destroyed(results, 3); got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}
