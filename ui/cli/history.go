package cli

import (
	"context"
	"fmt"
	"slices"

	"reclaim/engine/model/record"
)

var historyCommand = spec{
	use:     "history [STACK] [RUN]",
	aliases: []string{"events"},
	short:   "List a stack's runs, or the steps of one run",
	long: `Lists who ran what and how it ended, newest first. With RUN it lists that run's
steps and decisions. It reads only the store.` + inferredHelp,
	flags: "all",
	run:   (*session).history,
}

// runJSON has a null exit code until the run has ended.
type runJSON struct {
	record.Execution
	Exit *int `json:"exit"`
}

type historyEntryJSON struct {
	*runJSON
	HasLock bool `json:"held"`
}

type journalJSON struct {
	Run       historyEntryJSON  `json:"execution"`
	Steps     []record.Step     `json:"steps"`
	Decisions []record.Decision `json:"decisions"`
}

func runToJSON(e *record.Execution) *runJSON {
	switch {
	case e == nil:
		return nil
	case e.Ended.IsZero():
		return &runJSON{Execution: *e}
	default:
		return &runJSON{*e, &e.Exit}
	}
}

func (s *session) history(ctx context.Context) error {
	if id, err := s.app.FindRun(ctx, s.arg(0)); err == nil && len(s.args) == 1 {
		s.args = []string{id.String(), s.arg(0)}
	}
	return onInferredStack((*session).stackHistory)(s, ctx)
}

func (s *session) stackHistory(ctx context.Context, id record.StackID) error {
	h, err := s.app.History(ctx, id)
	if err != nil {
		return err
	}
	run, entries := s.arg(1), []historyEntryJSON{}
	for _, e := range h.Runs {
		entries = append(entries, historyEntryJSON{runToJSON(&e), h.Lock != nil && h.Lock.Execution == e.ID})
	}
	if run == "" {
		s.rep.result, s.rep.text = entries, s.page().History(id, h.Runs, h.Lock)
		return nil
	}
	i := slices.IndexFunc(h.Runs, func(e record.Execution) bool { return e.ID == run })
	if i < 0 {
		return fmt.Errorf("no run %s in %s. Next: %s", run, id, s.app.Line("history", h.Name))
	}
	j, err := s.app.Journal(ctx, id, run)
	if err != nil {
		return err
	}
	s.rep.result = journalJSON{entries[i], orEmpty(j.Steps), orEmpty(j.Decisions)}
	s.rep.text = s.page().Execution(&h.Runs[i], h.Lock, j.Steps, j.Decisions)
	return nil
}
