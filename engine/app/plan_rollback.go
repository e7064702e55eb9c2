package app

import (
	"cmp"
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
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// planRollbacks plans each selected stack's way back.
func (a *App) planRollbacks(ctx context.Context, s *Selection) (*Rollout, error) {
	r := s.rollout()
	if err := r.planInTurn(ctx, a.planRollbackOf); err != nil {
		return nil, a.withWayBack(ctx, r.Steps[0].ID, err)
	}
	return r, nil
}

// planInTurn plans the rollback of each stack with the exports that those before it will have again.
func (r *Rollout) planInTurn(ctx context.Context, planOne func(context.Context, record.StackID, request) (*Change, error)) (err error) {
	for i, step := range r.Steps {
		request := step.request
		request.earlier = plansOf(r.Steps[:i])
		request.others = r.othersOf(step)
		step.Change, err = planOne(ctx, step.ID, request)
		if _, lacksImport := errors.AsType[planner.StaleImportError](err); lacksImport {
			err = cmp.Or(whyNoExportReturns(r.Steps[:i]), err)
		}
		if err != nil {
			return err
		}
	}
	r.adopt()
	r.checkImporters()
	return nil
}

// whyNoExportReturns names the blocked resource that leaves an importer without its earlier value, or is nil.
func whyNoExportReturns(exporters []*Step) error {
	for _, s := range exporters {
		p := s.Change.Plan
		if blocked := lists.Where(p.Items, isBlockedChange); len(blocked) > 0 {
			return words.ExportStaysGone.With(plan.Qualified(s.Path, p.Names().Typed(blocked[0].ID)), blocked[0].Why[0]).AsRefusal()
		}
	}
	return nil
}

// planRollbackOf plans to roll back the run that a request names. It saves the plan unless it is empty.
func (a *App) planRollbackOf(ctx context.Context, stack record.StackID, r request) (*Change, error) {
	given, err := params.Parse(r.Parameters)
	if err != nil {
		return nil, err
	}
	if err := a.CheckUnlocked(ctx, stack); err != nil {
		return nil, err
	}
	w, err := a.connectForRollback(ctx, stack, r)
	if err != nil {
		return nil, err
	}
	a.cleanUpMacros(ctx, w)
	c, err := a.planRollback(ctx, w, r.Targets[0], r.UndoUpdates, secrets{typed: given})
	if err == nil && !c.Plan.HasTemplate() {
		a.warnIfHalfImported(ctx, stack)
	}
	if err != nil || len(c.Plan.Items) == 0 {
		return c, err
	}
	return c, a.save(ctx, c)
}

func (a *App) connectForRollback(ctx context.Context, stack record.StackID, r request) (*workspace, error) {
	w, err := a.connect(ctx, stack)
	if err != nil {
		return nil, err
	}
	w.earlier = r.earlier
	w.others = r.others
	return w, nil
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
	o := s.options(w)
	o.Others = w.others
	p, err := planner.MakeBack(ctx, a.planEnv(w), w.graph, w.stack, way, o)
	if err != nil {
		return nil, fmt.Errorf("plan %s: %w", w.stack, err)
	}
	c := &Change{Plan: p, workspace: w, params: s.params.Values}
	c.impacts, err = planner.Impacts(ctx, w.store, p)
	return c, err
}

// rollbackAfter returns what plans the rollback of a change's run, if that fails. The run's own secrets serve where they are the old ones.
func (a *App) rollbackAfter(c *Change, undoUpdates bool) func(context.Context, string) (*plan.Plan, *template.Graph, error) {
	return func(ctx context.Context, run string) (*plan.Plan, *template.Graph, error) {
		w := *c.workspace
		w.graph = nil
		w.earlier = nil // Those plans have run, and what they left counts.
		back, err := a.planRollback(ctx, &w, run, undoUpdates, secrets{inMemory: c.params})
		if err != nil {
			return nil, nil, err
		}
		return back.Plan, w.graph, nil
	}
}
