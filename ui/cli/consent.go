package cli

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"slices"
	"sync"

	"reclaim/engine/app"
	"reclaim/engine/model/action"
	"reclaim/engine/model/names"
	"reclaim/engine/plan"
	"reclaim/engine/support/lists"
)

// consent is what the flags allow. --yes covers creates, updates and safe recovery (S19); the rest has its own flags.
type consent struct {
	yes       bool
	force     bool
	revisions bool
	allow     string // the name that requireName needs

	// The values of the flags that approve something for named resources.
	replaces      []string
	deletes       []string
	losses        []string
	probablyYours []string
	overwrites    []string
	decide        []string
	takeOver      []string

	standing plan.Grants // what reclaim.yaml approves of the plan at hand, if the user says yes
	// firstPlan is what was shown of a stack of an app before it was planned again. The flags are for the effects in that plan.
	firstPlan *plan.Plan
}

// grants checks the flags against a plan. An unknown ID is an error, since it may be a typo for another.
func (c *consent) grants(p *plan.Plan) (plan.Grants, error) {
	g := plan.Grants{}
	if c.yes {
		g.GiveAll(p, plan.GrantChange)
	}
	give := func(grant plan.Grant, ids []string) error {
		for _, id := range ids {
			switch {
			case id == "*" && grant == plan.GrantDelete:
				g.GiveEveryDelete(p)
			case isPattern(id) && grant == plan.GrantDelete: // see giveByKind
			case isPattern(id):
				return fmt.Errorf("%s %s: this takes the name of each resource, and no pattern", grant.Flag(), id)
			case p.Item(id, 0) == nil:
				return p.NoSuchItem(grant.Flag(), id)
			default:
				g.Give(id, grant)
			}
		}
		return nil
	}
	takeOvers, err := idValues("--take-over", c.takeOver)
	for id, physical := range takeOvers {
		grant := plan.GrantAdopt
		if it := p.Item(id, 0); it != nil && it.Physical == physical && slices.Contains(it.Needs, plan.GrantReclaim) {
			grant = plan.GrantReclaim // the named resource turned out to be ours
		}
		g.Give(id, grant)
	}
	err = cmp.Or(err, give(plan.GrantDataLoss, c.losses), give(plan.GrantPresumed, c.probablyYours), give(plan.GrantOverwrite, c.overwrites),
		give(plan.GrantDelete, c.deletes), c.giveReplacements(p, g), c.giveReclaims(p, g))
	g.FinishReplacements(p)
	return g, err
}

// giveReplacements handles --allow-replace ID[=delete-first].
func (c *consent) giveReplacements(p *plan.Plan, g plan.Grants) error {
	replaces, err := idValues("--allow-replace", c.replaces)
	for id, order := range replaces {
		switch {
		case isPattern(id): // see giveByKind
		case p.Item(id, 0) == nil:
			return p.NoSuchItem("--allow-replace", id)
		case order == "":
			g.Give(id, plan.GrantReplace)
		case order == string(plan.DeleteFirst):
			g.Give(id, plan.GrantReplace, plan.GrantDeleteFirst)
		default:
			return fmt.Errorf("--allow-replace %s=%s: expected ID or ID=%s", id, order, plan.DeleteFirst)
		}
	}
	return err
}

// giveReclaims handles deploy's --decide, which can only confirm what the plan proposes to reclaim.
func (c *consent) giveReclaims(p *plan.Plan, g plan.Grants) error {
	for _, d := range c.decide {
		id, choice, physical, err := parseDecision(d)
		switch it := p.Item(id, 0); {
		case err != nil:
			return err
		case it == nil:
			return p.NoSuchItem("--decide", id)
		case choice != action.Reclaim:
			return fmt.Errorf("--decide %s: deploy only takes reclaim. Use recover for the other answers", d)
		case physical != "" && physical != it.Physical:
			return app.Blocked("--decide %s: the plan would reclaim %s, not %s", id, it.Physical, physical)
		}
		g.Give(id, plan.GrantReclaim)
	}
	return nil
}

// dropSpentApprovals lets the same command run again after a kill, when some of what it names is gone. A typo stays an error,
// except for a throwaway stack, whose deploy may have ended early. This can only approve less.
func (s *session) dropSpentApprovals(ctx context.Context, p *plan.Plan) {
	present := sync.OnceValue(p.Names)
	removed := sync.OnceValue(func() *names.Table { return s.app.RemovedNames(ctx, p.Stack) })
	for _, ids := range []*[]string{&s.opt.deletes, &s.opt.losses, &s.opt.probablyYours} {
		*ids = lists.Filter(*ids, func(id string) bool {
			absent := !isPattern(id) && present().Lookup(id) == nil
			spent := absent && (s.app.DestroysThrowaway() || removed().Lookup(id) != nil)
			if spent {
				s.note("%v", p.NoSuchItem("skipping the approval of", id))
			}
			return !spent
		})
	}
}

// dropSpentSelection takes what an earlier run has removed out of --only, and reports whether that leaves nothing to do.
func (s *session) dropSpentSelection(ctx context.Context, p *plan.Plan) (allSpent bool) {
	if len(s.opt.Only) == 0 {
		return false
	}
	_, unknown := p.WithDependencies(s.opt.Only)
	removed := sync.OnceValue(func() *names.Table { return s.app.RemovedNames(ctx, p.Stack) })
	s.opt.Only = lists.Filter(s.opt.Only, func(id string) bool {
		spent := slices.Contains(unknown, id) && len(removed().Lookup(id))+len(removed().Under(id)) > 0
		if spent {
			s.note("--only %s: it is removed already", id)
		}
		return !spent
	})
	return len(s.opt.Only) == 0
}

var grantEffects = map[plan.Grant]string{
	plan.GrantAdopt: "take it over", plan.GrantReplace: "replace it", plan.GrantDelete: "delete it", plan.GrantReclaim: "ask about it",
}

// grants returns what the flags allow of a plan.
func (s *session) grants(p *plan.Plan) (plan.Grants, error) {
	s.names = p.Names()
	mayUse := func(id string, grant plan.Grant) bool {
		return p.Any(func(it *plan.Item) bool { return it.ID == id && it.MayUse(grant) })
	}
	if err := s.opt.resolveNames(s.names, mayUse); err != nil {
		return nil, err
	}
	given, err := s.opt.grants(p)
	if err != nil {
		return nil, err
	}
	s.noteNeedless(p, given)
	return given, s.giveByKind(p, given)
}

// usedGrants returns those of the given grants that the plan has a use for. It leaves out --yes, which is never needless.
func usedGrants(p *plan.Plan, given plan.Grants) plan.Grants {
	used := plan.Grants{}
	for i := range p.Items {
		it := &p.Items[i]
		for grant := range given[it.ID] {
			// --allow-replace also finishes a replacement, and is how delete-first is given.
			viaReplace := (it.MayUse(plan.GrantDelete) && given[it.ID][plan.GrantDelete]) || it.MayUse(plan.GrantDeleteFirst)
			hasUse := it.MayUse(grant) || (grant == plan.GrantReplace && viaReplace)
			if hasUse && grant != plan.GrantChange {
				used.Give(it.ID, grant)
			}
		}
	}
	return used
}

// noteNeedless names the approvals that have no effect. They are no error, because pipelines repeat their flags.
func (s *session) noteNeedless(p *plan.Plan, given plan.Grants) {
	used := usedGrants(p, given)
	for _, id := range slices.Sorted(maps.Keys(given)) {
		for _, grant := range lists.SortedKeys(given[id]) {
			switch {
			case grant == plan.GrantChange, used[id][grant]:
			case grantEffects[grant] != "" && p.Any(func(it *plan.Item) bool { return it.ID == id && it.Action == action.Blocked }):
				s.note("%s %s has no effect while %s is blocked", grant.Flag(), id, id)
			case grantEffects[grant] != "":
				s.note("%s %s has no effect: this plan does not %s", grant.Flag(), id, grantEffects[grant])
			case grant == plan.GrantDeleteFirst && used[id][plan.GrantReplace]:
				s.note("--allow-replace %s=delete-first allows that order but does not force it: this plan creates the new %s first. "+
					"To delete the old one first: %s", id, id, s.app.Line("destroy", p.Stack.String(), "--only", id))
			}
		}
	}
}
