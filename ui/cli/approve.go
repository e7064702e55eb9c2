package cli

import (
	"context"
	"fmt"
	"slices"
	"strconv"

	"reclaim/engine/app"
	"reclaim/engine/deploy"
	"reclaim/engine/model/action"
	"reclaim/engine/model/names"
	"reclaim/engine/plan"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// approve asks for the grants that the flags do not give. It fails if nothing would run.
func (s *session) approve(ctx context.Context, p *plan.Plan, g deploy.Grants) error {
	err := s.checkUnattended(s.opt.yes, p.Stack.Scope, app.MissingFlags(g, p))
	if err == nil && !s.opt.yes {
		err = s.askGrants(ctx, p, g)
	}
	switch missing := app.MissingFlags(g, p); {
	case err != nil:
		return err
	case g.CoversAny(p) && !g.OnlyLetsGo(p):
		if missing != "" {
			s.flushText()
			s.note("some changes are left out; to allow them, add %s", missing)
		}
		return nil
	case !s.opt.yes:
		return errNotApproved
	case s.interactive():
		return fmt.Errorf("%w; to allow it, add %s", errNotApproved, missing)
	default:
		return app.Blocked("%w; to allow it, add %s", errNotApproved, missing)
	}
}

// askGrants asks once for ordinary changes, once for deletions, and then for each other risk by itself.
func (s *session) askGrants(ctx context.Context, p *plan.Plan, g deploy.Grants) error {
	asked := []plan.Grant{plan.GrantChange, plan.GrantDelete}
	for _, grant := range asked {
		if err := s.askForAll(ctx, p, g, grant); err != nil {
			return err
		}
	}
	for _, grant := range []plan.Grant{plan.GrantReplace, plan.GrantDeleteFirst, plan.GrantAdopt, plan.GrantReclaim,
		plan.GrantPresumed, plan.GrantDataLoss} {
		for _, it := range g.Lacking(p, grant) {
			if slices.ContainsFunc(it.Needs, func(need plan.Grant) bool { return slices.Contains(asked, need) && !g[it.ID][need] }) {
				continue // the user has already refused this resource
			}
			yes, err := s.confirm(ctx, grantQuestion(grant, it, s.names), s.names.Typed(it.ID))
			if err != nil {
				return err
			}
			if yes {
				g.Give(it.ID, grant)
			}
		}
		asked = append(asked, grant)
	}
	return nil
}

func (s *session) askForAll(ctx context.Context, p *plan.Plan, g deploy.Grants, grant plan.Grant) error {
	items := g.Lacking(p, grant)
	ids := lists.Map(items, func(it *plan.Item) string { return s.names.Typed(it.ID) })
	n := len(ids)
	if n == 0 {
		return nil
	}
	slices.Sort(ids)
	ids = slices.Compact(ids)
	question, all := fmt.Sprintf("Apply %s?", words.Count(n, "change")), "yes"
	switch {
	case grant == plan.GrantDelete:
		question, all = fmt.Sprintf("Delete %s (%s)? This cannot be undone.", words.Count(n, "resource"), app.ShortList(ids)), ids[0]
	case !slices.ContainsFunc(items, func(it *plan.Item) bool { return it.Action != action.Retain }):
		question = fmt.Sprintf("Stop managing %s? This deletes nothing.", app.ShortList(ids))
	case g.MissingFlags(p) != "":
		question = fmt.Sprintf("Apply %s (%s)? Questions about the risky ones follow.", words.Count(n, "change"), app.ShortList(ids))
	}
	if n > 1 && (s.plain || grant == plan.GrantDelete) { // typing the number shows that the user knows how many
		all = strconv.Itoa(n)
	}
	picked, err := s.confirmSome(ctx, question, all, ids)
	chosen := map[string]bool{}
	for _, name := range picked {
		chosen[name] = true
	}
	for _, it := range items {
		if chosen[s.names.Typed(it.ID)] {
			g.Give(it.ID, grant)
		}
	}
	return err
}

func grantQuestion(grant plan.Grant, it *plan.Item, table *names.Table) string {
	name := table.Of(it.ID) + " (" + it.ExistingID() + ")"
	switch grant {
	case plan.GrantReplace:
		return fmt.Sprintf("Replace %s? %s", name, it.OldFate)
	case plan.GrantDeleteFirst:
		return fmt.Sprintf("Delete %s before the new one is created? Until then there is none.", name)
	case plan.GrantAdopt:
		return fmt.Sprintf("Take over %s? Nothing proves that it is yours.", name)
	case plan.GrantReclaim:
		return fmt.Sprintf("Reclaim %s? %s", name, table.In(it.Detail))
	case plan.GrantPresumed:
		return fmt.Sprintf("%s is only probably yours. Continue anyway?", name)
	default:
		return dataQuestion(table.Of(it.ID), it.ExistingID(), it.Loss)
	}
}

func dataQuestion(id, physical, data string) string {
	return fmt.Sprintf("%s (%s) loses %s. Destroy this data?", id, physical, words.All(data))
}
