package deploy

import (
	"testing"

	"reclaim/engine/model/record"
)

func TestATombstoneWithoutPoliciesRetainsOnlyWhatWasRetained(t *testing.T) {
	for why, want := range map[record.DropReason]string{record.WhyRetained: record.PolicyRetain, record.WhyNotChosen: ""} {
		if got, _ := policiesOf(&record.Tombstone{Why: why}); got != want {
			t.Errorf("%s: policy %q, want %q", why, got, want)
		}
	}
}
