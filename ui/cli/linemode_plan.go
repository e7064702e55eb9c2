package cli

import (
	"cmp"
	"context"
	"fmt"
	"slices"

	"reclaim/engine/plan"
	"reclaim/engine/record"
	"reclaim/ui/app"
)

func (s *session) openTemplate(r app.PlanRequest) action {
	return func(ctx context.Context) error {
		c, err := s.planAsking(ctx, r)
		if err != nil {
			return err
		}
		return s.submenu(s.planMenu(c))(ctx)
	}
}

func (s *session) openLastPlan(id record.StackID) action {
	return func(ctx context.Context) error {
		p, err := s.app.LastPlan(ctx, id)
		c := &app.Change{Plan: p}
		var run *record.Execution
		if p != nil {
			run, err = s.app.RunOf(ctx, p)
		}
		if err == nil && (p == nil || run != nil && run.Ended.IsZero() && p.Verb == plan.VerbDeploy) {
			c, err = s.app.PlanStack(ctx, id)
		}
		if err != nil {
			return err
		}
		return s.submenu(s.planMenu(c))(ctx)
	}
}

// planMenu stays with its own change, whatever others plan meanwhile.
func (s *session) planMenu(c *app.Change) menu {
	refresh := func(ctx context.Context) error {
		fresh, err := s.app.Replan(ctx, c)
		c = cmp.Or(fresh, c)
		return err
	}
	apply := func(ctx context.Context) error {
		if err := s.app.CheckUnlocked(ctx, c.Plan.Stack); err != nil {
			return err
		}
		return s.apply(ctx, c, &runFlags{}, true)
	}
	return func(ctx context.Context) ([]entry, error) {
		part, err := app.Select(c.Plan, nil)
		if err != nil {
			return nil, err
		}
		s.rep.text = s.page().Plan(part, nil)
		entries := []entry{
			{"refresh: plan again", refresh},
			{"one resource in full", func(ctx context.Context) error { return s.showItem(ctx, c.Plan) }},
		}
		run, err := s.app.RunOf(ctx, c.Plan)
		if run != nil {
			s.printf("This plan was applied by run %s. Refresh to plan again.", run.ID)
			return entries, nil
		}
		return append(entries, entry{string(c.Plan.Verb) + ": asks first", apply}), cmp.Or(err, s.reportSince(ctx, c.Plan))
	}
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
	id, err := s.ask(ctx, "Logical ID: ")
	if err != nil {
		return err
	}
	part := *p
	part.Notes, part.Outputs = nil, nil
	part.Items = slices.DeleteFunc(slices.Clone(p.Items), func(it plan.Item) bool { return it.ID != id })
	if len(part.Items) == 0 {
		return fmt.Errorf("the plan has no resource %s", id)
	}
	s.rep.text = s.unfolded(true).Plan(&part, nil)
	return nil
}
