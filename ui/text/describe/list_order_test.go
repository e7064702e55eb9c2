package describe

import (
	"testing"

	"reclaim/engine/diff"
	"reclaim/engine/model/value"
)

func TestTheOrderOfAReadIsNoEdit(t *testing.T) {
	for why, c := range map[string]struct {
		read, wanted []any
		edits        int
	}{
		"a new table":              {[]any{"c", "b", "a"}, []any{"a", "b", "c", value.Wait("Table")}, 1},
		"an existing table":        {[]any{"c", "b", "a"}, []any{"a", "b", "c", "d"}, 1},
		"drift still shows":        {[]any{"a", "b", "b"}, []any{"a", "b", "c", "d"}, 3},
		"only the order goes back": {[]any{"b", "a", "c"}, []any{"a", "b", "c"}, 2},
	} {
		field := diff.Field{Path: "RouteTableIds", Verdict: diff.Differs, Recorded: value.Of([]any{"a", "b", "c"}),
			Observed: value.Of(c.read), Desired: value.Of(c.wanted)}
		if got := len(ChangeOf(&field).edits(false)); got != c.edits {
			t.Errorf("%s: %d edits, want %d", why, got, c.edits)
		}
	}
}
