package cloudcontrol

import (
	"testing"

	"reclaim/providers/aws/registry"
)

func TestThirteenUpdatableTypesTakeNoPatch(t *testing.T) {
	var found []string
	for _, name := range registry.Names() {
		facts, _ := registry.Lookup(name)
		if missedByPatches(facts) != "" {
			found = append(found, name)
		}
	}
	if len(found) != 13 { // The manual has the number.
		t.Errorf("these take no patch: %v", found)
	}
}
