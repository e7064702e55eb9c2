package cli

import (
	"context"
	"fmt"
	"slices"

	"github.com/spf13/cobra"

	"reclaim/engine/record"
	"reclaim/ui/text"
)

func (s *session) historyCommand() *cobra.Command {
	var all bool
	c := &cobra.Command{
		Use:   "history STACK [EXECUTION]",
		Short: "List the executions of a stack, or the steps and decisions of one",
		Long: `Reads the store alone: no network, no credentials. Executions are listed newest first: who ran what, when, and how it ended.
With EXECUTION it lists the steps of its journal in order, and the decisions that it carried out, with who made them.`,
		Args: s.takes,
		ValidArgsFunction: s.args(stackWords, ofStack(func(v record.View, id record.StackID) ([]string, error) {
			list, err := executionsOf(v, id)
			var out []string
			for _, e := range list {
				out = append(out, word(e.ID, e.Verb)...)
			}
			return out, err
		})),
		RunE: s.run(func(ctx context.Context, args []string) error { return s.history(ctx, args, all) }),
	}
	c.Flags().BoolVar(&all, "all", false, "list what is folded")
	return c
}

// executionJSON is one execution of `history --json`.
type executionJSON struct {
	ranJSON
	Held bool `json:"held"` // it still holds the stack
}

// ranJSON is an execution, whose exit code is null until it has ended.
type ranJSON struct {
	record.Execution
	Exit *int `json:"exit"`
}

func ranOf(e *record.Execution) ranJSON {
	j := ranJSON{Execution: *e}
	if !e.Ended.IsZero() {
		j.Exit = &e.Exit
	}
	return j
}

// executionHistoryJSON is the result of `history STACK EXECUTION`.
type executionHistoryJSON struct {
	Execution executionJSON     `json:"execution"`
	Steps     []record.Step     `json:"steps"`
	Decisions []record.Decision `json:"decisions"`
}

// executionsOf are a stack's executions, newest first.
func executionsOf(v record.View, id record.StackID) ([]record.Execution, error) {
	list, err := v.Executions(id)
	slices.Reverse(list)
	return list, err
}

func (s *session) history(ctx context.Context, args []string, all bool) error {
	st, err := s.openStore(false, false)
	if err != nil {
		return err
	}
	defer st.Close()
	return st.Read(ctx, func(v record.View) error {
		id, err := findStack(v, args[0], s.where)
		if err != nil {
			return err
		}
		list, err := executionsOf(v, id)
		if err != nil {
			return err
		}
		var hold *text.Hold
		if h, held, err := v.Hold(id); err != nil {
			return err
		} else if held {
			hold = s.holdOf(h)
		}
		s.rep.stack = id.String()
		pg := s.page()
		pg.All = all
		if len(args) == 1 {
			s.executions(pg, id, list, hold)
			return nil
		}
		return s.execution(v, pg, id, list, hold, args[1])
	})
}

func (s *session) executions(pg text.Page, id record.StackID, list []record.Execution, hold *text.Hold) {
	out := []executionJSON{}
	for _, e := range list {
		out = append(out, executionJSON{ranOf(&e), hold != nil && hold.Execution == e.ID})
	}
	s.rep.result, s.rep.text = out, pg.History(id, list, hold)
}

func (s *session) execution(v record.View, pg text.Page, id record.StackID, list []record.Execution, hold *text.Hold, name string) error {
	i := slices.IndexFunc(list, func(e record.Execution) bool { return e.ID == name })
	if i < 0 {
		return fmt.Errorf("no execution %s of %s. Next: %s", name, id, s.line("history", stackArg(v, id)))
	}
	steps, decisions, err := journalOf(v, id, name)
	if err != nil {
		return err
	}
	s.rep.result = executionHistoryJSON{Execution: executionJSON{ranOf(&list[i]), hold != nil && hold.Execution == name},
		Steps: emptyNotNull(steps), Decisions: emptyNotNull(decisions)}
	s.rep.text = pg.Execution(&list[i], hold, steps, decisions)
	return nil
}

// stepsAtOnce is how many steps of a journal are in memory at once while those of one execution are looked for.
const stepsAtOnce = 10_000

// journalOf are the steps of one execution, in order, and the decisions that it carried out.
func journalOf(v record.View, id record.StackID, execution string) (steps []record.Step, decisions []record.Decision, err error) {
	for from := uint64(0); ; {
		some, err := v.Steps(id, from, stepsAtOnce)
		if err != nil {
			return nil, nil, err
		}
		for i := range some {
			if some[i].Execution == execution {
				steps = append(steps, some[i])
			}
		}
		if len(some) < stepsAtOnce {
			break
		}
		from = some[len(some)-1].Seq + 1
	}
	decisions, err = v.Decisions(id)
	return steps, slices.DeleteFunc(decisions, func(d record.Decision) bool { return d.Execution != execution }), err
}
