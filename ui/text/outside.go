package text

import (
	"fmt"

	"reclaim/engine/diff"
	"reclaim/engine/plan"
	"reclaim/ui/text/clean"
	"reclaim/ui/text/describe"
)

// outsider is a resource with the fields that were set outside the template.
type outsider struct {
	id, typ string
	fields  []diff.Field
}

// OutsideCount is "2 values set outside the template".
func OutsideCount(n int) string { return Plural(n, "value", "values") + " set outside the template" }

func (w *page) planOutside(p *plan.Plan) {
	var list []outsider
	for i := range p.Items {
		it := &p.Items[i]
		if fields := plan.Outside(it.Fields); len(fields) > 0 {
			list = append(list, outsider{it.ID, it.Type, fields})
		}
	}
	w.outside(list)
}

func (w *page) driftOutside(d *plan.Drift) {
	var list []outsider
	for i := range d.Items {
		it := &d.Items[i]
		if fields := plan.Outside(it.Fields); len(fields) > 0 {
			list = append(list, outsider{it.ID, it.Type, fields})
		}
	}
	w.outside(list)
}

func (w *page) outside(list []outsider) {
	n := 0
	for _, o := range list {
		n += len(o.fields)
	}
	if n == 0 {
		return
	}
	w.line()
	w.line(w.paint(warn, OutsideCount(n)))
	for i, o := range list {
		if i == foldAbove && !w.All {
			w.para(3, faint, fmt.Sprintf("and %d more; --all lists them", len(list)-i))
			break
		}
		w.line("   ", clean.Clean(o.id), "  ", clean.Clean(o.typ))
		for _, f := range o.fields {
			w.para(5, plain, setting(&f))
		}
	}
	w.para(3, faint, "No deploy undoes this. Set it in the template, or undo it by hand. drift --all shows every value.")
}

// setting names a field, with its value only where that is a plain property: a variable that somebody added may hold a secret.
func setting(f *diff.Field) string {
	if _, scalar := f.Observed.Str(); scalar && f.Path.Top() == string(f.Path) {
		return string(f.Path) + " = " + limited(describe.Value(f.Observed))
	}
	return string(f.Path)
}
