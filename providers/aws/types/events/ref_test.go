package events_test

import (
	"testing"

	"reclaim/engine/model/value"
	"reclaim/providers/aws/native"
	"reclaim/providers/aws/types/events"
)

func TestRefNamesACustomBus(t *testing.T) {
	for bus, want := range map[string]string{"default": "nightly", "orders": "orders|nightly"} {
		got, known := native.Types[events.RuleType].Schema().RefOf(value.Map{"EventBusName": value.Of(bus), "Name": value.Of("nightly")}, nil)
		if !known || got.Reveal() != want {
			t.Errorf("on bus %s: got %s, want %s", bus, got, want)
		}
	}
}
