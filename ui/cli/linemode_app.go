package cli

import (
	"context"
	"errors"

	"reclaim/engine/app"
	"reclaim/engine/support/command"
	"reclaim/ui/text/describe"
)

// openApp shows the plans of all stacks of an app. Its menu stays with those plans until the user refreshes them.
func (s *session) openApp(request app.SelectRequest) step {
	return func(ctx context.Context) error {
		var sel *selection
		var shown *app.Rollout // nil once it has run
		refresh := func(ctx context.Context) (err error) {
			shown = nil
			sel, err = s.selectApp(ctx, request)
			if err != nil {
				return err
			}
			r, err := s.planRollout(ctx, sel.Selection)
			if err != nil {
				return err
			}
			shown = r
			s.rep.text += s.page().Rollout(describe.RolloutOf(r, r.Selected()), command.Advice{})
			return nil
		}
		deploy := func(ctx context.Context) error {
			if err := s.checkSources(ctx, shown); err != nil {
				return err
			}
			defer s.endStacks(sel)
			rest, err := s.applyRollout(ctx, sel, shown, true)
			if !errors.Is(err, errNotApproved) {
				shown = nil
			}
			if rest != nil {
				s.note("refresh to plan %s", stackList(rest.Members))
			}
			return err
		}
		if err := refresh(ctx); err != nil {
			return err
		}
		return s.submenu(func(context.Context) ([]entry, error) {
			entries := []entry{{"refresh: plan again", refresh}}
			if shown != nil {
				entries = append(entries, entry{"deploy all stacks: asks first", deploy})
			}
			return entries, nil
		})(ctx)
	}
}
