package decide

import (
	"slices"
	"testing"

	"reclaim/engine/diff"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
)

func TestWriteToObjectOfAnotherRequestCallsForWork(t *testing.T) {
	s := recorded(named, status(record.Acknowledged))
	fields := []diff.Field{{Path: "Image", Verdict: diff.Differs}}
	for nonce, want := range map[string]bool{s.Look.Obs.Owner[resource.TagNonce]: false, "another": true} {
		s.Record.Intent = &record.Intent{Nonce: nonce}
		if got := slices.Contains(s.changeToFollow(s.Look.Obs, fields).Write, "Image"); got != want {
			t.Errorf("with the request %q, the write counts as an update: %v, want %v", nonce, got, want)
		}
	}
}
