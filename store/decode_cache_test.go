package store_test

import (
	"testing"

	"reclaim/engine/model/record"
)

func TestEachReadOfARunIsCurrentAndItsOwn(t *testing.T) {
	t.Parallel()
	s := newStore(t)
	h, err := s.Acquire(ctx, record.Lock{Stack: stack, Execution: "x1", Basis: record.Basis{Tags: map[string]string{"team": "shop"}}})
	must(t, err)
	read := func() (run record.Execution) {
		must(t, s.Read(ctx, func(v record.View) error {
			runs, err := v.Executions(stack)
			if err == nil {
				run = runs[0]
			}
			return err
		}))
		return run
	}
	read().Basis.Tags["team"] = "changed by a reader"
	if got := read().Basis.Tags["team"]; got != "shop" {
		t.Errorf("the next reader got %q", got)
	}
	ended := h.Begun()
	ended.Result = "done"
	must(t, s.Release(ctx, h.Fence(), ended))
	if got := read().Result; got != "done" {
		t.Errorf("after the run's end, its result is %q", got)
	}
}
