package cli

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"reclaim/engine/record"
)

func (s *session) stateCommand() *cobra.Command {
	c := &cobra.Command{
		Use:   "state",
		Short: "Look at the records of a stack; check, copy and move the store",
		Args:  onlyCommands,
		RunE:  groups,
	}
	var stack string
	list := &cobra.Command{
		Use:               "list [STACK]",
		Short:             "List records, all generations",
		Args:              s.takes,
		RunE:              s.run(s.stateList),
		ValidArgsFunction: s.args(stackWords),
	}
	show := &cobra.Command{
		Use:               "show [STACK] ID",
		Short:             "Show every generation of one record, whatever its status",
		Args:              s.takes,
		ValidArgsFunction: s.words(recordWords, stackWords),
		RunE: s.run(func(ctx context.Context, args []string) error {
			if len(args) == 2 {
				stack = args[0]
			}
			return s.stateShow(ctx, stack, args[len(args)-1])
		}),
	}
	show.Flags().StringVar(&stack, "stack", "", "stack that has the record")
	c.AddCommand(list, show, s.checkCommand(), s.backupCommand(), s.exportCommand(), s.importCommand(), s.forgetCommand())
	return c
}

// recordsJSON is the result of `state list` and `state show`.
type recordsJSON struct {
	Records  []record.Record    `json:"records"`
	Unusable []record.BadRecord `json:"unusable"`
}

func (s *session) stateList(ctx context.Context, args []string) error {
	st, err := s.openStore(false, false)
	if err != nil {
		return err
	}
	defer st.Close()
	return st.Read(ctx, func(v record.View) error {
		ids, err := s.stacksAbout(v, slices.Concat(args, []string{""})[0])
		if err != nil {
			return err
		}
		all := recordsJSON{Records: []record.Record{}, Unusable: []record.BadRecord{}}
		s.rep.text = ""
		for _, id := range ids {
			list, unusable, err := v.Records(id)
			if err != nil {
				return err
			}
			all.Records, all.Unusable = append(all.Records, list...), append(all.Unusable, unusable...)
			s.rep.text += id.String() + "\n" + s.page().Records(list, unusable)
		}
		if len(ids) == 0 {
			s.rep.text = "No stacks yet. Next: " + s.line("plan", "FILE") + "\n"
		}
		s.rep.result = all
		return nil
	})
}

// stacksNamed is the stack that is typed, or, where none is, all of them.
func (s *session) stacksNamed(v record.View, typed string) ([]record.StackID, error) {
	if typed == "" {
		return v.Stacks()
	}
	id, err := findStack(v, typed, s.where)
	return []record.StackID{id}, err
}

// stacksAbout is stacksNamed, and the reply is about the one that is typed.
func (s *session) stacksAbout(v record.View, typed string) ([]record.StackID, error) {
	ids, err := s.stacksNamed(v, typed)
	if err == nil && typed != "" {
		s.rep.stack = ids[0].String()
	}
	return ids, err
}

func (s *session) stateShow(ctx context.Context, stack, id string) error {
	st, err := s.openStore(false, false)
	if err != nil {
		return err
	}
	defer st.Close()
	return st.Read(ctx, func(v record.View) error {
		ids, err := s.stacksAbout(v, stack)
		if err != nil {
			return err
		}
		found := map[record.StackID][]record.Record{}
		var in []string
		var bad []record.BadRecord
		for _, sid := range ids {
			list, unusable, err := v.Records(sid)
			if err != nil {
				return err
			}
			bad = append(bad, unusable...)
			for i := range list {
				if list[i].ID == id {
					found[sid] = append(found[sid], list[i])
				}
			}
			if len(found[sid]) > 0 {
				in = append(in, sid.String())
			}
		}
		if len(in) == 0 && stack == "" {
			if sid, err := findStack(v, id, s.where); err == nil {
				return fmt.Errorf("%s is a stack: name one of its records. Next: %s", id, s.line("state", "list", stackArg(v, sid)))
			}
		}
		return s.showRecords(found, in, bad, id)
	})
}

func (s *session) showRecords(found map[record.StackID][]record.Record, in []string, bad []record.BadRecord, id string) error {
	switch {
	case len(in) == 0 && len(bad) > 0:
		return fmt.Errorf("no usable record %s; %d cannot be used, %s among them: %s. Next: %s", id, len(bad), bad[0].Key, bad[0].Reason,
			s.line("state", "list"))
	case len(in) == 0:
		return fmt.Errorf("no record %s. Next: %s", id, s.line("state", "list"))
	case len(in) > 1:
		return fmt.Errorf("record %s is in several stacks; name one with --stack: %s", id, strings.Join(in, ", "))
	}
	s.rep.text = ""
	for sid, list := range found {
		s.rep.stack = sid.String()
		s.rep.result = recordsJSON{Records: list, Unusable: emptyNotNull(bad)}
		for i := range list {
			s.rep.text += s.page().Record(&list[i])
		}
	}
	return nil
}
