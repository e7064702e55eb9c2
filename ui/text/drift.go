package text

import (
	"cmp"
	"fmt"

	"reclaim/engine/diff"
	"reclaim/engine/model/names"
	"reclaim/engine/model/verdict"
	"reclaim/engine/plan"
	"reclaim/engine/redact"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
	"reclaim/ui/text/describe"
)

// This file prints the result of "reclaim drift", which has three parts:
//   - resources that differ from what was deployed (drifted);
//   - values that somebody has set although the template does not have them, which no deploy undoes (outside);
//   - values that something else manages, such as auto scaling (managed.go).
//
// Plans print the last two parts too.

// Drift shows the resources that differ from their records, and counts the rest.
func (pg Page) Drift(d *plan.Drift, next []string) string {
	d, hidden := redact.ApplyCounting(pg.Mask, d)
	w := pg.open()
	w.line(bold, "drift  "+d.Stack.String())
	table := d.Names()
	w.notes(lists.Map(d.Notes, table.In))
	var counts []string
	var outside []outsideValues
	var managed []managedValue
	for _, state := range plan.DriftStates() {
		items := lists.Where(d.Items, func(it *plan.DriftItem) bool { return it.State == state })
		for _, it := range items {
			w.drifted(it, table)
			outside = addOutsideValues(outside, table.Of(it.ID), it.Type, it.Fields)
			managed = addManaged(managed, table.Of(it.ID), describe.Managed(it.Fields))
		}
		switch n := len(items) - len(lists.Filter(items, isNotCompared)); {
		case n == 0:
		case state == verdict.DriftNone && n == len(d.Items):
			counts = append(counts, "No drift: "+words.Plural(n, "resource is", "resources are")+" as recorded")
		default:
			counts = append(counts, fmt.Sprint(n, " ", state))
		}
	}
	if n := len(lists.Where(d.Items, isNotCompared)); n > 0 {
		counts = append(counts, notCompared(n))
	}
	w.outside(outside)
	w.managed(managed)
	w.section(plain, cmp.Or(words.Join(", ", counts...), "Nothing is recorded")+".")
	w.unread(describe.UnreadOfDrift(d))
	w.para(0, faint, describe.HiddenValues(hidden, "--all"))
	w.next(next)
	return w.String()
}

// isNotCompared reports whether a resource is as recorded only as far as it could be read.
func isNotCompared(it *plan.DriftItem) bool {
	return it.State == verdict.DriftNone && describe.HasUnreadDrift(it)
}

var driftTones = map[verdict.Kind]tone{verdict.DriftNone: faint, verdict.NotVisible: warn, verdict.DriftOwesWork: warn,
	verdict.DriftUnchecked: warn}

func (w *page) drifted(it *plan.DriftItem, table *names.Table) {
	if (it.State == verdict.DriftNone || it.State == verdict.DriftOutside) && !w.All {
		return
	}
	w.blank()
	state := string(it.State)
	if isNotCompared(it) {
		state = "not compared"
	}
	w.line(cmp.Or(driftTones[it.State], bad), fit(state, 16), words.Join("  ", table.Of(it.ID), it.Type, it.Physical))
	w.para(3, plain, table.In(it.Detail))
	w.details(w.fields(it.Fields, describe.DriftChanges(it.Fields), "")...)
	if it.Matches > 0 {
		equal := words.Plural(it.Matches, "property is", "properties are") + " equal"
		w.details(detail{level: ofSetting, tone: faint, text: equal})
	}
}

// outsideValues lists the values of one resource that were set outside the template.
type outsideValues struct {
	id, typ  string
	settings []string
}

// OutsideCount is "2 values set outside the template".
func OutsideCount(n int) string {
	return words.Count(n, "value") + " set outside the template"
}

func outsideOf(r *describe.Review) (list []outsideValues) {
	for _, s := range r.Stacks {
		for _, it := range lists.Where(s.Plan.Items, hasFields) {
			list = addOutsideValues(list, r.Qualified(s, s.Names.Of(it.ID)), it.Type, it.Fields)
		}
	}
	return list
}

func hasFields(it *plan.Item) bool { return len(it.Fields) > 0 }

func addOutsideValues(list []outsideValues, id, typ string, fields []diff.Field) []outsideValues {
	if settings := lists.Map(plan.Outside(fields), setting); len(settings) > 0 {
		return append(list, outsideValues{id, typ, settings})
	}
	return list
}

// setting returns a field's path. It adds the value only for a top-level scalar or a security group rule, because an
// environment variable that somebody has added may be a secret.
func setting(f diff.Field) string {
	if describe.PlainProperty(&f) {
		return string(f.Path) + " = " + limited(describe.Value(f.Observed))
	}
	return words.Join(" = ", string(f.Path), describe.ObservedRule(&f))
}

func (w *page) outside(list []outsideValues) {
	if w.listOutside(list) {
		w.para(3, faint, "No deploy undoes this. Set it in the template, undo it by hand, or keep it with drift --accept. "+
			"drift --all shows added values, even a secret that somebody copied there.")
	}
}

// listOutside lists the values, and reports whether there are any.
func (w *page) listOutside(list []outsideValues) bool {
	n := 0
	for _, o := range list {
		n += len(o.settings)
	}
	if n == 0 {
		return false
	}
	w.section(warn, OutsideCount(n))
	folded(w, list, foldAbove, "   and %d more; --all lists them", func(o *outsideValues) {
		w.linef("   %s  %s", o.id, o.typ)
		for _, setting := range o.settings {
			w.para(5, plain, setting)
		}
	})
	return true
}

// Accepting lists the values that drift --accept is about to record, below the notes on what it leaves.
func (pg Page) Accepting(d *plan.Drift) string {
	d = redact.Apply(pg.Mask, d)
	w := pg.open()
	var outside []outsideValues
	table := d.Names()
	w.notes(lists.Map(d.Notes, table.In))
	for _, it := range d.SetOutside() {
		outside = addOutsideValues(outside, table.Of(it.ID), it.Type, it.Fields)
	}
	w.listOutside(outside)
	return w.String()
}
