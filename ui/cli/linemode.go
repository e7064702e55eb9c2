package cli

import (
	"context"
	"errors"
	"fmt"
	"strconv"

	"reclaim/ui/app"
)

// Line mode is the UI for screen readers. Each screen prints some text and a numbered menu. Nothing is redrawn.

type (
	action = func(context.Context) error
	// A menu writes its text into the reply and returns its entries.
	menu = func(context.Context) ([]entry, error)
)

type entry struct {
	label string
	run   action
}

var errQuit = errors.New("quit")

// lineMode starts with the plan of r, if there is one. Without a terminal it prints the status.
func (s *session) lineMode(ctx context.Context, r *app.PlanRequest) (err error) {
	if !s.interactive() {
		return s.status(ctx)
	}
	if r != nil {
		err = s.openTemplate(*r)(ctx)
	}
	if err == nil {
		err = s.runMenu(ctx, "q quits", s.stacksMenu)
	}
	if errors.Is(err, errQuit) {
		return nil
	}
	return err
}

func (s *session) submenu(m menu) action {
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
		if err := run(ctx); errors.Is(err, errQuit) || ctx.Err() != nil {
			return err
		} else if err != nil {
			s.fail(err)
		}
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
func (s *session) choose(ctx context.Context, keys string, entries []entry) (action, error) {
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
		case s.prompter.eof, line == "q":
			return nil, errQuit
		case n >= 1 && n <= len(entries):
			return entries[n-1].run, nil
		}
		fmt.Fprintln(s.Stderr, "Type one of the numbers and press enter.")
	}
}
