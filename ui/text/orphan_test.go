package text

import (
	"strings"
	"testing"
	"time"

	"reclaim/engine/record"
	"reclaim/engine/recovery"
)

// The page of one orphan holds what the list says of it, and what it can be found by.
func TestThePageOfAnOrphanSaysWhatItIsKnownBy(t *testing.T) {
	pg := Page{Now: noon, Width: 100}
	o := Orphan{Orphan: recovery.Orphan{ID: "Api", Gen: 2, Type: "AWS::ApiGatewayV2::Api", Status: "creating", Kind: recovery.OrphanUnfinished, Why: "creating since then", Since: noon.Add(-time.Hour),
		Record: &record.Record{DeletionPolicy: "Retain", Intent: &record.Intent{Nonce: "c0ffee", Attempts: []record.Attempt{
			{N: 1, Execution: "e-1", SentAt: noon.Add(-time.Hour), Outcome: record.Refused, Code: "Throttling"}, {N: 2, Execution: "e-2", SentAt: noon.Add(-time.Minute), Outcome: record.Going}}}}}}
	has := func(parts ...string) {
		t.Helper()
		got := pg.Orphan(&o)
		list := pg.Orphans([]Orphan{o}, 0, nil)
		if !strings.HasPrefix(got, list) {
			t.Errorf("the page does not begin as the list:\n%s\n%s", got, list)
		}
		for _, p := range parts { // whatever the column of labels is wide
			if !strings.Contains(strings.Join(strings.Fields(got), " "), p) {
				t.Errorf("no %q in\n%s", p, got)
			}
		}
	}
	has("one-time tags c0ffee", "unique ID none", "policy DeletionPolicy Retain", "request 1 sent 1h ago by e-1: rejected (Throttling)", "request 2 sent 1m ago by e-2: no answer is recorded",
		"not yet: all of this is from the store alone")
	o.Seen = &recovery.Sighting{State: recovery.SightEarly, Summary: "nothing was found", Verdict: recovery.VerdictNotVisible, Until: noon.Add(time.Minute),
		Looks: []record.Look{{Call: "GetApis", At: noon.Add(-2 * time.Second), Result: "14 APIs"}, {Call: "ReadFile", Result: "absent"}}}
	has("not visible yet", "now nothing was found", "checked GetApis, 2s ago: 14 APIs", "checked ReadFile: absent", "appear until 2026-")
	o.Record, o.Tombstone, o.Seen = nil, &record.Tombstone{Nonces: []string{"aa", "bb"}}, nil
	has("one-time tags aa, bb")
}
