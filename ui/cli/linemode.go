package cli

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strconv"

	"reclaim/engine/support/command"
)

// Line mode is the UI for screen readers. Each screen prints what a command prints, and a numbered menu. Nothing is redrawn.
type (
	step = func(context.Context) error
	// A menu writes its text into the reply and returns its entries.
	menu  = func(context.Context) ([]entry, error)
	entry struct {
		label string
		run   step
	}
)

var (
	errBack = errors.New("back") // ends one menu
	errQuit = errors.New("quit") // ends all menus
)

// lineMode starts with the plans of first, which may be nil. Without a terminal it prints the status.
func (s *session) lineMode(ctx context.Context, first *command.Invocation) (err error) {
	if !s.interactive() {
		return s.status(ctx)
	}
	s.opt = options{}
	if first != nil {
		err = s.openNamed(*first)(ctx)
	}
	if err == nil {
		err = s.runMenu(ctx, "q quits", s.stacksMenu)
	}
	if errors.Is(err, errQuit) {
		return nil
	}
	return err
}

// call runs a command as if the user had typed it.
func (s *session) call(sp spec, o options, args ...string) step {
	return func(ctx context.Context) error {
		s.opt = o
		s.args = args
		defer func() { s.opt = options{} }() // an approval must not outlive its command
		return sp.run(s, ctx)
	}
}

// entry offers a command without flags.
func (s *session) entry(label string, sp spec, args ...string) entry {
	return entry{label, s.call(sp, options{}, args...)}
}

// listing is a menu with the text of a command, and entries made from its result.
func listing[T any](s *session, run step, entries func(T) []entry) step {
	return s.submenu(func(ctx context.Context) ([]entry, error) {
		err := run(ctx)
		result, _ := s.rep.result.(T)
		return entries(result), err
	})
}

// backAfter leaves the menu once a step has removed its subject, which is unless it has a problem to show.
func (s *session) backAfter(run step) step {
	return func(ctx context.Context) error {
		err := run(ctx)
		if err != nil || slices.ContainsFunc(s.rep.problems, func(p Problem) bool { return !p.shown }) {
			return err
		}
		return errBack
	}
}

func (s *session) submenu(m menu) step {
	return func(ctx context.Context) error { return s.runMenu(ctx, "b goes back, q quits", m) }
}

// runMenu repeats a menu until the user goes back. If an entry fails, it prints the error and continues.
func (s *session) runMenu(ctx context.Context, keys string, m menu) error {
	for {
		entries, err := m(ctx)
		if err != nil {
			return err
		}
		run, err := s.choose(ctx, keys, entries)
		if err != nil || run == nil {
			return err
		}
		s.app.ReloadProject()
		err = run(ctx)
		if errors.Is(err, errQuit) || ctx.Err() != nil {
			return err
		}
		if errors.Is(err, errBack) {
			return nil
		}
		s.fail(err)
		if err := s.endScreen(); err != nil {
			return err
		}
		if code := s.interrupt.Code(); code != 0 { // whoever stops a run wants to quit
			s.rep.codes = []int{code}
			return errQuit
		}
	}
}

// endScreen prints the reply and clears it, so that it does not affect the exit code.
func (s *session) endScreen() error {
	err := s.print()
	s.rep = reply{}
	return err
}

// choose returns nil for "back".
func (s *session) choose(ctx context.Context, keys string, entries []entry) (step, error) {
	for {
		for i, e := range entries {
			s.printf("%d. %s", i+1, e.label)
		}
		if err := s.endScreen(); err != nil {
			return nil, err
		}
		line, err := s.ask(ctx, "Number ("+keys+"): ")
		switch n, _ := strconv.Atoi(line); {
		case err != nil, line == "b":
			return nil, err
		case s.inputEnded, line == "q":
			return nil, errQuit
		case n >= 1 && n <= len(entries):
			return entries[n-1].run, nil
		}
		fmt.Fprintln(s.Stderr, "Type one of the numbers and press enter.")
	}
}
