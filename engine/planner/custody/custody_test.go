package custody

import (
	"errors"
	"testing"

	"reclaim/engine/enginetest/drafts"
)

// S5
func TestAFirstDeployHeedsWhatCloudFormationSays(t *testing.T) {
	unreachable := errors.New("no route to host")
	for name, c := range map[string]struct {
		isFound, wasLeft bool
		err              error
		isRefused        bool
		notes            int
	}{
		"it has no such stack":                  {},
		"it has the stack":                      {isFound: true, isRefused: true},
		"it does not answer":                    {err: unreachable, notes: 1},
		"it had the stack, and does not answer": {err: unreachable, wasLeft: true, isRefused: true},
	} {
		d := drafts.New(drafts.Create("Queue"))
		d.State.LeftToCloudFormation = c.wasLeft
		d.AwaitNamesake = func() (bool, error) { return c.isFound, c.err }
		err := CheckCloudFormation(t.Context(), d)
		if (err != nil) != c.isRefused || len(d.Request.Notes) != c.notes {
			t.Errorf("%s: got %v, and the notes %q", name, err, d.Request.Notes)
		}
	}
}
