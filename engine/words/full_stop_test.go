package words

import (
	"strings"
	"testing"
)

func TestASentenceInAnotherHasOneFullStop(t *testing.T) {
	if got := WorkGoesOn.With("the shift", RunStopped.With()).String(); strings.Contains(got, "..") {
		t.Errorf("two full stops in %q", got)
	}
}
