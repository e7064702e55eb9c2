package app

import (
	"cmp"
	"context"
	"slices"
	"strings"

	"reclaim/engine/input/asset"
	"reclaim/engine/model/record"
	"reclaim/engine/support/command"
	"reclaim/engine/words"
)

// selectTemplate selects the one stack of a template, of an earlier run's source, or of a saved plan.
func (a *App) selectTemplate(ctx context.Context, s *Selection) error {
	inv := s.asked
	m := &Member{request: request{Invocation: inv}}
	s.Members = []*Member{m}
	switch {
	case len(inv.Context) > 0 || inv.Exclusively:
		return words.FlagsOfCDK.With()
	case len(inv.Targets) > 1:
		return words.SeveralTemplates.With(len(inv.Targets))
	case slices.Contains(inv.Targets, ""): // an unset shell variable must not mean "the only stack"
		return words.EmptyTemplate.With()
	case len(inv.Targets) == 1:
		m.request.target = inv.Targets[0]
	}
	switch named := m.request.target; {
	case inv.SavedPlan != "" && named != "":
		return words.PlanAndTemplate.With()
	case inv.SavedPlan != "":
		return a.loadMember(ctx, m, inv.SavedPlan)
	case !asset.IsPlanFile(named):
		return nil
	case deploys(inv):
		return a.loadMember(ctx, m, named)
	default:
		return words.PlanIsNoTemplate.With(named, a.Line("show", named))
	}
}

// loadMember gives a member the saved plan that has a file or a fingerprint.
func (a *App) loadMember(ctx context.Context, m *Member, name string) (err error) {
	m.Saved, err = a.LoadPlan(ctx, name)
	if err := cmp.Or(err, checkFlagsOfSavedPlan(m.request.Invocation)); err != nil {
		return err
	}
	if typed := m.request.Stack; typed != "" && !m.Saved.Stack.Matches(typed) {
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
	case len(inv.Reset) > 0:
		return words.FlagNeedsNewPlan.With("--reset-parameter")
	case len(inv.Tags) > 0 || inv.ConfigEnv != "":
		return words.SettingsNeedPlan.With()
	}
	return nil
}

// selectRun selects the stack of the run to roll back.
func (a *App) selectRun(ctx context.Context, s *Selection) error {
	id, err := a.FindRun(ctx, s.asked.Targets[0])
	s.selectRecorded(id)
	return err
}

func (s *Selection) selectRecorded(id record.StackID) {
	s.Members = recordedMembers([]record.StackID{id})
	s.Members[0].request.Invocation = s.asked
}

// selectToDestroy selects throwaway stacks by a pattern, the stacks of an app, or one stack of the store.
func (a *App) selectToDestroy(ctx context.Context, s *Selection) error {
	inv := s.asked
	if len(inv.Targets) == 0 && strings.Contains(inv.Throwaway, "*") {
		return a.selectThrowaway(ctx, s)
	}
	if a.DestroysApp(ctx, inv) {
		if inv.Throwaway != "" {
			return words.ThrowawayOfApp.With()
		}
		return a.selectApp(ctx, s, Use{Alone: true, NamesOnly: true})
	}
	typed := firstGiven(inv.Targets, []string{inv.Throwaway})[0]
	id, err := a.FindStack(ctx, typed)
	if err != nil {
		return err
	}
	if inv.Throwaway != "" && inv.Throwaway != typed {
		return words.ThrowawayOfOther.With(inv.Throwaway, typed)
	}
	if len(inv.Context) > 0 {
		a.notify(words.ContextUnused.With(id.Name))
	}
	s.selectRecorded(id)
	return nil
}

// DestroysApp is NamesApp for a destroy. That takes no app unless it is named, and needs none for a stack of the store.
func (a *App) DestroysApp(ctx context.Context, inv command.Invocation) bool {
	if len(inv.Targets) == 0 {
		return false
	}
	ids, _ := a.StackIDs(ctx) // planning reports a missing store
	name, _, _ := strings.Cut(inv.Targets[0], "@")
	isRecorded := slices.ContainsFunc(ids, func(id record.StackID) bool { return id.Name == name })
	namesOneStack := len(inv.Targets) == 1 && isRecorded
	return !namesOneStack && a.NamesApp(inv)
}
