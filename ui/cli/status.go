package cli

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"strings"

	"reclaim/engine/app/stackinfo"
	"reclaim/engine/app/workspace"
	"reclaim/engine/model/record"
	"reclaim/engine/plan"
	"reclaim/engine/runevents"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
	"reclaim/ui/text"
	"reclaim/ui/tui"
)

var statusCommand = spec{
	use:   "status [STACK]",
	short: "Show each stack's lock, last run and next step",
	long: `Reads no resource from AWS. It exits 0 even if a stack needs attention; use
"reclaim recover STACK" for an exit code. With --json the result is a list.

STACK can also be a CDK stage such as Prod, or a pattern such as 'Prod/*'.
After --, it must be the name of one stack.
A terminal gets a few lines. Pipe it, or add --plain, for the long form.`,
	flags: "follow",
	run:   (*session).status,
}

type stackJSON struct {
	Stack        string                `json:"stack"`
	Condition    *stackinfo.Condition  `json:"condition,omitempty"` // of an unfinished release
	Lock         *workspace.Lock       `json:"hold"`
	Holds        []plan.Hold           `json:"holds,omitempty"` // open, or ended by a deploy that this checkout lacks
	Last         *runJSON              `json:"last"`
	Counts       map[record.Status]int `json:"counts"`
	Uncertain    []string              `json:"uncertain"`
	Refused      []string              `json:"refused"` // AWS refused to create these
	Tombstones   int                   `json:"tombstones"`
	Unconfirmed  int                   `json:"unconfirmed,omitempty"` // deletes
	Unreadable   []record.BadRecord    `json:"unusable"`
	Template     string                `json:"template,omitempty"`
	HalfImported bool                  `json:"halfImported,omitempty"`
	Exporting    bool                  `json:"exporting,omitempty"`
	HandedOver   bool                  `json:"exported,omitempty"`
	Removed      bool                  `json:"removed,omitempty"` // from its CDK app
	Destroyed    bool                  `json:"destroyed,omitempty"`
	Progress     *runevents.Progress   `json:"progress"` // of the run that has the lock
	Next         []string              `json:"next"`
	Loses        map[string]string     `json:"loses,omitempty"`   // see command.Advice
	Records      []record.Record       `json:"records,omitempty"` // only with STACK
}

func stackToJSON(s *stackinfo.Status, records []record.Record) stackJSON {
	return stackJSON{
		Stack:        s.ID.String(),
		Condition:    s.Condition,
		Lock:         s.Lock,
		Holds:        slices.Concat(s.Holds, s.LackedFixes),
		Last:         runToJSON(s.Last),
		Counts:       s.Counts,
		Uncertain:    orEmpty(s.Uncertain),
		Refused:      orEmpty(s.Refused),
		Tombstones:   s.Tombstones,
		Unconfirmed:  s.Unconfirmed,
		Unreadable:   orEmpty(s.Unreadable),
		Template:     s.Template,
		HalfImported: s.HalfImported,
		Exporting:    s.Exporting,
		HandedOver:   s.HandedOver,
		Removed:      s.Removed,
		Destroyed:    s.Destroyed,
		Progress:     s.Progress,
		Next:         orEmpty(s.Next),
		Loses:        s.Loses,
		Records:      records,
	}
}

func (s *session) status(ctx context.Context) error {
	switch {
	case s.opt.follow && s.json:
		return errors.New("--follow has no JSON form. Use deploy --events FILE, or poll status --json")
	case s.opt.follow:
		return onInferredStack((*session).follow)(s, ctx)
	case len(s.args) > 0 && s.cmd.ArgsLenAtDash() == 0:
		return onInferredStacks((*session).namedStackStatus)(s, ctx)
	case len(s.args) > 0:
		return onInferredStacks((*session).stackStatus)(s, ctx)
	}
	stacks, err := s.app.StackInfo.ListStacks(ctx, s.json)
	if err != nil {
		return err
	}
	if err := s.app.StackInfo.AdviseFinishing(ctx, stacks); err != nil {
		return err
	}
	s.app.StackInfo.FindLackedFixes(ctx, stacks)
	s.app.MaskStacks(ctx, lists.Map(stacks, func(stack stackinfo.Status) record.StackID { return stack.ID })...)
	location, _, err := s.app.StoreLocation()
	if c := s.app.StoreCopy(); c != nil {
		location = c.URL + ", refreshed " + words.Age(s.app.Now(), c.AsOf)
	}
	if !s.isBrief() || s.app.StoreCopy() != nil {
		s.printf("store %s", location)
	}
	s.rep.text += s.stacksText(ctx, stacks)
	s.rep.result = lists.Map(stacks, func(stack stackinfo.Status) stackJSON { return stackToJSON(&stack, nil) })
	return err
}

// stacksText omits the destroyed stacks on a terminal, unless there is no other.
func (s *session) stacksText(ctx context.Context, stacks []stackinfo.Status) string {
	if !s.isBrief() {
		return "\n" + s.page().Stacks(stacks)
	}
	standing := lists.Filter(stacks, func(stack stackinfo.Status) bool { return !stack.Destroyed })
	return s.page().StackRows(tui.StackRows(ctx, s.app, lists.Or(standing, stacks))) + s.page().HeldReleases(stacks)
}

// namedStackStatus accepts only a stack's name. Generated pipelines check the input of a destroy with it, because a
// pattern, a stage or a CDK path would run the app with the deploy role, and might destroy several stacks.
func (s *session) namedStackStatus(ctx context.Context, ids []record.StackID) error {
	if !ids[0].Matches(s.arg(0)) {
		names := lists.Map(ids, func(id record.StackID) string { return s.app.ShortName(ctx, id) })
		return words.NameOneStack.With(s.arg(0), workspace.ShortList(names))
	}
	return s.stackStatus(ctx, ids)
}

func (s *session) stackStatus(ctx context.Context, ids []record.StackID) error {
	s.app.MaskStacks(ctx, ids...)
	var result []stackJSON
	var texts []string
	for _, id := range ids {
		status, statusErr := s.app.StackInfo.Status(ctx, id)
		state, stateErr := s.app.State(ctx, id)
		if err := cmp.Or(statusErr, stateErr); err != nil {
			return err
		}
		own := []stackinfo.Status{status}
		if err := s.app.StackInfo.AdviseFinishing(ctx, own); err != nil {
			return err
		}
		s.app.StackInfo.FindLackedFixes(ctx, own)
		result = append(result, stackToJSON(&own[0], state.Records))
		if s.isBrief() {
			texts = append(texts, s.page().StatusBriefly(tui.StackRows(ctx, s.app, own)[0], own[0]))
			continue
		}
		texts = append(texts, s.page().Status(own)+"\n"+
			s.page().RecordsOfNote(state.Records, state.Unreadable, s.app.Line("state", "list", s.app.ShortName(ctx, id))))
	}
	s.rep.result = result
	s.rep.text = strings.Join(texts, "\n")
	return nil
}

func (s *session) follow(ctx context.Context, id record.StackID) error {
	lock, err := s.app.Lock(ctx, id)
	if err != nil {
		return err
	}
	if lock == nil {
		s.printf("%s is not locked: nothing is running.", id)
		return nil
	}
	s.app.MaskStacks(ctx, id)
	pg := s.page()
	pg.Redraws = s.mayRedraw()
	live := text.NewLive(s.gate.wrap(s.Stdout, s.Terminal.Out), pg)
	if pg.Redraws && s.Terminal.Together {
		s.notes.live.Store(live)
	}
	defer live.Close()
	o, err := s.app.StackInfo.Follow(ctx, lock.Lock, live)
	if died, ok := errors.AsType[*runevents.DiedError](err); ok {
		s.printf("%s. Next: %s", died, strings.Join(lists.Map(o.Next, s.app.Mask.Command), "; "))
		return nil
	}
	if err == nil {
		s.printf("%s: %s (exit %d)", o.RunID, o.Summary, o.Exit)
	}
	return err
}
