package cli

import (
	"cmp"
	"fmt"
	"maps"
	"slices"

	"reclaim/engine/command"
	"reclaim/engine/plan"
	"reclaim/engine/record"
	"reclaim/engine/resource"
	"reclaim/ui/app"
)

// consent is what the flags allow. --yes covers creates, updates and safe recovery (S19); the rest has its own flags.
type consent struct {
	yes                                              bool
	replaces, deletes, losses, probablyYours, decide []string
	takeOvers                                        map[string]string
}

// grants checks the flags against a plan. An unknown ID is an error, since it may be a typo for another.
func (c *consent) grants(p *plan.Plan) (app.Grants, error) {
	g := app.Grants{}
	if c.yes {
		g.GiveAll(p, plan.GrantChange)
	}
	give := func(grant plan.Grant, ids []string) error {
		for _, id := range ids {
			switch {
			case id == "*" && grant == plan.GrantDelete:
				g.GiveAll(p, grant)
			case p.Item(id, 0) == nil:
				return app.NotInPlan(p, grant.Flag(), id)
			default:
				g.Give(id, grant)
			}
		}
		return nil
	}
	for id, physical := range c.takeOvers {
		grant := plan.GrantAdopt
		if it := p.Item(id, 0); it != nil && it.Physical == physical && slices.Contains(it.Needs, plan.GrantReclaim) {
			grant = plan.GrantReclaim // the named resource turned out to be ours
		}
		g.Give(id, grant)
	}
	return g, cmp.Or(give(plan.GrantDataLoss, c.losses),
		give(plan.GrantPresumed, c.probablyYours),
		give(plan.GrantDelete, c.deletes), c.giveReplacements(p, g), c.giveReclaims(p, g))
}

func (c *consent) giveReplacements(p *plan.Plan, g app.Grants) error {
	replaces, err := idValues("--allow-replace", c.replaces)
	for id, order := range replaces {
		switch {
		case p.Item(id, 0) == nil:
			return app.NotInPlan(p, "--allow-replace", id)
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
func (c *consent) giveReclaims(p *plan.Plan, g app.Grants) error {
	for _, d := range c.decide {
		id, choice, physical, err := parseDecision(d)
		switch it := p.Item(id, 0); {
		case err != nil:
			return err
		case it == nil:
			return app.NotInPlan(p, "--decide", id)
		case choice != record.Reclaim:
			return fmt.Errorf("--decide %s: deploy only takes reclaim. Use recover for the other answers", d)
		case physical != "" && physical != it.Physical:
			return app.Blocked("--decide %s: the plan would reclaim %s, not %s", id, it.Physical, physical)
		}
		g.Give(id, plan.GrantReclaim)
	}
	return nil
}

// noteUnused reports approvals that a plan does not need. They are no error, because pipelines repeat their flags.
func (s *session) noteUnused(p *plan.Plan, given app.Grants) {
	used := app.Grants{}
	for i := range p.Items {
		if it := &p.Items[i]; given[it.ID] != nil {
			used.Give(it.ID, app.Usable(it)...)
		}
	}
	for _, id := range slices.Sorted(maps.Keys(given)) {
		for _, f := range []struct {
			grant  plan.Grant
			action string
		}{
			{plan.GrantAdopt, "take it over"}, {plan.GrantReplace, "replace it"},
			{plan.GrantDelete, "delete it"}, {plan.GrantReclaim, "ask about it"},
		} {
			if given[id][f.grant] && !used[id][f.grant] {
				s.note("%s %s has no effect: this plan does not %s", f.grant.Flag(), id, f.action)
			}
		}
		if given[id][plan.GrantDeleteFirst] && !used[id][plan.GrantDeleteFirst] && used[id][plan.GrantReplace] {
			s.note("--allow-replace %s=delete-first allows that order but does not force it: this plan creates the new %s first. "+
				"To delete the old one first: %s", id, id, s.app.Line("destroy", p.Stack.String(), "--only", id))
		}
	}
}

// checkScope fails if --scope names another account or region than calls go to.
func (s *session) checkScope(scope resource.Scope) error {
	if s.app.Scope == "" || app.ScopeMatches(s.app.Scope, scope) {
		return nil
	}
	return fmt.Errorf("--scope says %s, but calls go to %s. Nothing was changed", s.app.Scope, scope)
}

// checkUnattended checks --scope. Without a terminal it also names all missing flags at once; more are optional ones.
func (s *session) checkUnattended(yes bool, scope resource.Scope, more string) error {
	if err := s.checkScope(scope); err != nil || s.interactive() {
		return err
	}
	var missing []string
	if !yes {
		missing = append(missing, "--yes")
	}
	if s.app.Scope == "" {
		missing = append(missing, app.ScopeArgs(scope)...)
	}
	if len(missing) == 0 {
		return nil
	}
	if more != "" {
		more = "; to allow the rest, also add " + more
	}
	return noTerminal(command.Shell(missing...) + more)
}

func noTerminal(flags string) error {
	return fmt.Errorf("there is no terminal to ask on: add %s", flags)
}
