package cli

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	"reclaim/engine/app"
	"reclaim/engine/plan"
	"reclaim/engine/support/command"
	"reclaim/engine/support/lists"
	"reclaim/ui/text/describe"
)

// planRollout plans an app's stacks, and asks for what they lack. It returns the rollout even if some could not be planned.
func (s *session) planRollout(ctx context.Context, stacks *app.Selection) (*app.Rollout, error) {
	return asking(ctx, s, func() (*app.Rollout, error) {
		r := s.app.PlanRollout(ctx, stacks)
		return r, r.Err()
	})
}

// changeApp plans, shows, approves and runs all stacks as one. Stacks that can be planned only after others have run get a
// further round, with its own review.
func (s *session) changeApp(ctx context.Context, sel *selection, makePlans func(*app.Selection) (*app.Rollout, error)) error {
	defer s.endStacks(sel)
	for todo := sel.Selection; todo != nil; {
		r, err := makePlans(todo)
		if err != nil {
			return s.reportUnplanned(sel, err)
		}
		todo, err = s.applyRollout(ctx, sel, r, sel.File != "" && s.opt.yes)
		if err != nil {
			return err
		}
	}
	return nil
}

// reportUnplanned gives each stack that could not be planned its reply. It returns an error that is of no stack.
func (s *session) reportUnplanned(sel *selection, err error) error {
	unplanned, ok := errors.AsType[*app.UnplannedError](err)
	if !ok {
		return err
	}
	for _, step := range unplanned.Steps {
		s.forStack(sel, step.Member, func() error { return step.Err })
	}
	return nil
}

// resuming repeats makePlans after taking each dead run's lock that stops it.
func (s *session) resuming(ctx context.Context, finish bool, makePlans func() (*app.Rollout, error)) (*app.Rollout, error) {
	var taken string // the run whose lock was taken last
	for {
		r, err := makePlans()
		locked, ok := errors.AsType[*app.LockedError](err)
		if !ok || locked.Lock.Execution == taken {
			return r, err
		}
		switch resumeErr := s.resume(ctx, locked, finish); {
		case errors.Is(resumeErr, locked): // the lock stays, and err names all stacks that have no plan
			return r, err
		case resumeErr != nil:
			return r, resumeErr
		}
		taken = locked.Lock.Execution
	}
}

// applyRollout is apply for several stacks. It returns those that need a new plan first, or nil.
func (s *session) applyRollout(ctx context.Context, sel *selection, r *app.Rollout, reviewed bool) (*app.Selection, error) {
	if err := s.checkScopes(r); err != nil {
		return nil, err
	}
	if err := s.checkAllPlanned(ctx, r); err != nil {
		return nil, err
	}
	if err := s.app.CheckAssets(ctx, r.Planned()); err != nil {
		return nil, err
	}
	if only := r.Steps[0]; len(r.Steps) == 1 && !only.OnlyPlanned {
		s.forStack(sel, only.Member, func() error { return s.apply(ctx, only.Change, reviewed) })
		return nil, nil
	}
	proposals, err := s.approveRollout(ctx, sel, r, reviewed)
	if err != nil {
		for _, step := range r.Planned() { // a script reads from the plans what is to approve
			s.forStack(sel, step.Member, func() error {
				s.rep.stack = step.Change.Plan.Stack.String()
				s.rep.result = step.Change.Plan
				return nil
			})
		}
		if s.isRefusal(err) {
			sel.result.Advice = s.app.AdviseOnRollout(ctx, r, sel.File)
			s.reportRefusal(ctx, sel.result.Advice, err, lists.Map(r.Planned(), func(step *app.Step) *app.Change { return step.Change })...)
		}
		return nil, err
	}
	for step, p := range proposals {
		own := sel.options[step.Member]
		own.firstPlan = cmp.Or(own.firstPlan, p.part)
		sel.options[step.Member] = own
	}
	return s.runRollout(ctx, sel, r, proposals)
}

// approveRollout shows all plans as one list and asks once. It is the last point before anything of an app is sent.
func (s *session) approveRollout(ctx context.Context, sel *selection, r *app.Rollout, reviewed bool) (map[*app.Step]*proposal, error) {
	proposals := map[*app.Step]*proposal{}
	standing := map[*app.Step]plan.Grants{}
	var parts plan.Bundle
	for _, step := range r.Planned() {
		err := s.withFlagsOf(sel, step.Member, func() (err error) {
			proposals[step], err = s.propose(ctx, step.Change)
			standing[step] = s.opt.standing
			return err
		})
		if err != nil {
			return nil, fmt.Errorf("%s: %w", step.Path, err)
		}
		parts = append(parts, plan.Entry{Path: step.Path, Plan: proposals[step].part})
	}
	merged := parts.Merged()
	if !merged.HasChanges() {
		return proposals, nil
	}
	grants := plan.Grants{}
	s.opt.standing = plan.Grants{}
	for i, step := range r.Planned() {
		for id, given := range proposals[step].grants {
			grants[parts.Qualify(parts[i], id)] = given
		}
		for id, given := range standing[step] {
			s.opt.standing[parts.Qualify(parts[i], id)] = given
		}
	}
	s.previewRollout(ctx, r, proposals, reviewed)
	s.names = merged.Names()
	if err := s.approve(ctx, merged, grants); err != nil {
		return nil, err
	}
	for i, step := range r.Planned() { // take back the answers
		for _, it := range parts[i].Plan.Items {
			if given := grants[parts.Qualify(parts[i], it.ID)]; given != nil {
				proposals[step].grants[it.ID] = given
			}
		}
	}
	return proposals, nil
}

func (s *session) previewRollout(ctx context.Context, r *app.Rollout, proposals map[*app.Step]*proposal, reviewed bool) {
	var parts plan.Bundle
	for _, step := range r.Planned() {
		part := *proposals[step].part
		part.Outputs = nil // each run ends with them
		parts = append(parts, plan.Entry{Path: step.Path, Plan: &part})
	}
	shown := describe.RolloutOf(r, parts)
	if reviewed {
		s.rep.text += s.page().RolloutHead(shown)
	} else {
		s.rep.text += s.previewPage().Rollout(shown, command.Advice{})
	}
	var warnings []string
	for _, step := range r.Planned() {
		p := proposals[step]
		if s.opt.RollsBack() && p.part.HasChanges() {
			s.rep.text += "\n"
			s.printf("in %s:", step.Path)
			s.rep.text += s.page().OnFailure(p.part, s.Types.Lookup, p.request.AllowDataLoss, p.request.UndoUpdates)
		}
		if warning := s.app.CredentialsWarning(ctx, p.change, p.grants.Approvals(p.part)); warning != "" {
			warnings = append(warnings, warning)
		}
	}
	s.rep.text += "\n"
	for _, warning := range slices.Compact(warnings) {
		s.note("%s", warning)
	}
}

// checkScopes checks --scope for all stacks before the first is changed.
func (s *session) checkScopes(r *app.Rollout) error {
	var needed []string
	covered := true
	for _, step := range r.Planned() {
		scope := step.Change.Plan.Stack.Scope
		if scope.IsLocal() && len(r.Steps) > 1 {
			continue
		}
		covered = covered && s.checkScope(scope) == nil
		if !slices.Contains(needed, scope.String()) {
			needed = append(needed, scope.String())
		}
	}
	list := strings.Join(needed, ",")
	severalUnnamed := s.app.Scope == "" && !s.interactive() && len(needed) > 1
	switch {
	case !covered:
		return fmt.Errorf("--scope says %s, but the stacks go to %s. Nothing was changed", s.app.Scope, list)
	case severalUnnamed && s.opt.yes:
		return noTerminal("--scope " + list)
	case severalUnnamed && r.Bundle().Merged().HasChanges():
		return noTerminal("--yes --scope " + list)
	}
	return nil
}
