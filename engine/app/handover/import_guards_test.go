package handover

import (
	"slices"
	"testing"

	"reclaim/engine/model/record"
)

// S80
func TestAStackPolicyFollowsTheRenamesOfATrial(t *testing.T) {
	from := func(id string, gen int) record.Departure {
		return record.Departure{From: record.Address{Stack: "shop", ID: id}, Gen: gen}
	}
	for why, c := range map[string]struct {
		moves []record.Departure // of the record Purchases
		want  string             // what the policy's guard of Orders names then
	}{
		"nothing was renamed":              {nil, "Orders"},
		"the trial has renamed it":         {[]record.Departure{from("Orders", 1)}, "Purchases"},
		"it has renamed it twice":          {[]record.Departure{from("Orders", 1), from("Sales", 1)}, "Purchases"},
		"another had the ID for a while":   {[]record.Departure{from("Sales", 1), from("Orders", 1)}, "Orders"},
		"the rename was before the import": {[]record.Departure{from("Orders", 1).BeforeImport()}, "Orders"},
	} {
		records := []record.Record{{Stack: record.StackID{Name: "shop"}, ID: "Purchases", MovedFrom: c.moves}}
		alarm := record.Guard{Key: record.GuardAlarms, Value: "Orders"} // It names no resource.
		got := underPresentIDs(record.Guards{alarm, {Key: record.NeverDelete, Value: "Orders"}}, records)
		if want := (record.Guards{alarm, {Key: record.NeverDelete, Value: c.want}}); !slices.Equal(got, want) {
			t.Errorf("%s: got %v, want %v", why, got, want)
		}
	}
}
