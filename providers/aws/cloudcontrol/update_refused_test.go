package cloudcontrol

import (
	"testing"

	"reclaim/providers/aws/registry"
)

func TestTwelveUpdatableTypesTakeNoPatch(t *testing.T) {
	var found []string
	for _, name := range registry.Names() {
		facts, _ := registry.Lookup(name)
		if _, updates := facts.Handlers["update"]; updates && missedByPatches(facts) != "" {
			found = append(found, name)
		}
	}
	if len(found) != 12 { // The manual has the number.
		t.Errorf("these take no patch: %v", found)
	}
}
