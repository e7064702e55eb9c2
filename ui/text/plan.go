package text

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"reclaim/engine/model/action"
	"reclaim/engine/plan"
	"reclaim/engine/support/command"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
	"reclaim/ui/text/describe"
)

// foldAbove is how many harmless items of one action are listed before the rest is only counted.
const foldAbove = 200

// detailedRows is how many harmless rows of a class a plan may have and still show their settings.
const detailedRows = 50

var actionTones = map[action.Kind]tone{
	action.Blocked: bad, action.Delete: bad, action.Replace: bad,
	action.Update: warn, action.Wait: warn, action.Adopt: warn, action.Retain: warn,
	action.Create: good, action.Reclaim: good, action.Noop: faint,
}

// Plan shows a plan: losses first, equal changes as one row, unchanged resources as a count. next are the commands to suggest.
func (pg Page) Plan(p *plan.Plan, next []string) string {
	w := pg.open()
	w.notes(p.Notes)
	for _, groups := range byClass(p, pg.All) {
		w.class(groups)
	}
	w.outside(outsideOf(p))
	w.managed(managedOf(p))
	w.outputs(p.Outputs)
	w.section(plain, pg.total(p))
	if len(next) > 0 && p.ProposesNames() { // a deploy shows its own plan without next
		w.para(0, faint, words.NamesProposed.With(words.Short(p.Fingerprint)).String())
	}
	w.next(next)
	return pg.PlanHead(p) + w.String()
}

// PlanHead shows a plan's heading and counts.
func (pg Page) PlanHead(p *plan.Plan) string {
	w := pg.open()
	w.line(bold, fmt.Sprintf("plan %s  %s  %s", words.Short(p.Fingerprint), p.Stack, words.Join(" of ", string(p.Verb), p.RolledBackRun)))
	w.linef("made %s%s", words.Stamp(p.MadeAt), when(!w.Now.IsZero(), " ("+words.Age(w.Now, p.MadeAt)+")"))
	if p.Template.Path != "" {
		w.linef("template %s  sha256 %s", p.Template.Path, words.Short(p.Template.SHA256))
	}
	counts := countActions(p, func(a action.Kind, count string) string {
		hint := when(a == action.Noop && !w.All, " (show --all lists them)")
		return w.paint(actionTones[a], w.sign(describe.Sign(&plan.Item{Action: a})+" ", "")+count+hint)
	})
	if len(counts) > 0 {
		w.write(strings.Join(counts, w.sign("  ", ", ")))
	}
	return w.String()
}

// countActions passes counts such as "3 blocked" through format.
func countActions(p *plan.Plan, format func(a action.Kind, count string) string) (out []string) {
	n := p.Counts()
	for _, a := range plan.Actions() {
		if n[a] > 0 {
			out = append(out, format(a, fmt.Sprint(n[a], " ", describe.Action(a))))
		}
	}
	return out
}

// NotBegun is the heading of a run that did not begin, since nothing of its plan can run.
func (pg Page) NotBegun(p *plan.Plan) string {
	w := pg.open()
	w.line(bold, words.Join(" of ", string(p.Verb), p.RolledBackRun)+"  "+p.Stack.String())
	w.notes(p.Notes)
	w.outside(outsideOf(p))
	return w.String()
}

func (w *page) notes(notes []string) {
	for _, note := range notes {
		w.para(0, warn, "note: "+note)
	}
}

// byClass returns a plan's rows, one list for each class.
func byClass(p *plan.Plan, withUnchanged bool) (out [describe.Unchanged + 1][]describe.Group) {
	items := p.Items
	if !withUnchanged && p.Counts()[action.Noop] > len(items)/2 { // then copying the rest takes less memory than describing all
		items = p.Filter(changes).Items
	}
	for _, g := range describe.Groups(items) {
		if withUnchanged || g.Class != describe.Unchanged {
			out[g.Class] = append(out[g.Class], g)
		}
	}
	return out
}

func changes(it *plan.Item) bool { return it.Action != action.Noop }

func losesData(it *plan.Item) bool { return slices.Contains(it.Needs, plan.GrantDataLoss) }

func countItems(groups []describe.Group) (n int) {
	for _, g := range groups {
		n += len(g.Items)
	}
	return n
}

var classTones = map[describe.Class]tone{describe.LosesData: bad, describe.Deletes: bad, describe.Ordinary: bold, describe.Unchanged: faint}

func (w *page) class(groups []describe.Group) {
	if len(groups) == 0 {
		return
	}
	class := groups[0].Class
	w.section(cmp.Or(classTones[class], warn), fmt.Sprint(class.Title(), " ", countItems(groups)))
	detailed := len(groups) <= detailedRows || w.All || class == describe.LosesData
	for i, g := range groups {
		if i == foldAbove && !w.All && (class == describe.Ordinary || class == describe.Blocked) {
			w.linef("and %d more; show --all lists them", countItems(groups[i:]))
			return
		}
		if i > 0 && detailed && class != describe.Unchanged {
			w.blank()
		}
		rows := []describe.Group{g}
		if w.All {
			rows = g.Members()
		}
		for _, row := range rows {
			w.group(row, detailed)
		}
	}
}

func (w *page) group(g describe.Group, detailed bool) {
	it := g.Items[0]
	w.line(actionTones[it.Action], w.sign(fit(g.Sign, 3), "")+fit(describe.Action(it.Action), 9), words.Join("  ", g.Name, g.Noun, w.spoken(g.Row)))
	if it.Action == action.Noop {
		w.details(w.fields(it.Fields, nil)...)
		return
	}
	w.details(reasons(g)...)
	if detailed {
		w.details(w.effects(g)...)
	}
}

const onlyOutputs = "Only outputs change. A deploy saves them."

func (pg Page) total(p *plan.Plan) string {
	switch run, blocked := len(lists.Where(p.Items, (*plan.Item).CanRun)), p.Counts()[action.Blocked]; {
	case run == 0 && blocked == 0:
		outside := p.CountOutside()
		return cmp.Or(when(pg.OnlyOutputs, onlyOutputs), "No changes.") + when(outside > 0, " "+OutsideCount(outside)+".")
	case run == 0:
		return "Nothing can run: " + words.Plural(p.CountBlocked(), "resource is", "resources are") + " blocked."
	default:
		return words.Count(run, "change") + when(blocked > 0, fmt.Sprintf(" can run, %d blocked", blocked)) + "."
	}
}

// OnFailure previews an automatic rollback. dataOf names a type's data, or "". losses are the IDs whose data may be deleted.
func (pg Page) OnFailure(p *plan.Plan, dataOf func(typ string) string, losses []string) string {
	var deleted, kept []string
	creates := func(it *plan.Item) bool {
		return it.Action == action.Create || it.Action == action.Replace || it.Action == action.Wait
	}
	for _, it := range lists.Where(p.Items, creates) {
		if data := dataOf(it.Type); data != "" && !slices.Contains(losses, it.ID) {
			kept = append(kept, it.ID+" (has "+data+": "+command.Shell(it.Approval(plan.GrantDataLoss)...)+")")
		} else {
			deleted = append(deleted, it.ID)
		}
	}
	w := pg.open()
	w.line(warn, "if a resource fails: rollback")
	w.facts(2, 10).add("deleted", strings.Join(deleted, ", "))
	w.facts(2, 10).add("kept", strings.Join(kept, ", "))
	w.para(2, plain, when(len(deleted)+len(kept) == 0, "nothing: this plan creates nothing"))
	w.para(2, plain, "A rollback deletes what this run has created, newest first, and goes back to replaced resources that still exist. "+
		"It does not undo updates or deletions.")
	return w.String()
}
