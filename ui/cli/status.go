package cli

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"strings"

	"github.com/spf13/cobra"

	"reclaim/engine/record"
	"reclaim/ui/text"
	"reclaim/ui/text/clean"
)

type stackJSON struct {
	Stack       string                `json:"stack"`
	Lock        *lockJSON             `json:"hold"`
	Last        *runJSON              `json:"last"`
	Counts      map[record.Status]int `json:"counts"`
	Uncertain   []string              `json:"uncertain"`
	Refused     []string              `json:"refused"` // AWS refused to create these
	Notes       int                   `json:"tombstones"`
	Unconfirmed int                   `json:"unconfirmed,omitempty"` // deletes
	Unreadable  []record.BadRecord    `json:"unusable"`
	Template    string                `json:"template,omitempty"`
	Progress    *text.Progress        `json:"progress"` // of the run that has the lock
	Next        []string              `json:"next"`
	Records     []record.Record       `json:"records,omitempty"` // only with STACK
}

func stackToJSON(s *text.Stack, records []record.Record) stackJSON {
	return stackJSON{Stack: s.ID.String(), Lock: lockToJSON(s.Hold), Last: runToJSON(s.Last), Counts: s.Counts,
		Uncertain: orEmpty(s.Uncertain), Refused: orEmpty(s.Refused), Notes: s.Tombs, Unconfirmed: s.Unconfirmed, Unreadable: orEmpty(s.Bad),
		Template: s.Template, Progress: s.Progress, Next: orEmpty(s.Next), Records: records}
}

func (s *session) statusCommand() *cobra.Command {
	var follow bool
	c := &cobra.Command{
		Use:   "status [STACK]",
		Short: "Show each stack's lock, last run and next step",
		Long: `Reads only the store. It exits 0 even if a stack needs attention; use "reclaim
recover STACK" for an exit code. With --json the result is always a list.`,
		Args:              s.checkArgs,
		ValidArgsFunction: s.completeArgs(s.stackNames),
		RunE: s.reads(func(ctx context.Context, args []string) error {
			switch {
			case follow:
				return s.follow(ctx, arg(args, 0))
			case len(args) == 1:
				return s.stackStatus(ctx, args[0])
			default:
				return s.status(ctx)
			}
		}),
	}
	c.Flags().BoolVar(&follow, "follow", false, "print the events of the current run until it ends")
	return c
}

func (s *session) status(ctx context.Context) error {
	stacks, err := s.app.Stacks(ctx)
	if err != nil {
		return err
	}
	list := []stackJSON{}
	for i := range stacks {
		list = append(list, stackToJSON(&stacks[i], nil))
	}
	heading, err := s.storeHeading()
	s.rep.result, s.rep.text = list, heading+"\n"+s.page().Status(stacks)
	return err
}

func (s *session) stackStatus(ctx context.Context, stack string) error {
	id, err := s.stack(ctx, stack)
	if err != nil {
		return err
	}
	status, statusErr := s.app.Status(ctx, id)
	state, stateErr := s.app.State(ctx, id)
	if err := cmp.Or(statusErr, stateErr); err != nil {
		return err
	}
	s.rep.result = []stackJSON{stackToJSON(&status, state.Records)}
	s.rep.text = s.page().Status([]text.Stack{status}) + "\n" +
		s.page().RecordsOfNote(state.Records, state.Unreadable, s.app.Line("state", "list", s.app.ShortName(ctx, id)))
	return nil
}

func (s *session) follow(ctx context.Context, stack string) error {
	switch {
	case stack == "":
		return errors.New("--follow needs a STACK")
	case s.json:
		return errors.New("--follow has no JSON form. Use deploy --events FILE, or poll status --json")
	}
	id, err := s.stack(ctx, stack)
	if err != nil {
		return err
	}
	lock, err := s.app.Lock(ctx, id)
	if err != nil {
		return err
	}
	if lock == nil {
		s.rep.text = id.String() + " is not locked: nothing is running.\n"
		return nil
	}
	live := text.NewLive(s.Stdout, s.page())
	defer live.Close()
	o, err := s.app.Watch(ctx, lock.Hold, live)
	if died, ok := errors.AsType[*text.DiedError](err); ok {
		s.rep.text = fmt.Sprintf("%s. Next: %s\n", died, strings.Join(o.Next, "; "))
		return nil
	}
	if err == nil {
		s.rep.text = clean.Clean(fmt.Sprintf("%s: %s (exit %d)", o.Execution, o.Summary, o.Exit)) + "\n"
	}
	return err
}
