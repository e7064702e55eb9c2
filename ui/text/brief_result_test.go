package text

import (
	"strings"
	"testing"

	"reclaim/engine/deploy"
	"reclaim/engine/model/event"
)

func TestATerminalListsResultsWithTheSameReasonTogether(t *testing.T) {
	skipped := func(id, reason string) deploy.ItemResult {
		return deploy.ItemResult{ID: id, Result: event.Skipped, Reason: reason}
	}
	o := &deploy.Outcome{Items: []deploy.ItemResult{skipped("A", "same reason"), skipped("B", "other reason"), skipped("C", "same reason")}}
	if got := (Page{Brief: true}).Outcome(o); !strings.Contains(got, "A, C: same reason") || !strings.Contains(got, "B: other reason") {
		t.Errorf("on a terminal:\n%s", got)
	}
	if got := (Page{}).Outcome(o); strings.Count(got, "same reason") != 2 {
		t.Errorf("in a log:\n%s", got)
	}
}

func TestATerminalSaysStoppingUnlessAFailureExplainsIt(t *testing.T) {
	for why, want := range map[string]bool{"a resource failed": false, "interrupted": true} {
		var out strings.Builder
		live := NewLive(&out, Page{Brief: true})
		live.Emit(event.Envelope{Event: event.Draining{Why: why}})
		live.Close()
		if strings.Contains(out.String(), "stopping") != want {
			t.Errorf("%s: %q", why, out.String())
		}
	}
}
