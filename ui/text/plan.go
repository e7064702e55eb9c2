package text

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"reclaim/engine/command"
	"reclaim/engine/plan"
	"reclaim/engine/words"
	"reclaim/ui/text/clean"
	"reclaim/ui/text/describe"
)

// foldAbove is how many harmless items of one action are listed before the rest is only counted.
const foldAbove = 200

// detailedRows is how many harmless rows of a class a plan may have and still show their settings.
const detailedRows = 50

func toneOf(a plan.Action) tone {
	switch a {
	case plan.Blocked, plan.Delete, plan.Replace:
		return bad
	case plan.Update, plan.Wait, plan.Adopt, plan.Retain:
		return warn
	case plan.Create, plan.Reclaim:
		return good
	default:
		return faint
	}
}

// Plan shows a plan: losses first, equal changes as one row, unchanged resources as a count. next are the commands to suggest.
func (pg Page) Plan(p *plan.Plan, next []string) string {
	w := pg.open()
	w.removes = p.Verb != plan.VerbDeploy
	w.planHead(p)
	for _, n := range p.Notes {
		w.para(0, warn, "note: "+n)
	}
	for _, groups := range byClass(p) {
		w.class(groups)
	}
	w.planOutside(p)
	w.outputs(p.Outputs)
	w.total(p)
	w.next("next:", next)
	return w.String()
}

// PlanHead shows a plan's heading and counts.
func (pg Page) PlanHead(p *plan.Plan) string {
	w := pg.open()
	w.planHead(p)
	return w.String()
}

// NotBegun is the heading of a run that did not begin, since nothing of its plan can run.
func (pg Page) NotBegun(p *plan.Plan) string {
	w := pg.open()
	w.line(w.paint(bold, clean.Clean(planVerb(p)+"  "+p.Stack.String())))
	for _, n := range p.Notes {
		w.para(0, warn, "note: "+n)
	}
	w.planOutside(p)
	return w.String()
}

func planVerb(p *plan.Plan) string {
	if p.Of != "" {
		return string(p.Verb) + " of " + p.Of
	}
	return string(p.Verb)
}

func (w *page) planHead(p *plan.Plan) {
	w.line(w.paint(bold, fmt.Sprintf("plan %s  %s  %s", Short(p.Fingerprint), clean.Clean(p.Stack.String()), clean.Clean(planVerb(p)))))
	made := "made " + Stamp(p.MadeAt)
	if !w.Now.IsZero() {
		made += " (" + Age(w.Now, p.MadeAt) + ")"
	}
	w.line(made)
	if p.Template.Path != "" {
		w.line("template ", clean.Clean(p.Template.Path), "  sha256 ", Short(p.Template.SHA256))
	}
	if c := w.counts(p.Counts()); c != "" {
		w.line(c)
	}
}

// counts is "! 3 blocked  + 1 create  = 8 unchanged".
func (w *page) counts(n map[plan.Action]int) string {
	var parts []string
	for _, a := range plan.Actions() {
		if n[a] == 0 {
			continue
		}
		word := describe.Action(a)
		if a == plan.Noop && !w.All {
			word += " (show --all lists them)"
		}
		parts = append(parts, w.paint(toneOf(a), fmt.Sprintf("%s%d %s", w.mark(describe.Sign(&plan.Item{Action: a})+" "), n[a], word)))
	}
	if w.Words {
		return strings.Join(parts, ", ")
	}
	return strings.Join(parts, "  ")
}

// byClass returns a plan's rows, one list for each class.
func byClass(p *plan.Plan) (out [describe.Unchanged + 1][]describe.Group) {
	for _, g := range describe.Groups(p.Items) {
		out[g.Class] = append(out[g.Class], g)
	}
	return out
}

func countItems(groups []describe.Group) (n int) {
	for _, g := range groups {
		n += len(g.Items)
	}
	return n
}

var classTones = map[describe.Class]tone{describe.LosesData: bad, describe.Deletes: bad, describe.Ordinary: bold, describe.Unchanged: faint}

func (w *page) class(groups []describe.Group) {
	if len(groups) == 0 || groups[0].Class == describe.Unchanged && !w.All {
		return
	}
	class := groups[0].Class
	w.line()
	w.line(w.paint(cmp.Or(classTones[class], warn), fmt.Sprint(class.Title(), " ", countItems(groups))))
	detailed := len(groups) <= detailedRows || w.All || class == describe.LosesData
	for i, g := range groups {
		if i == foldAbove && !w.All && (class == describe.Ordinary || class == describe.Blocked) {
			w.linef("and %d more; show --all lists them", countItems(groups[i:]))
			return
		}
		if i > 0 && detailed && class != describe.Unchanged {
			w.line()
		}
		if !w.All {
			w.group(g, detailed)
			continue
		}
		for _, it := range g.Items {
			g.Items, g.Name, g.Row = []*plan.Item{it}, it.ID, describe.Row(it)
			w.group(g, true)
		}
	}
}

func (w *page) group(g describe.Group, detailed bool) {
	it := g.Items[0]
	w.line(w.paint(toneOf(it.Action), w.mark(fit(g.Sign, 3))+fit(describe.Action(it.Action), 9)),
		clean.Clean(g.Name+"  "+g.Noun+"  "+w.spoken(g.Row)))
	if len(g.Items) > 1 {
		w.para(3, plain, words.Some(idsOf(g), detailedRows))
	}
	if it.Action == plan.Noop {
		w.fields(it.Fields, nil)
		return
	}
	w.why(it)
	if !detailed {
		return
	}
	if name := cmp.Or(it.Physical, it.Name); len(g.Items) == 1 && name != "" && it.CanRun() && it.Action != plan.Delete && g.Row != name {
		w.labelled(3, 9, "name", name, plain)
	}
	switch {
	case it.Action == plan.Create:
		w.settings(g)
	case it.Reason != plan.DependencyBlocked || w.All: // its changes depend on the blocked resource
		w.fields(it.Fields, describe.Changes(it))
	}
	if calls := strings.Join(it.Calls, ", "); calls != "" && calls != "create" && calls != "delete" { // those of local types say nothing new
		w.labelled(3, 9, "calls", calls, plain)
	}
	w.needs(it)
}

func idsOf(g describe.Group) (ids []string) {
	for _, it := range g.Items {
		ids = append(ids, it.ID)
	}
	return ids
}

func (w *page) why(it *plan.Item) {
	if loss := describe.Loss(it).Full; loss != "" {
		w.para(3, bad, loss)
	}
	for _, reason := range describe.Reasons(it, words.WaitsForBlocked) {
		w.para(3, plain, reason)
	}
	if len(it.MaybeReplace) > 0 && it.CanRun() {
		w.para(3, warn, "A replacement would need "+command.Shell(it.Approval(plan.GrantReplace)...))
	}
}

// settings lists what a group's creates have in common.
func (w *page) settings(g describe.Group) {
	first, last := g.Items[0].Desired, g.Items[len(g.Items)-1].Desired
	for _, name := range first.Keys() {
		if text := w.shown(first[name]); text == w.shown(last[name]) {
			w.labelled(5, 26, name, text, plain)
		}
	}
}

// needs prints the flags needed besides --yes, on one line for copying. A destroy or rollback asks for its deletions once, elsewhere.
func (w *page) needs(it *plan.Item) {
	if flags := NeedFlags(it, map[plan.Grant]bool{plan.GrantDelete: w.removes}); len(flags) > 0 {
		w.line("   ", fit("needs", 9), clean.Clean(strings.Join(flags, " ")))
	}
}

// NeedFlags are the command-line flags for the grants that an item needs beyond --yes and that are not in given.
func NeedFlags(it *plan.Item, given map[plan.Grant]bool) []string {
	var flags []string
	for pair := range slices.Chunk(it.Approvals(given), 2) {
		flags = append(flags, command.Shell(pair...))
	}
	return flags
}

func (w *page) outputs(outs []plan.Output) {
	if len(outs) == 0 {
		return
	}
	w.line()
	w.line("outputs")
	for _, o := range outs {
		w.labelled(2, 26, o.Name, w.shown(o.Value), plain)
	}
}

func (w *page) total(p *plan.Plan) {
	run := 0
	for i := range p.Items {
		if p.Items[i].CanRun() {
			run++
		}
	}
	w.line()
	switch n := p.Counts()[plan.Blocked]; {
	case run == 0 && n == 0 && p.CountOutside() > 0:
		w.linef("No changes. %s.", OutsideCount(p.CountOutside()))
	case run == 0 && n == 0:
		w.line("No changes.")
	case run == 0:
		w.linef("Nothing can run: %s blocked.", Plural(n, "resource is", "resources are"))
	case n > 0:
		w.linef("%s can run, %d blocked.", Plural(run, "change", "changes"), n)
	default:
		w.linef("%s.", Plural(run, "change", "changes"))
	}
}
