package cli

import (
	"slices"
	"testing"
)

func TestDecideSplitsAtCommasExceptInAPhysicalID(t *testing.T) {
	for arg, want := range map[string][]string{
		"Files=let-go,data:Orders=let-go":     {"Files=let-go", "data:Orders=let-go"},
		"Api=reclaim:a1b2,Logs=reclaim:/logs": {"Api=reclaim:a1b2", "Logs=reclaim:/logs"},
		"Role=reclaim:ops,eu,Logs=let-go":     {"Role=reclaim:ops,eu", "Logs=let-go"},
		"Files=let-go,Orders":                 {"Files=let-go", "Orders"},
	} {
		var got decisionsValue
		if err := got.Set(arg); err != nil || !slices.Equal(got, want) {
			t.Errorf("%s is read as %q, %v", arg, got, err)
		}
	}
}
