package text

import (
	"fmt"
	"strings"

	"reclaim/engine/plan"
	"reclaim/ui/text/clean"
	"reclaim/ui/text/describe"
)

// Drift shows the resources that differ from their records, and counts the rest.
func (pg Page) Drift(d *plan.Drift, next []string) string {
	w := pg.open()
	w.line(w.paint(bold, "drift  "+clean.Clean(d.Stack.String())))
	for _, n := range d.Notes {
		w.para(0, warn, "note: "+n)
	}
	counts := map[plan.DriftState]int{}
	for _, st := range plan.DriftStates() {
		for i := range d.Items {
			if it := &d.Items[i]; it.State == st {
				counts[st]++
				w.drifted(it)
			}
		}
	}
	w.driftOutside(d)
	w.line()
	w.line(w.driftCounts(counts, len(d.Items)))
	w.next("next:", next)
	return w.String()
}

func (w *page) driftCounts(n map[plan.DriftState]int, total int) string {
	if total == 0 {
		return "Nothing is recorded."
	}
	if n[plan.DriftNone] == total {
		return fmt.Sprintf("No drift: %s as recorded.", Plural(total, "resource is", "resources are"))
	}
	var parts []string
	for _, st := range plan.DriftStates() {
		if n[st] > 0 {
			parts = append(parts, fmt.Sprintf("%d %s", n[st], st))
		}
	}
	return strings.Join(parts, ", ") + "."
}

func driftTone(s plan.DriftState) tone {
	switch {
	case s == plan.DriftNone:
		return faint
	case s == plan.DriftWaiting:
		return warn
	default:
		return bad
	}
}

func (w *page) drifted(it *plan.DriftItem) {
	if (it.State == plan.DriftNone || it.State == plan.DriftOutside) && !w.All {
		return
	}
	w.line()
	w.line(w.paint(driftTone(it.State), fit(string(it.State), 16)), clean.Clean(it.ID), "  ", clean.Clean(it.Type), "  ", clean.Clean(it.Physical))
	if it.Detail != "" {
		w.para(3, plain, it.Detail)
	}
	changes := describe.FieldChanges(it.Fields)
	for i, c := range changes {
		// Drift goes from what was deployed to what is there now, the reverse of a plan.
		reversed := *c.Field
		reversed.Observed, reversed.Desired = c.Field.Recorded, c.Field.Observed
		changes[i] = describe.ChangeOf(&reversed)
	}
	w.fields(it.Fields, changes)
	w.equalSettings(it.Matches)
}
