package cli

import (
	"cmp"
	"context"
	"fmt"
	"slices"

	"reclaim/engine/app"
	"reclaim/engine/model/record"
	"reclaim/engine/plan"
	"reclaim/engine/support/command"
)

func (s *session) openTemplate(r app.PlanRequest) step {
	return s.openPlan(func(ctx context.Context) (*app.Change, error) { return s.planAsking(ctx, r) })
}

func (s *session) openPlan(prepare func(context.Context) (*app.Change, error)) step {
	return func(ctx context.Context) error {
		c, err := prepare(ctx)
		if err != nil {
			return err
		}
		return s.submenu(s.planMenu(c))(ctx)
	}
}

// lastDeployPlan plans again unless the stack's current plan is of a deploy that was not cut off.
func (s *session) lastDeployPlan(ctx context.Context, id record.StackID) (*app.Change, error) {
	p, err := s.app.CurrentPlan(ctx, id)
	if err != nil {
		return nil, err
	}
	if p != nil && p.Verb == plan.VerbDeploy {
		if run, err := s.app.RunOf(ctx, p); run == nil || !run.Ended.IsZero() {
			return &app.Change{Plan: p}, err
		}
	}
	return withParameters(ctx, s, func() (*app.Change, error) { return s.app.PlanStack(ctx, id) })
}

// planMenu stays with its own change, whatever others plan meanwhile.
func (s *session) planMenu(c *app.Change) menu {
	refresh := func(ctx context.Context) error {
		fresh, err := withParameters(ctx, s, func() (*app.Change, error) { return s.app.Replan(ctx, c) })
		c = cmp.Or(fresh, c)
		return err
	}
	apply := func(ctx context.Context) error {
		locked := s.app.CheckUnlocked(ctx, c.Plan.Stack)
		if locked == nil {
			return s.applyShown(ctx, c)
		}
		if err := s.resume(ctx, locked, true); err != nil {
			return err
		}
		return refresh(ctx)
	}
	var shown *app.Change
	return func(ctx context.Context) ([]entry, error) {
		part, err := c.Plan.Select(nil)
		if err != nil {
			return nil, err
		}
		if shown != c { // repeating the plan would scroll an error or a result away
			s.rep.text = s.page().Plan(part, command.Advice{})
			shown = c
		}
		entries := []entry{
			{"refresh: plan again", refresh},
			{"one resource in full", func(ctx context.Context) error { return s.showItem(ctx, c.Plan) }},
		}
		run, err := s.app.RunOf(ctx, c.Plan)
		if run != nil {
			s.printf("This plan was applied by run %s. Refresh to plan again.", run.ID)
			return entries, nil
		}
		entries = append(entries, entry{"deploy: asks first", apply})
		for _, suggested := range part.Suggestions() {
			entries = append(entries, entry{"keep it: move " + suggested.Typed.String(), func(ctx context.Context) error {
				fresh, err := withParameters(ctx, s, func() (*app.Change, error) { return s.app.ReplanMoving(ctx, c, suggested.String()) })
				c = cmp.Or(fresh, c)
				return err
			}})
		}
		return entries, cmp.Or(err, s.reportSince(ctx, c.Plan))
	}
}

// applyShown first asks for the secrets that a saved plan lacks.
func (s *session) applyShown(ctx context.Context, c *app.Change) error {
	bound, err := withParameters(ctx, s, func() (*app.Change, error) { return s.app.Bind(ctx, c) })
	if err == nil {
		err = s.checkSource(ctx, c.Plan)
	}
	if err != nil {
		return err
	}
	return s.apply(ctx, bound, true)
}

func (s *session) reportSince(ctx context.Context, p *plan.Plan) error {
	since, err := s.app.ChangedSince(ctx, p)
	if since.Edited {
		s.printf("The template was edited after this plan. Refresh to see the edit.")
	}
	for _, change := range since.Changed {
		s.printf("%s changed %s after this plan.", change.Run.Owner.User, change.ID)
	}
	return err
}

func (s *session) showItem(ctx context.Context, p *plan.Plan) error {
	typed, err := s.ask(ctx, "Name or logical ID: ")
	if err != nil {
		return err
	}
	ids := p.Names().Lookup(typed)
	part := p.Filter(func(it *plan.Item) bool { return slices.Contains(ids, it.ID) })
	part.Notes = nil
	part.Outputs = nil
	if len(part.Items) == 0 {
		return fmt.Errorf("the plan has no resource %s", typed)
	}
	pg := s.page()
	pg.All = true
	s.rep.text = pg.Plan(part, command.Advice{})
	return nil
}
