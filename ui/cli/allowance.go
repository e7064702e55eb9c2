package cli

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"slices"

	"reclaim/engine/app"
	"reclaim/engine/deploy"
	"reclaim/engine/model/action"
	"reclaim/engine/model/names"
	"reclaim/engine/plan"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// isPattern reports whether the value of an approving flag, NAME or NAME=VALUE, stands for a kind of resources.
func isPattern(value string) bool { return names.IsPattern(nameOf(value)) }

// giveByKind adds what --allow-revisions, patterns and --throwaway approve, and with --yes also what reclaim.yaml does.
func (s *session) giveByKind(p *plan.Plan, g plan.Grants) error {
	flags := plan.Allowance{
		Revisions: s.opt.revisions,
		Deletes:   lists.Filter(s.opt.deletes, isPattern),
		Replaces:  lists.Filter(s.opt.replaces, isPattern),
	}
	if err := cmp.Or(s.checkPatterns(plan.GrantDelete, flags.Deletes), s.checkPatterns(plan.GrantReplace, flags.Replaces)); err != nil {
		return err
	}
	g.Allow(p, flags)
	if s.app.DestroysThrowaway() {
		g.GiveThrowaway(p)
	}
	standing, err := s.app.Standing(p)
	if s.opt.yes {
		g.Allow(p, standing)
	} else {
		s.opt.standing = plan.Grants{}
		s.opt.standing.Allow(p, standing)
	}
	return err
}

// standingGrants returns what reclaim.yaml approves of a plan, in order to show it. A mistake in the file approves nothing, and
// giveByKind reports it before any run.
func (s *session) standingGrants(p *plan.Plan) plan.Grants {
	if s.watching != nil { // watch does not use them (S70)
		return nil
	}
	standing, err := s.app.Standing(p)
	if err != nil {
		return nil
	}
	grants := plan.Grants{}
	grants.Allow(p, standing)
	return grants
}

// listGrants returns the grants of each logical ID in order.
func listGrants(grants plan.Grants) map[string][]plan.Grant {
	listed := map[string][]plan.Grant{}
	for id, given := range grants {
		if len(given) > 0 {
			listed[id] = slices.Sorted(maps.Keys(given))
		}
	}
	return listed
}

func (s *session) checkPatterns(grant plan.Grant, patterns []string) error {
	for _, pattern := range patterns {
		if err := s.Types.CheckPattern(pattern, grant); err != nil {
			return fmt.Errorf("%s: %w", grant.Flag(), err)
		}
	}
	return nil
}

// coveredByYes returns what a person approves by typing yes: ordinary changes, superseded revisions, and what reclaim.yaml approves.
// It has only the resources that need nothing else, or need an ordinary change too.
func (s *session) coveredByYes(p *plan.Plan, given plan.Grants) plan.Grants {
	revisions := plan.Grants{}
	revisions.Allow(p, plan.Allowance{Revisions: true})
	covered := plan.Grants{}
	for i := range p.Items {
		it := &p.Items[i]
		open := lists.Filter(it.Needs, func(need plan.Grant) bool { return !given[it.ID][need] })
		beyond := slices.ContainsFunc(open, func(need plan.Grant) bool {
			return need != plan.GrantChange && !revisions[it.ID][need] && !s.opt.standing[it.ID][need]
		})
		switch {
		case !it.CanRun() || len(open) == 0:
		case !beyond:
			covered.Give(it.ID, open...)
		case slices.Contains(open, plan.GrantChange):
			covered.Give(it.ID, plan.GrantChange)
		}
	}
	return covered
}

// howToAllow says which flags would let the rest of a plan run, or "". It names the fixed flag for revisions too, since
// a pipeline cannot know their IDs in advance.
func howToAllow(p *plan.Plan, g plan.Grants) string {
	missing := app.MissingFlags(g, p)
	if p.Any(func(it *plan.Item) bool { return it.Routine() && !it.NeedsOnlyYes() && !g.Covers(it) }) {
		return missing + "\n" + words.AllowRevisions.With(plan.RevisionsFlag).String()
	}
	return missing
}

// checkNoneBlocked is the part of all or nothing that no answer can change.
func checkNoneBlocked(p *plan.Plan) error {
	blocked := lists.Where(p.Items, func(it *plan.Item) bool { return it.Action == action.Blocked })
	if len(blocked) == 0 {
		return nil
	}
	ids := slices.Compact(lists.Map(blocked, func(it *plan.Item) string { return it.ID }))
	return nothingSent(words.Plural(len(ids), "resource is", "resources are") + " blocked (" + app.ShortList(ids) + ")")
}

// checkAllApproved is the part of all or nothing that further flags can mend.
func checkAllApproved(p *plan.Plan, g plan.Grants) error {
	left := lists.Where(p.Items, func(it *plan.Item) bool { return it.CanRun() && !g.Covers(it) })
	if len(left) == 0 {
		return nil
	}
	why := words.Plural(len(left), "change is", "changes are") + " not approved"
	return nothingSent(words.Join("; to allow all, add ", why, howToAllow(p, g)))
}

// checkAllPlanned is all or nothing for an app, of which some stacks may have no plan yet, or a saved one.
func (s *session) checkAllPlanned(ctx context.Context, r *app.Rollout) error {
	for _, step := range r.Steps {
		if step.Saved != nil {
			if err := s.checkNotOvertaken(ctx, step.Change.Plan); err != nil {
				return err
			}
		}
		if !step.Deferred {
			continue
		}
		whole, err := s.app.MustRunWhole(s.opt.Run, &plan.Plan{Verb: plan.VerbDeploy})
		if err != nil {
			return err
		}
		if whole {
			return nothingSent(step.Path + " can be planned only after the stacks before it. Deploy those first, by their names")
		}
	}
	return nil
}

// checkNotOvertaken refuses a plan of which a run would leave a part out as stale, as far as the store can tell.
func (s *session) checkNotOvertaken(ctx context.Context, p *plan.Plan) error {
	whole, err := s.app.MustRunWhole(s.opt.Run, p)
	if !whole || err != nil {
		return err
	}
	since, err := s.app.ChangedSince(ctx, p)
	if len(since.Changed) == 0 || err != nil {
		return err
	}
	ids := lists.Map(since.Changed, func(c app.RecordChange) string { return c.ID })
	return nothingSent("another run has changed " + app.ShortList(ids) + " since the plan was made. Plan again")
}

func nothingSent(why string) error {
	return app.WithExit(deploy.ExitBlocked, words.NothingSent.With(why))
}
