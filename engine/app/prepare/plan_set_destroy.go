package prepare

import (
	"cmp"
	"context"
	"fmt"
	"slices"

	"reclaim/engine/app/workspace"
	"reclaim/engine/model/record"
	"reclaim/engine/plan"
	"reclaim/engine/state"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// planDestroys plans the destroy of each selected stack that is in the store, with dependent stacks first. It fails if
// any stack cannot be destroyed.
func (pl *Planner) planDestroys(ctx context.Context, s *Selection) (*PlanSet, error) {
	r := &PlanSet{Selection: s}
	stacks := map[*Step]record.StackID{}
	for _, m := range slices.Backward(s.Members) {
		id, recorded, err := pl.selector.RecordedID(ctx, m)
		isElsewhere := !id.IsZero() && m.CheckScope(id.Scope) != nil
		if isElsewhere && len(s.Members) > 1 {
			return nil, fmt.Errorf("%w. %s", err, words.HintNameOtherStacks)
		}
		if err != nil {
			return nil, err
		}
		if !recorded {
			pl.Tell(words.NotInStore.With(id))
			continue
		}
		pl.selector.Binder.warnOfEmptyNamesake(ctx, id)
		step := &Step{Member: m}
		stacks[step] = id
		r.Steps = append(r.Steps, step)
	}
	if len(r.Steps) == 0 {
		return nil, words.NothingToDestroy.With(pl.Line("status"))
	}
	var err error
	r.Steps, err = pl.importersFirst(ctx, r.Steps, stacks)
	if err != nil {
		return nil, err
	}
	err = pl.inOrder(r.Steps, func(step *Step) error { return pl.planDestroyStep(ctx, step, stacks) })
	if err != nil {
		return nil, err
	}
	r.joinRounds()
	r.completeSteps()
	return r, nil
}

// importersFirst orders the steps of a destroy and sets their After, so that importing stacks are destroyed before their
// exporters. The app's declared dependencies apply only where they do not contradict the deployed imports, because the
// app may have changed since the deploy.
func (pl *Planner) importersFirst(ctx context.Context, steps []*Step, stacks map[*Step]record.StackID) ([]*Step, error) {
	importers := map[*Step][]*Step{}
	for _, s := range steps {
		runs, err := pl.Runs(ctx, stacks[s])
		if err != nil {
			return nil, err
		}
		used := record.Used(runs)
		for _, exporter := range lists.Filter(steps, func(other *Step) bool { return importsFrom(used, other.Name) }) {
			importers[exporter] = append(importers[exporter], s)
		}
	}
	// users returns the steps to destroy before s: its importers, and the stacks that declare a dependency on s. A
	// declared dependency is ignored if the deployed imports run only the other way.
	users := func(s *Step) []*Step {
		return lists.Filter(steps, func(other *Step) bool {
			if !slices.Contains(other.Needs, s.Path) {
				return slices.Contains(importers[s], other)
			}
			itsImporters := lists.Postorder(importers[other], func(importer *Step) []*Step { return importers[importer] })
			return !slices.Contains(itsImporters, s) || slices.Contains(importers[s], other)
		})
	}
	before := map[*Step][]*Step{}
	for _, s := range steps {
		before[s] = users(s)
	}
	if err := pl.addReaders(ctx, before, steps, stacks); err != nil {
		return nil, err
	}
	ordered := lists.Postorder(steps, func(s *Step) []*Step { return before[s] })
	for i, s := range ordered {
		s.After = lists.Filter(before[s], func(user *Step) bool { return slices.Contains(ordered[:i], user) })
	}
	return ordered, nil
}

// addReaders adds to the steps that go before each step those whose records refer to its objects, unless that would
// close a cycle.
func (pl *Planner) addReaders(ctx context.Context, before map[*Step][]*Step, steps []*Step, stacks map[*Step]record.StackID) error {
	if len(steps) < 2 {
		return nil
	}
	for _, s := range steps {
		readers, err := pl.Read(ctx, func(v record.View) ([]record.StackID, error) {
			return state.StacksThatRead(v, pl.Types.Lookup, stacks[s])
		})
		if err != nil {
			return err
		}
		for _, reader := range lists.Filter(steps, func(other *Step) bool { return slices.Contains(readers, stacks[other]) }) {
			awaited := lists.Postorder([]*Step{reader}, func(step *Step) []*Step { return before[step] })
			if !slices.Contains(awaited, s) && !slices.Contains(before[s], reader) {
				before[s] = append(before[s], reader)
			}
		}
	}
	return nil
}

func (pl *Planner) planDestroyStep(ctx context.Context, s *Step, stacks map[*Step]record.StackID) (err error) {
	id := stacks[s]
	if err := pl.CheckUnlocked(ctx, id); err != nil {
		return err
	}
	s.OnlyPlanned, err = pl.Read(ctx, func(v record.View) (bool, error) { return workspace.OnlyPlanned(v, id) })
	if s.OnlyPlanned || err != nil {
		s.Change = &Change{Plan: &plan.Plan{Stack: id, Verb: plan.VerbDestroy}}
		return err
	}
	earlier := s.predecessors()
	var later []record.StackID
	for other, stack := range stacks {
		if other != s && !slices.Contains(earlier, other) {
			later = append(later, stack)
		}
	}
	request := s.Request
	request.earlier = plansOf(earlier)
	s.Change, err = pl.planDestroy(ctx, id, request, later)
	return err
}

// inOrder calls do for each step in dependency order, concurrently for independent steps. It starts no step after an
// error, and returns the error of the first failed step in the list.
func (pl *Planner) inOrder(steps []*Step, do func(*Step) error) error {
	errs := make([]error, len(steps))
	pl.NewDispatcher(steps).Run(func(s *Step) func() {
		return func() { errs[slices.Index(steps, s)] = do(s) }
	}, func(s *Step) StepState {
		if errs[slices.Index(steps, s)] != nil {
			return StepFailed
		}
		return StepSucceeded
	})
	return cmp.Or(errs...)
}
