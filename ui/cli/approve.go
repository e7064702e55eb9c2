package cli

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"

	"github.com/spf13/pflag"

	"reclaim/engine/command"
	"reclaim/engine/deploy"
	"reclaim/engine/plan"
	"reclaim/engine/record"
	"reclaim/engine/resource"
	"reclaim/ui/text"
)

// consent is what the command line allows. --yes allows creates, updates and what SAFETY S19 lets a run do by itself;
// everything else has its own flag.
type consent struct {
	yes                                        bool
	scope                                      string
	replaces, deletes, losses, presumed, adopt []string
	decide                                     []string
}

// scopeFlags are the flags of every changing verb.
func (c *consent) scopeFlags(f *pflag.FlagSet) {
	f.BoolVar(&c.yes, "yes", false, "go on without asking; never gives deletes, replacements, adoptions or data away")
	f.StringVar(&c.scope, "scope", "", "ACCOUNT/REGION that the change must go to; required with --yes and no terminal, but for local stacks")
}

func (c *consent) deleteFlags(f *pflag.FlagSet) {
	f.StringSliceVar(&c.deletes, "allow-delete", nil, "ID whose deletion is allowed; '*' for all of this plan, never their data")
	f.StringSliceVar(&c.losses, "allow-data-loss", nil, "ID whose data may be destroyed")
	f.StringSliceVar(&c.presumed, "allow-presumed", nil, "ID that is only presumed ours and may be deleted, replaced or changed back")
}

// grants is consent resolved against one plan.
type grants map[string]map[plan.Grant]bool

func (g grants) give(id string, gr plan.Grant) {
	if g[id] == nil {
		g[id] = map[plan.Grant]bool{}
	}
	g[id][gr] = true
}

// resolve turns flags into grants. An ID that the plan does not have is an error: it may be a typing mistake for another.
func (c *consent) resolve(p *plan.Plan) (grants, error) {
	g := grants{}
	for _, f := range []struct {
		flag  string
		ids   []string
		grant plan.Grant
	}{
		{"--allow-data-loss", c.losses, plan.GrantDataLoss}, {"--allow-presumed", c.presumed, plan.GrantPresumed},
		{"--allow-delete", c.deletes, plan.GrantDelete},
	} {
		for _, id := range f.ids {
			if id == "*" && f.grant == plan.GrantDelete {
				g.giveAll(p, f.grant)
				continue
			}
			if p.Item(id, 0) == nil {
				return nil, notInPlan(p, f.flag, id)
			}
			g.give(id, f.grant)
		}
	}
	return g, c.resolveValues(p, g)
}

// notInPlan is the error of a flag that names a resource which the plan does not have.
func notInPlan(p *plan.Plan, flag, id string) error {
	if id == "*" {
		return usage("%s takes no '*': name each resource", flag)
	}
	var known []string
	for i := range p.Items {
		known = append(known, p.Items[i].ID)
	}
	return usage("%s %s: the plan has no such resource%s", flag, id, nearest(id, known))
}

func (g grants) giveAll(p *plan.Plan, gr plan.Grant) {
	for i := range p.Items {
		if slices.Contains(p.Items[i].Needs, gr) {
			g.give(p.Items[i].ID, gr)
		}
	}
}

// resolveValues reads the flags of the form ID=VALUE.
func (c *consent) resolveValues(p *plan.Plan, g grants) error {
	replaces, err := idValues("--allow-replace", c.replaces)
	if err != nil {
		return err
	}
	for id, how := range replaces {
		switch {
		case p.Item(id, 0) == nil:
			return notInPlan(p, "--allow-replace", id)
		case how == "":
		case how == string(plan.DeleteFirst):
			g.give(id, plan.GrantDeleteFirst)
		default:
			return usage("--allow-replace %s=%s: want %s or nothing after the ID", id, how, plan.DeleteFirst)
		}
		g.give(id, plan.GrantReplace)
	}
	adopts, err := idValues("--adopt", c.adopt)
	if err != nil {
		return err
	}
	for id, physical := range adopts {
		grant := plan.GrantAdopt
		if it := p.Item(id, 0); it != nil && it.Physical == physical && slices.Contains(it.Needs, plan.GrantReclaim) {
			grant = plan.GrantReclaim // the object that was named turns out to be ours
		}
		g.give(id, grant)
	}
	return c.resolveDecisions(p, g)
}

// resolveDecisions reads --decide of deploy: only a reclaim that is to be reviewed can be approved there.
func (c *consent) resolveDecisions(p *plan.Plan, g grants) error {
	for _, d := range c.decide {
		id, choice, physical, err := parseDecision(d)
		if err != nil {
			return err
		}
		it := p.Item(id, 0)
		switch {
		case it == nil:
			return notInPlan(p, "--decide", id)
		case choice != record.Reclaim:
			return usage("--decide %s=%s: deploy takes reclaim only; the other choices belong to recover", id, choice)
		case physical != "" && physical != it.Physical:
			return withExit(deploy.ExitBlocked, fmt.Errorf("--decide %s: the plan would reclaim %s, not %s", id, it.Physical, physical))
		}
		g.give(id, plan.GrantReclaim)
	}
	return nil
}

// parseDecision reads ID=CHOICE[:PHYSICAL].
func parseDecision(s string) (id string, choice record.Choice, physical string, err error) {
	id, rest, ok := strings.Cut(s, "=")
	if !ok || id == "" || rest == "" {
		return "", "", "", usage("--decide %q: want ID=CHOICE or ID=CHOICE:PHYSICAL", s)
	}
	word, physical, _ := strings.Cut(rest, ":")
	return id, record.Choice(word), physical, nil
}

// covers reports whether the item has every grant it needs.
func (g grants) covers(it *plan.Item) bool {
	for _, n := range it.Needs {
		if !g[it.ID][n] {
			return false
		}
	}
	return true
}

// approvals are the grants in the engine's words.
func (g grants) approvals(p *plan.Plan) []deploy.Approval {
	var out []deploy.Approval
	for i := range p.Items {
		it := &p.Items[i]
		if !it.CanRun() {
			continue
		}
		a := deploy.Approval{ID: it.ID, Gen: it.Gen}
		needs := it.Needs
		if it.MayBeReplaced() { // what was said of a replacement that may turn out to be one counts then
			needs = append(slices.Clone(needs), plan.GrantReplace, plan.GrantDeleteFirst, plan.GrantDataLoss, plan.GrantPresumed)
		}
		for _, n := range needs {
			if g[it.ID][n] {
				a.Grants = append(a.Grants, n)
			}
		}
		out = append(out, a)
	}
	return out
}

// missing are the flags that would let the rest of the plan run.
func (g grants) missing(p *plan.Plan) []string {
	var out []string
	for i := range p.Items {
		it := &p.Items[i]
		if !it.CanRun() {
			continue
		}
		out = append(out, text.NeedFlags(it, g[it.ID])...)
	}
	slices.Sort(out)
	return slices.Compact(out)
}

// checkScope compares --scope with where calls really go. Without a terminal a stack in a cloud needs it.
func (s *session) checkScope(c *consent, sc resource.Scope) error {
	if err := c.elsewhere(sc); err != nil {
		return err
	}
	if flag := s.scopeFlag(c, sc); flag != "" {
		return usage("there is no terminal to ask on: add %s to say where the change may go", flag)
	}
	return nil
}

// elsewhere is an error when --scope names another place than calls go to.
func (c *consent) elsewhere(sc resource.Scope) error {
	if c.scope == "" || c.scope == sc.String() || c.scope == shortScope(sc) {
		return nil
	}
	return withExit(deploy.ExitError, fmt.Errorf("--scope says %s, but calls go to %s; nothing was changed", c.scope, sc))
}

// scopeFlag is the flag that has to say where the change may go; "" when it is given, or not needed.
func (s *session) scopeFlag(c *consent, sc resource.Scope) string {
	if c.scope != "" || sc.IsLocal() || s.asks() {
		return ""
	}
	return "--scope " + sc.String()
}

// approve asks for what the flags do not give, or, without a terminal, says which flag is missing. It is an error when
// nothing is left to run.
func (s *session) approve(ctx context.Context, c *consent, p *plan.Plan) (grants, error) {
	g, err := c.resolve(p)
	if err != nil {
		return nil, err
	}
	if err := c.elsewhere(p.Stack.Scope); err != nil {
		return nil, err
	}
	if c.yes {
		g.giveAll(p, plan.GrantChange)
	}
	if !s.asks() {
		if err := s.wants(c, p, g.missing(p)); err != nil {
			return nil, err
		}
		return g, g.some(p, deploy.ExitBlocked, false)
	}
	s.flushText()
	if !c.yes {
		if err := s.askAll(ctx, s.asker(), p, g); err != nil {
			return nil, err
		}
	}
	return g, g.some(p, deploy.ExitError, !c.yes)
}

// wants names, all at once, the flags without which nothing runs where nobody can be asked, and those that allow the rest.
func (s *session) wants(c *consent, p *plan.Plan, rest []string) error {
	var flags []string
	if !c.yes {
		flags = append(flags, "--yes")
	}
	if f := s.scopeFlag(c, p.Stack.Scope); f != "" {
		flags = append(flags, f+" to say where the change may go")
	}
	if len(flags) == 0 {
		return nil
	}
	more := ""
	if len(rest) > 0 {
		more = "; and for what --yes does not allow: " + flagList(rest)
	}
	return usage("there is no terminal to ask on: add %s%s", strings.Join(flags, " "), more)
}

// some is an error with the code unless something of the plan can run with these grants. Who was asked has said no, and needs no flags.
func (g grants) some(p *plan.Plan, code int, asked bool) error {
	if slices.ContainsFunc(p.Items, func(it plan.Item) bool { return it.CanRun() && g.covers(&it) }) {
		return nil
	}
	add := ""
	if left := g.missing(p); !asked && len(left) > 0 {
		add = "; to allow it, add " + flagList(left)
	}
	return withExit(code, fmt.Errorf("nothing was approved, and nothing was changed%s", add))
}

// flagList is a list of flags as they are typed: the IDs of one that takes several are together, and many deletions are all of them.
func flagList(flags []string) string {
	out := slices.DeleteFunc(slices.Clone(flags), allows)
	if words := allowed(flags); len(words) > 0 {
		out = append(out, command.Shell(words...))
	}
	return strings.Join(out, " ")
}

// allows reports whether a flag is one that allows something of an ID.
func allows(flag string) bool { return strings.HasPrefix(flag, "--allow-") }

// allowed are the flags that allow something, as words: each once, with all its IDs.
func allowed(flags []string) []string {
	ids, out := map[string][]string{}, []string{}
	for _, f := range flags {
		if name, id, _ := strings.Cut(f, " "); allows(f) {
			ids[name] = append(ids[name], id)
		}
	}
	for _, name := range slices.Sorted(maps.Keys(ids)) {
		list := strings.Join(ids[name], ",")
		if name == "--allow-delete" && len(ids[name]) > namedAtOnce {
			list = "*"
		}
		out = append(out, name, list)
	}
	return out
}

// flushText prints the text so far, so that it stands before a question or a run.
func (s *session) flushText() {
	if s.json {
		return
	}
	fmt.Fprint(s.out, s.rep.text)
	s.out.Flush()
	s.rep.text = ""
}

// asked are the grants that are asked for one resource at a time, in the order of the questions.
var asked = []plan.Grant{plan.GrantReplace, plan.GrantDeleteFirst, plan.GrantAdopt, plan.GrantReclaim, plan.GrantPresumed, plan.GrantDataLoss}

// askAll asks once for ordinary changes, once for all deletions (either way for all of them, or for some by ID), and for each
// replacement, adoption and loss apart. Who has refused one of a resource's questions is not asked the others.
func (s *session) askAll(ctx context.Context, q *asker, p *plan.Plan, g grants) error {
	if n := g.without(p, plan.GrantChange); len(n) > 0 {
		all := "yes"
		if s.plain && len(n) > 1 { // as in the full-screen interface: who approves many says how many
			all = strconv.Itoa(len(n))
		}
		picked, err := q.some(ctx, g.changeQuestion(p, n), all, idsOf(n))
		if err != nil {
			return err
		}
		for _, id := range picked {
			g.give(id, plan.GrantChange)
		}
	}
	if err := askDeletes(ctx, q, p, g); err != nil {
		return err
	}
	for i, gr := range asked {
		before := append([]plan.Grant{plan.GrantChange, plan.GrantDelete}, asked[:i]...)
		for _, it := range g.without(p, gr) {
			if slices.ContainsFunc(it.Needs, func(n plan.Grant) bool { return slices.Contains(before, n) && !g[it.ID][n] }) {
				continue
			}
			yes, err := q.typed(ctx, grantQuestion(gr, it), it.ID)
			if err != nil {
				return err
			}
			if yes {
				g.give(it.ID, gr)
			}
		}
	}
	return nil
}

// changeQuestion asks for the ordinary changes. Where more is asked about than those, it says which they are and what comes after.
func (g grants) changeQuestion(p *plan.Plan, ordinary []*plan.Item) string {
	later := map[plan.Action]int{}
	for i := range p.Items {
		if it := &p.Items[i]; it.CanRun() && !slices.Contains(it.Needs, plan.GrantChange) && !g.covers(it) {
			later[it.Action]++
		}
	}
	if len(later) == 0 {
		return fmt.Sprintf("Carry out %s?", text.Plural(len(ordinary), "change", "changes"))
	}
	var list, more []string
	for _, it := range ordinary {
		list = append(list, string(it.Action)+" "+it.ID)
	}
	after, are := "it", "is"
	if len(list) > 1 {
		after = "them"
	}
	for _, k := range []struct {
		action plan.Action
		noun   string
	}{{plan.Delete, "deletion"}, {plan.Replace, "replacement"}, {plan.Adopt, "adoption"}, {plan.Reclaim, "reclaim"}} {
		if n := later[k.action]; n > 0 {
			more = append(more, text.Plural(n, k.noun, k.noun+"s"))
		}
		if later[k.action] > 1 || len(more) > 1 {
			are = "are"
		}
	}
	return fmt.Sprintf("Carry out the %s (%s)? %s %s asked about after %s.", text.Plural(len(list), "ordinary change", "ordinary changes"), some(list),
		strings.Join(more, " and "), are, after)
}

// without are the items that need a grant and do not have it.
func (g grants) without(p *plan.Plan, gr plan.Grant) []*plan.Item {
	var out []*plan.Item
	for i := range p.Items {
		it := &p.Items[i]
		if it.CanRun() && slices.Contains(it.Needs, gr) && !g[it.ID][gr] {
			out = append(out, it)
		}
	}
	return out
}

func idsOf(items []*plan.Item) []string {
	ids := map[string]bool{}
	for _, it := range items {
		ids[it.ID] = true
	}
	return slices.Sorted(maps.Keys(ids))
}

// askDeletes asks for all deletions at once: for one by its ID, for several by their number, or for some of them by ID.
func askDeletes(ctx context.Context, q *asker, p *plan.Plan, g grants) error {
	list := g.without(p, plan.GrantDelete)
	if len(list) == 0 {
		return nil
	}
	ids := idsOf(list)
	want := list[0].ID
	if len(list) > 1 {
		want = strconv.Itoa(len(list))
	}
	picked, err := q.some(ctx, fmt.Sprintf("Delete %s (%s)? It cannot be undone.", text.Plural(len(list), "resource", "resources"),
		some(ids)), want, ids)
	for _, id := range picked {
		g.give(id, plan.GrantDelete)
	}
	return err
}

func grantQuestion(gr plan.Grant, it *plan.Item) string {
	name := it.ID + " " + it.There()
	switch gr {
	case plan.GrantReplace:
		return fmt.Sprintf("Replace %s? %s", name, it.OldFate)
	case plan.GrantDeleteFirst:
		return fmt.Sprintf("Delete %s before the new one is made? There is a gap without it.", name)
	case plan.GrantAdopt:
		return fmt.Sprintf("Adopt %s, which nothing proves to be ours?", name)
	case plan.GrantReclaim:
		return fmt.Sprintf("Reclaim %s? %s", name, it.Detail)
	case plan.GrantPresumed:
		return fmt.Sprintf("%s is only presumed ours. Go on all the same?", name)
	default:
		return fmt.Sprintf("Destroy the data of %s: %s?", name, it.Loss)
	}
}
