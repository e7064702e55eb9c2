package recovery

import (
	"testing"

	"reclaim/engine/diff"
)

func TestAReclaimNamesTheUpdateThatFollowsIt(t *testing.T) {
	q := &inquiry{}
	for verdict, want := range map[diff.Verdict]string{diff.Match: "none", diff.Invalid: "none", diff.Differs: "an update", diff.Changed: "an update"} {
		if got := q.keep(&object{fields: []diff.Field{{Verdict: verdict}}})[0].Call; got != want {
			t.Errorf("a field that is %s: call %q, want %q", verdict, got, want)
		}
	}
}
