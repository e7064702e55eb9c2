package cli

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"reclaim/engine/record"
	"reclaim/ui/text/clean"
)

type recordsJSON struct {
	Records    []record.Record    `json:"records"`
	Unreadable []record.BadRecord `json:"unusable"`
}

func (s *session) stateCommand() *cobra.Command {
	c := &cobra.Command{Use: "state", Short: "Inspect, check, back up and move the store", Args: unknownCommand, RunE: needsSubcommand}
	list := &cobra.Command{
		Use:               "list [STACK]",
		Short:             "List the recorded resources",
		Args:              s.checkArgs,
		ValidArgsFunction: s.completeArgs(s.stackNames),
		RunE:              s.reads(func(ctx context.Context, args []string) error { return s.stateList(ctx, arg(args, 0)) }),
	}
	var stack string
	show := &cobra.Command{
		Use:               "show [STACK] ID",
		Short:             "Show everything recorded about one resource",
		Args:              s.checkArgs,
		ValidArgsFunction: s.completeArgs(both(s.resourceIDs, s.stackNames), s.resourceIDs),
		RunE: s.reads(func(ctx context.Context, args []string) error {
			if len(args) == 2 {
				stack = args[0]
			}
			return s.stateShow(ctx, stack, args[len(args)-1])
		}),
	}
	show.Flags().StringVar(&stack, "stack", "", "the resource's `STACK`")
	c.AddCommand(list, show, s.stateCheckCommand(), s.stateBackupCommand(), s.stateExportCommand(),
		s.stateImportCommand(), s.stateRebuildCommand(),
		s.stateEvidenceCommand(), s.stateForgetCommand())
	return c
}

func (s *session) stateList(ctx context.Context, stack string) error {
	ids, err := s.stackOrAll(ctx, stack)
	if err != nil {
		return err
	}
	all := recordsJSON{[]record.Record{}, []record.BadRecord{}}
	for _, id := range ids {
		state, err := s.app.Records(ctx, id)
		if err != nil {
			return err
		}
		all.Records, all.Unreadable = append(all.Records, state.Records...), append(all.Unreadable, state.Unreadable...)
		s.rep.text += clean.Clean(id.String()) + "\n" + s.page().Records(state.Records, state.Unreadable)
	}
	if len(ids) == 0 {
		s.rep.text = "No stacks yet. Next: " + s.app.Line("plan", "FILE") + "\n"
	}
	s.rep.result = all
	return nil
}

func (s *session) stateShow(ctx context.Context, stack, name string) error {
	ids, err := s.stackOrAll(ctx, stack)
	if err != nil {
		return err
	}
	found := recordsJSON{Unreadable: []record.BadRecord{}}
	var stacks []string
	for _, id := range ids {
		state, err := s.app.Records(ctx, id)
		if err != nil {
			return err
		}
		found.Unreadable = append(found.Unreadable, state.Unreadable...)
		for _, r := range state.Records {
			if r.ID == name {
				found.Records, stacks = append(found.Records, r), append(stacks, id.String())
			}
		}
	}
	switch stacks = slices.Compact(stacks); {
	case len(stacks) == 0:
		return s.noRecord(ctx, name, found.Unreadable)
	case len(stacks) > 1:
		return fmt.Errorf("%s is in several stacks. Name one with --stack: %s", name, strings.Join(stacks, ", "))
	}
	s.rep.stack, s.rep.result = stacks[0], found
	for i := range found.Records {
		s.rep.text += s.page().Record(&found.Records[i])
	}
	return nil
}

func (s *session) noRecord(ctx context.Context, name string, bad []record.BadRecord) error {
	if _, err := s.app.FindStack(ctx, name); err == nil {
		return fmt.Errorf("%s is a stack: name one of its resources. Next: %s", name, s.app.Line("state", "list", name))
	}
	if len(bad) > 0 {
		return fmt.Errorf("no readable record %s; %d cannot be read, such as %s: %s. Next: %s",
			name, len(bad), bad[0].Key, bad[0].Reason, s.app.Line("state", "list"))
	}
	return fmt.Errorf("no record %s. Next: %s", name, s.app.Line("state", "list"))
}
