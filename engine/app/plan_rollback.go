package app

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"

	"reclaim/engine/input/params"
	"reclaim/engine/input/template"
	"reclaim/engine/model/record"
	"reclaim/engine/plan"
	"reclaim/engine/planner"
	"reclaim/engine/support/command"
	"reclaim/engine/words"
)

// planRollbackOf plans to roll back the run that an invocation names. It saves the plan unless it is empty.
func (a *App) planRollbackOf(ctx context.Context, stack record.StackID, inv command.Invocation) (*Change, error) {
	given, err := params.Parse(inv.Parameters)
	if err != nil {
		return nil, err
	}
	if err := a.CheckUnlocked(ctx, stack); err != nil {
		return nil, err
	}
	w, err := a.connect(ctx, stack)
	if err != nil {
		return nil, err
	}
	a.cleanUpMacros(ctx, w)
	c, err := a.planRollback(ctx, w, inv.Targets[0], inv.UndoUpdates, secrets{typed: given})
	if err == nil && !c.Plan.HasTemplate() {
		a.warnIfHalfImported(ctx, stack)
	}
	if err != nil || len(c.Plan.Items) == 0 {
		return c, err
	}
	return c, c.save(ctx)
}

// planRollback binds w to the source that the rollback returns to, if it has one.
// With undoUpdates that is the last complete deploy before the run. Otherwise the rollback only removes what the run created.
func (a *App) planRollback(ctx context.Context, w *workspace, run string, undoUpdates bool, known secrets) (*Change, error) {
	env := a.planEnv(w)
	way, err := planner.FindWayBack(ctx, env, w.stack, run)
	if err != nil {
		return nil, fmt.Errorf("plan %s: %w", w.stack, err)
	}
	var notes []string
	if undoUpdates && way.Target != nil {
		c, err := a.planBack(ctx, w, way, known)
		lacking, ok := errors.AsType[noSourceError](err)
		if !ok {
			return c, err
		}
		notes = []string{words.BackNoSource.With(way.Target.ID, lacking, run).String()}
		way.Target = nil
	}
	p, err := planner.MakeUndoCreates(ctx, env, w.stack, way, notes)
	if err != nil {
		return nil, fmt.Errorf("plan %s: %w", w.stack, err)
	}
	return &Change{Plan: p, workspace: w}, nil
}

// planBack plans the way back to an earlier deploy's stored source.
func (a *App) planBack(ctx context.Context, w *workspace, way planner.WayBack, known secrets) (*Change, error) {
	s, err := a.loadStored(ctx, w, way.Target)
	if err != nil {
		return nil, err
	}
	for name := range known.typed {
		if !s.withholds(name) {
			return nil, words.NotASecret.With(name)
		}
	}
	a.giveSecrets(w, s, known)
	for _, name := range slices.Sorted(maps.Keys(known.typed)) {
		s.params.Given = append(s.params.Given, command.Secret(name))
	}
	basis, err := planner.WithPresentOutputs(ctx, a.planEnv(w), w.stack, way.Target.Basis)
	if err == nil {
		err = a.bindStored(ctx, w, s, basis)
	}
	if err != nil {
		return nil, err
	}
	p, err := planner.MakeBack(ctx, a.planEnv(w), w.graph, w.stack, way, s.options(w))
	if err != nil {
		return nil, fmt.Errorf("plan %s: %w", w.stack, err)
	}
	return &Change{Plan: p, workspace: w, params: s.params.Values}, nil
}

// rollbackAfter returns what plans the rollback of a change's run, if that fails. The run's own secrets serve where they are the old ones.
func (a *App) rollbackAfter(c *Change, undoUpdates bool) func(context.Context, string) (*plan.Plan, *template.Graph, error) {
	return func(ctx context.Context, run string) (*plan.Plan, *template.Graph, error) {
		w := *c.workspace
		w.graph = nil
		back, err := a.planRollback(ctx, &w, run, undoUpdates, secrets{inMemory: c.params})
		if err != nil {
			return nil, nil, err
		}
		return back.Plan, w.graph, nil
	}
}
