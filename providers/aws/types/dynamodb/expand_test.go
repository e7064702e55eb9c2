package dynamodb

import (
	"testing"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
)

func TestNoCapacityIsSaidInTwoWays(t *testing.T) {
	zero := map[string]any{"ReadCapacityUnits": 0, "WriteCapacityUnits": "0"}
	m := value.Map{"BillingMode": value.Of(onDemand), capacity: value.Of(zero),
		"GlobalSecondaryIndexes": value.Of([]any{map[string]any{"IndexName": "a", capacity: zero}})}
	got, err := newTable(nil, nil).(resource.Expander).Expand(t.Context(), m)
	want := value.Map{"BillingMode": value.Of(onDemand), "GlobalSecondaryIndexes": value.Of([]any{map[string]any{"IndexName": "a"}})}
	if err != nil || !value.Equal(value.OfMap(want), value.OfMap(got)) {
		t.Errorf("got %v, %v", got, err)
	}
	if problems := check(value.Map{capacity: value.Of(zero)}); len(problems) == 0 {
		t.Error("a provisioned table may have no capacity")
	}
}
