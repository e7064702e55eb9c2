package main

import (
	"context"
	"fmt"
	"io"
	"runtime"
	"sync"

	"golang.org/x/sync/errgroup"

	"reclaim/engine/support/lists"
)

// A runner reports whether a test passes without the dropped conditions.
type runner func(ctx context.Context, t test, dropped []condition) (bool, error)

// A search finds the mutants that some test catches.
type search struct {
	passes runner
	mu     sync.Mutex // guards log and caught
	log    io.Writer
	caught map[condition]bool
}

func newSearch(passes runner, log io.Writer) *search {
	return &search{passes: passes, log: log, caught: map[condition]bool{}}
}

// survivors returns those of the mutants that no test has caught so far.
func (s *search) survivors(mutants []condition) []condition {
	s.mu.Lock()
	defer s.mu.Unlock()
	return lists.Filter(mutants, func(c condition) bool { return !s.caught[c] })
}

// run tries each test on the surviving mutants.
func (s *search) run(ctx context.Context, tests []test, mutants []condition) error {
	parallel := runtime.GOMAXPROCS(0)
	if len(tests) > 0 && tests[0].folder == scriptsFolder {
		parallel *= 12 // Scripts mostly wait.
	}
	group, ctx := errgroup.WithContext(ctx)
	group.SetLimit(parallel)
	for _, t := range tests {
		isReliable := sync.OnceValues(func() (bool, error) { return s.passesUnchanged(ctx, t) })
		group.Go(func() error { return s.bisect(ctx, t, mutants, isReliable) })
	}
	return group.Wait()
}

// bisect runs a test with all the mutants at once, and with each half of them if the test fails. A mutant is caught
// only if it fails the test alone.
func (s *search) bisect(ctx context.Context, t test, mutants []condition, isReliable func() (bool, error)) error {
	mutants = s.survivors(mutants)
	if len(mutants) == 0 {
		return nil
	}
	passed, err := s.passes(ctx, t, mutants)
	if err != nil || passed {
		return err
	}
	reliable, err := isReliable()
	if err != nil || !reliable {
		return err
	}
	if len(mutants) == 1 {
		s.markCaught(mutants[0], t)
		return nil
	}
	half := len(mutants) / 2
	if err := s.bisect(ctx, t, mutants[:half], isReliable); err != nil {
		return err
	}
	return s.bisect(ctx, t, mutants[half:], isReliable)
}

// passesUnchanged runs a test without a mutant. A test that always fails would otherwise catch every mutant.
func (s *search) passesUnchanged(ctx context.Context, t test) (bool, error) {
	passed, err := s.passes(ctx, t, nil)
	if err == nil && !passed {
		s.mu.Lock()
		defer s.mu.Unlock()
		fmt.Fprintf(s.log, "ignored   %s, which also fails without a mutant\n", t)
	}
	return passed, err
}

func (s *search) markCaught(mutant condition, by test) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if !s.caught[mutant] {
		s.caught[mutant] = true
		fmt.Fprintf(s.log, "caught    %s by %s\n", mutant.position, by)
	}
}
