package store_test

import (
	"bytes"
	"testing"

	"reclaim/engine/model/record"
)

// Each save frees the pages of the one before, and a reader's copy leaves those out.
func TestAReaderGetsALargePlanFromBetweenFreePages(t *testing.T) {
	t.Parallel()
	s := newStore(t)
	for i, size := range []int{900_000, 300_000, 500_000, 100, 700_000} {
		saved := bytes.Repeat([]byte{byte(i + 1)}, size)
		must(t, s.SavePlan(ctx, stack, "p", saved))
		must(t, s.Read(ctx, func(v record.View) error {
			got, _, err := v.Plan("p")
			if !bytes.Equal(got, saved) {
				t.Errorf("the plan of %d bytes has changed", size)
			}
			return err
		}))
	}
}
