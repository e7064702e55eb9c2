package command

import (
	"slices"
	"testing"
)

func TestSplitReadsWhatShellWrites(t *testing.T) {
	want := []string{"reclaim", "", "it's", "a  b", "$(x) # y", `\`, "Prod/*", "größe"}
	if got, ok := Split(Shell(want...)); !ok || !slices.Equal(got, want) {
		t.Errorf("got %q, %t", got, ok)
	}
	for _, line := range []string{"a | b", "a; b", "'open", Shell("a\nb"), `"a"`} {
		if got, ok := Split(line); ok {
			t.Errorf("%s: got %q", line, got)
		}
	}
}
