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

// A runner runs single tests. See build.
type runner interface {
	passes(ctx context.Context, t test, dropped []condition) (bool, error)
	trace(ctx context.Context, t test, conditions []condition) (decisive []condition, passed bool, _ error)
}

// A search finds the mutants that some test catches.
type search struct {
	runner runner
	mu     sync.Mutex // guards log and caught
	log    io.Writer
	caught map[condition]bool
}

func newSearch(r runner, log io.Writer) *search {
	return &search{runner: r, log: log, caught: map[condition]bool{}}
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
		group.Go(func() error { return s.try(ctx, t, mutants) })
	}
	return group.Wait()
}

// try runs a test with all the mutants at once. If the test fails, try looks for the causes among the conditions that
// are decisive in an ordinary run of the test, because dropping any other condition leaves the run unchanged.
func (s *search) try(ctx context.Context, t test, mutants []condition) error {
	mutants = s.survivors(mutants)
	if len(mutants) == 0 {
		return nil
	}
	passed, err := s.runner.passes(ctx, t, mutants)
	if err != nil || passed {
		return err
	}
	suspects, passed, err := s.runner.trace(ctx, t, mutants)
	if err != nil {
		return err
	}
	if !passed {
		s.ignore(t)
		return nil
	}
	return s.bisect(ctx, t, suspects)
}

// bisect runs a test with some mutants, and with each half of them if the test fails. A mutant is caught only if it
// fails the test alone.
func (s *search) bisect(ctx context.Context, t test, mutants []condition) error {
	mutants = s.survivors(mutants)
	if len(mutants) == 0 {
		return nil
	}
	passed, err := s.runner.passes(ctx, t, mutants)
	if err != nil || passed {
		return err
	}
	if len(mutants) == 1 {
		s.markCaught(mutants[0], t)
		return nil
	}
	half := len(mutants) / 2
	if err := s.bisect(ctx, t, mutants[:half]); err != nil {
		return err
	}
	return s.bisect(ctx, t, mutants[half:])
}

// ignore reports a test that always fails, and would therefore catch every mutant.
func (s *search) ignore(t test) {
	s.mu.Lock()
	defer s.mu.Unlock()
	fmt.Fprintf(s.log, "ignored   %s, which also fails without a mutant\n", t)
}

func (s *search) markCaught(mutant condition, by test) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if !s.caught[mutant] {
		s.caught[mutant] = true
		fmt.Fprintf(s.log, "caught    %s by %s\n", mutant.position, by)
	}
}
