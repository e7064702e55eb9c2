package store_test

import (
	"bytes"
	"strings"
	"testing"

	"reclaim/engine/model/record"
	"reclaim/store"
)

// decodePlan lets the store decode a plan into a copy of its bytes. Each decoding makes another copy.
func decodePlan(t *testing.T, s *store.Store, stored string) (decoded []byte) {
	t.Helper()
	must(t, s.Read(ctx, func(v record.View) error {
		result, err := v.DecodePlan([]byte(stored), func(stored []byte) (any, error) { return bytes.Clone(stored), nil })
		decoded = result.([]byte)
		return err
	}))
	return decoded
}

func TestReadersShareADecodedPlanUntilTheCacheIsFull(t *testing.T) {
	t.Parallel()
	s, _ := storeInSecondRun(t)
	first := decodePlan(t, s, "one")
	if other := decodePlan(t, s, "two"); string(other) != "two" {
		t.Errorf("another plan was decoded as %q", other)
	}
	if again := decodePlan(t, s, "one"); &again[0] != &first[0] {
		t.Error("the same plan was decoded twice")
	}
	decodePlan(t, s, strings.Repeat("x", 8<<20))
	if later := decodePlan(t, s, "one"); &later[0] == &first[0] {
		t.Error("a full cache has kept a plan")
	}
}
