package prepare

import (
	"cmp"
	"context"
	"maps"
	"slices"
	"strings"

	"reclaim/engine/input/asset"
	"reclaim/engine/model/record"
	"reclaim/engine/planner/crossstack"
	"reclaim/engine/support/command"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// This file has the cases of Select other than the deploy of an app: one template or saved plan (selectTemplate), the
// stacks of a rollback (selectRun), and those of a destroy or an export to CloudFormation (selectToDestroy). A
// "recorded" stack is one that was found in the store, instead of through a template.

// selectTemplate selects the one stack of a template, of an earlier run's source, or of a saved plan.
func (sl *Selector) selectTemplate(ctx context.Context, s *Selection) error {
	inv := s.Asked
	m := &Member{Request: Request{Invocation: inv}}
	s.Members = []*Member{m}
	switch {
	case len(inv.Context) > 0 || inv.Exclusively:
		return words.FlagsOfCDK.With()
	case len(inv.Targets) > 1:
		return words.SeveralTemplates.With(len(inv.Targets))
	case slices.Contains(inv.Targets, ""): // an unset shell variable must not mean "the only stack"
		return words.EmptyTemplate.With()
	case len(inv.Targets) == 1:
		m.Request.Target = inv.Targets[0]
	}
	switch named := m.Request.Target; {
	case inv.SavedPlan != "" && named != "":
		return words.PlanAndTemplate.With()
	case inv.SavedPlan != "":
		return sl.loadMember(ctx, m, inv.SavedPlan)
	case !asset.IsPlanFile(named):
		return nil
	case deploys(inv):
		return sl.loadMember(ctx, m, named)
	default:
		return words.PlanIsNoTemplate.With(named, sl.Line("show", named))
	}
}

// loadMember loads a saved plan, by file name or fingerprint, into the member. It rejects flags that conflict with that
// plan.
func (sl *Selector) loadMember(ctx context.Context, m *Member, name string) (err error) {
	m.Saved, err = sl.stackInfo.LoadPlan(ctx, name)
	if err := cmp.Or(err, checkFlagsOfSavedPlan(m.Request.Invocation)); err != nil {
		return err
	}
	if typed := m.Request.Stack; typed != "" && !m.Saved.Stack.Matches(typed) {
		return words.PlanOfOtherStack.With(typed, m.Saved.Stack)
	}
	return nil
}

// checkFlagsOfSavedPlan refuses the flags that would need a new plan.
func checkFlagsOfSavedPlan(inv command.Invocation) error {
	switch {
	case len(inv.Moves) > 0:
		return words.FlagNeedsNewPlan.With("--move")
	case inv.AsOf != "":
		return words.FlagNeedsNewPlan.With("--as-of")
	case len(inv.KeepDrift) > 0:
		return words.FlagNeedsNewPlan.With(command.DriftKeep.Flag())
	case len(inv.UndoDrift) > 0:
		return words.FlagNeedsNewPlan.With(command.DriftUndo.Flag())
	case len(inv.Reset) > 0:
		return words.FlagNeedsNewPlan.With("--reset-parameter")
	case len(inv.Tags) > 0 || inv.ConfigEnv != "":
		return words.SettingsNeedPlan.With()
	}
	return nil
}

// selectRun selects the stack of the run to roll back, and any stacks that must be rolled back with it.
func (sl *Selector) selectRun(ctx context.Context, s *Selection) error {
	if s.Asked.Release {
		return sl.selectRelease(ctx, s)
	}
	run := s.Asked.Targets[0]
	id, err := sl.findRunToRollBack(ctx, run)
	s.selectRecorded(id)
	isWhole := s.Asked.UndoesUpdates() && len(s.Asked.Only) == 0
	if err != nil || !isWhole {
		return err
	}
	runs, err := sl.Read(ctx, func(v record.View) (map[record.StackID]string, error) { return crossstack.RunsToRollBack(v, id, run) })
	if err != nil {
		return err
	}
	if len(runs) == 1 { // Flags may still have a STACK: prefix from an earlier attempt that involved more stacks.
		return sl.distributeFlags(ctx, s)
	}
	byName := func(x, y record.StackID) int { return strings.Compare(x.Name, y.Name) }
	ordered, err := sl.ExportersFirst(ctx, slices.SortedFunc(maps.Keys(runs), byName))
	if err != nil {
		return err
	}
	s.OfApp = true
	s.Members = recordedMembers(ordered)
	err = sl.distributeFlags(ctx, s)
	for i, m := range s.Members {
		m.Request.Targets = []string{runs[m.ID]}
		m.Needs = Paths(s.Members[:i])
	}
	return err
}

// RecordedSelection selects some stacks of the store, for a command that only reads them.
func RecordedSelection(ids []record.StackID) *Selection {
	return &Selection{OfApp: true, Members: recordedMembers(ids)}
}

func (s *Selection) selectRecorded(id record.StackID) {
	s.Members = recordedMembers([]record.StackID{id})
	s.Members[0].Request.Invocation = s.Asked
}

// selectToDestroy selects the throwaway stacks that match a pattern, the stacks of an app, or one stack in the store.
// An export to CloudFormation selects its stacks in the same way, but may also name several stacks in the store.
func (sl *Selector) selectToDestroy(ctx context.Context, s *Selection) error {
	inv := s.Asked
	if len(inv.Targets) == 0 && strings.Contains(inv.Throwaway, "*") {
		return sl.selectThrowaway(ctx, s)
	}
	if sl.exportsSeveralRecorded(inv) {
		return sl.selectEachRecorded(ctx, s)
	}
	destroysApp, err := sl.DestroysApp(ctx, inv)
	if err != nil {
		return err
	}
	if destroysApp {
		if inv.Throwaway != "" {
			return words.ThrowawayOfApp.With()
		}
		return sl.selectApp(ctx, s, Use{Alone: true, NamesOnly: true})
	}
	typed := lists.Or(inv.Targets, []string{inv.Throwaway})[0]
	id, err := sl.FindStack(ctx, typed)
	if err != nil {
		return err
	}
	if inv.Throwaway != "" && inv.Throwaway != typed {
		return words.ThrowawayOfOther.With(inv.Throwaway, typed)
	}
	if len(inv.Context) > 0 {
		sl.Tell(words.ContextUnused.With(id.Name))
	}
	sl.warnOfStrayGuards(ctx, id)
	s.selectRecorded(id)
	return nil
}

// exportsSeveralRecorded reports whether an export to CloudFormation names several stacks in the store, instead of
// stacks of an app. A NAME@SCOPE argument always refers to the store.
func (sl *Selector) exportsSeveralRecorded(inv command.Invocation) bool {
	if inv.Verb != command.Export || len(inv.Targets) < 2 {
		return false
	}
	hasScope := slices.ContainsFunc(inv.Targets[1:], func(name string) bool { return strings.Contains(name, "@") })
	return hasScope || !sl.NamesApp(inv)
}

func (sl *Selector) selectEachRecorded(ctx context.Context, s *Selection) error {
	s.OfApp = true
	for _, typed := range s.Asked.Targets {
		id, err := sl.FindStack(ctx, typed)
		if err != nil {
			return err
		}
		if slices.ContainsFunc(s.Members, func(m *Member) bool { return m.ID == id }) {
			continue
		}
		last, err := sl.LastDeploy(ctx, id)
		if err != nil {
			return err
		}
		m := newMember(id.Name, id.Name, last.Template, Request{})
		m.ID = id
		s.Members = append(s.Members, m)
	}
	return sl.distributeFlags(ctx, s)
}

// DestroysApp reports whether a destroy's arguments refer to an app. Unlike NamesApp, it returns false without
// arguments, and for a single name that is a stack in the store.
func (sl *Selector) DestroysApp(ctx context.Context, inv command.Invocation) (bool, error) {
	if len(inv.Targets) == 0 {
		return false, nil
	}
	name, _, _ := strings.Cut(inv.Targets[0], "@")
	recorded, err := sl.StacksNamed(ctx, name)
	if err != nil {
		return false, err
	}
	namesOneStack := len(inv.Targets) == 1 && len(recorded) > 0
	return !namesOneStack && sl.NamesApp(inv), nil
}
