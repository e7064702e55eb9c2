package cli

import (
	"context"
	"errors"
	"fmt"
	"slices"

	"reclaim/engine/app/stackinfo"
	"reclaim/engine/diff"
	"reclaim/engine/model/record"
	"reclaim/engine/runevents"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
	"reclaim/ui/text/describe"
)

var historyCommand = spec{
	use:     "history [STACK] [RUN]",
	aliases: []string{"events"},
	short:   "List a stack's runs, or show one as a timeline",
	long: `Lists each run, newest first: who started it, how it ended and what it set out
to change. With RUN, it shows that run's failures, timings, changes, steps and
decisions. Without STACK, it lists the releases of all stacks if there are
several. It reads only the store.` + inferredHelp,
	flags: "all",
	run:   (*session).history,
}

// runJSON has a null exit code until the run has ended.
type runJSON struct {
	record.Run
	Exit *int `json:"exit"`
}

type historyEntryJSON struct {
	*runJSON
	HasLock bool `json:"held"`
}

type journalJSON struct {
	Run       historyEntryJSON  `json:"execution"`
	Timeline  timelineJSON      `json:"timeline"`
	Steps     []record.Step     `json:"steps"`
	Decisions []record.Decision `json:"decisions"`
}

func runToJSON(run *record.Run) *runJSON {
	switch {
	case run == nil:
		return nil
	case run.Ended.IsZero():
		return &runJSON{Run: *run}
	default:
		return &runJSON{*run, &run.Exit}
	}
}

// history also takes a run without its stack, since a run's ID is unique in the store.
func (s *session) history(ctx context.Context) error {
	if id, err := s.app.StackInfo.FindRun(ctx, s.arg(0)); err == nil && len(s.args) == 1 {
		s.args = []string{id.String(), s.arg(0)}
	}
	err := onInferredStacks((*session).historyOf)(s, ctx)
	message, _ := errors.AsType[words.Message](err)
	if message.Code != words.NameStack || len(s.args) > 0 || s.json {
		return err
	}
	stacks, err := s.app.StackIDs(ctx)
	if err != nil {
		return err
	}
	return s.releases(ctx, stacks)
}

func (s *session) historyOf(ctx context.Context, stacks []record.StackID) error {
	switch {
	case len(stacks) == 1:
		return s.stackHistory(ctx, stacks[0])
	case s.arg(1) != "":
		id, err := s.app.StackInfo.FindRun(ctx, s.arg(1))
		if err != nil || !slices.Contains(stacks, id) {
			return fmt.Errorf("no run %s in %s. Next: %s", s.arg(1), s.arg(0), s.app.Line("history", s.arg(0)))
		}
		s.rep.stack = id.String()
		return s.stackHistory(ctx, id)
	case s.json:
		return s.runsAsJSON(ctx, stacks)
	}
	return s.releases(ctx, stacks)
}

// runsAsJSON lists the runs of several stacks, the newest first.
func (s *session) runsAsJSON(ctx context.Context, stacks []record.StackID) error {
	entries := []historyEntryJSON{}
	for _, id := range stacks {
		h, err := s.app.StackInfo.History(ctx, id)
		if err != nil {
			return err
		}
		entries = append(entries, historyToJSON(h)...)
	}
	slices.SortStableFunc(entries, func(a, b historyEntryJSON) int { return b.Began.Compare(a.Began) })
	s.rep.result = entries
	return nil
}

func historyToJSON(h stackinfo.History) []historyEntryJSON {
	return orEmpty(lists.Map(h.Runs, func(run record.Run) historyEntryJSON {
		return historyEntryJSON{runToJSON(&run), h.Lock != nil && h.Lock.RunID == run.ID}
	}))
}

// releases lists the commands that have run in some stacks.
func (s *session) releases(ctx context.Context, stacks []record.StackID) error {
	s.app.MaskHistories(ctx, stacks...)
	releases, err := s.app.StackInfo.Releases(ctx, stacks)
	if err != nil {
		return err
	}
	s.rep.text += s.page().Releases(releases)
	return nil
}

func (s *session) stackHistory(ctx context.Context, id record.StackID) error {
	h, err := s.app.StackInfo.History(ctx, id)
	if err != nil {
		return err
	}
	s.app.MaskHistories(ctx, id)
	run := s.arg(1)
	entries := historyToJSON(h)
	if run == "" {
		s.rep.result = entries
		return s.printRuns(ctx, id, h)
	}
	i := slices.IndexFunc(h.Runs, func(other record.Run) bool { return other.ID == run })
	if i < 0 {
		return fmt.Errorf("no run %s in %s. Next: %s", run, id, s.app.Line("history", h.Name))
	}
	past, err := s.app.StackInfo.Past(ctx, h.Runs[i])
	if err != nil {
		return err
	}
	s.rep.result = journalJSON{entries[i], timelineToJSON(&past), orEmpty(past.Steps), orEmpty(past.Decisions)}
	s.rep.text = s.page().Run(&h.Runs[i], h.Lock, &past)
	return nil
}

// printRuns lists a stack's runs as text. Only the text needs their plans, which are slow to read for a large stack.
func (s *session) printRuns(ctx context.Context, id record.StackID, h stackinfo.History) error {
	if s.json {
		return nil
	}
	runs, err := s.app.StackInfo.RunsAsReleases(ctx, h)
	if err != nil {
		return err
	}
	s.rep.text = s.page().History(id, runs, h.Lock)
	return nil
}

type timelineJSON struct {
	FromJournal bool         `json:"fromJournal"` // this machine has no event file of the run
	HasPlan     bool         `json:"hasPlan"`     // or else no resource has changes
	Cause       *record.Ref  `json:"cause"`
	LongestPath []record.Ref `json:"longestPath"`
	Resources   []taskJSON   `json:"resources"`
}

type taskJSON struct {
	*runevents.Task
	Changes []*diff.Field `json:"changes,omitempty"`
}

func timelineToJSON(past *stackinfo.Past) timelineJSON {
	story := describe.Tell(describe.Run{Timeline: past.Timeline(), Review: describe.ReviewOfRun(past.Plan)})
	j := timelineJSON{FromJournal: past.Retold, HasPlan: past.Plan != nil, LongestPath: lists.Map(story.Longest, (*runevents.Task).Ref)}
	if story.Cause != nil {
		j.Cause = new(story.Cause.Ref())
	}
	j.Resources = lists.Map(story.Tasks, func(t *runevents.Task) taskJSON {
		return taskJSON{t, lists.Map(story.Changed(t), func(c describe.Change) *diff.Field { return c.Field })}
	})
	return j
}
