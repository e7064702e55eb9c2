package store

import (
	"cmp"
	"context"
	"sync"
	"time"

	"golang.org/x/sync/errgroup"

	"reclaim/engine/model/record"
)

// coalescer runs one refresh at a time. Callers who waited share the first one that began after they asked.
type coalescer struct {
	once  sync.Once
	turn  chan struct{}
	began time.Time // when the last successful refresh began
}

func (c *coalescer) do(ctx context.Context, refresh func() error) error {
	asked := time.Now()
	c.once.Do(func() { c.turn = make(chan struct{}, 1) })
	select {
	case c.turn <- struct{}{}:
		defer func() { <-c.turn }()
	case <-ctx.Done():
		return ctx.Err()
	}
	if c.began.After(asked) {
		return nil
	}
	began := time.Now()
	err := refresh()
	if err == nil {
		c.began = began
	}
	return err
}

// concurrently runs all steps at once and returns the error of the earliest in the list.
func concurrently(steps ...func() error) error {
	errs := make([]error, len(steps))
	var wg sync.WaitGroup
	for i, step := range steps {
		wg.Go(func() { errs[i] = step() })
	}
	wg.Wait()
	return cmp.Or(errs...)
}

// forStacks runs f for several stacks at a time, and returns the first error.
func forStacks(stacks []record.StackID, f func(record.StackID) error) error {
	var g errgroup.Group
	g.SetLimit(parallelStacks)
	for _, id := range stacks {
		g.Go(func() error { return f(id) })
	}
	return g.Wait()
}
