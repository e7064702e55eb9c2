package plan

import (
	"slices"

	"reclaim/engine/input/template"
	"reclaim/engine/model/action"
	"reclaim/engine/model/names"
	"reclaim/engine/model/record"
)

// Names returns the display names of the plan's resources. Each call iterates over all items, so reuse the result.
func (p *Plan) Names() *names.Table {
	return names.New(func(yield func(id, construct string) bool) {
		for i := range p.Items {
			if !yield(p.Items[i].ID, p.Items[i].Construct) {
				return
			}
		}
	})
}

// Relabels reports whether the item is unchanged except that its Construct or HandsOver differs from the record. The
// plan shows no change for such an item, but a deploy updates the record.
func (i *Item) Relabels(r *record.Record) bool {
	newPath := i.Construct != "" && i.Construct != r.Construct
	otherHandover := !slices.Equal(i.HandsOver, r.HandsOver)
	return i.Action == action.Noop && i.Rev == r.Rev && (newPath || otherHandover)
}

// Names returns the names of the resources that were compared.
func (d *Drift) Names() *names.Table {
	return names.New(func(yield func(id, construct string) bool) {
		for i := range d.Items {
			if !yield(d.Items[i].ID, d.Items[i].Construct) {
				return
			}
		}
	})
}

// TemplateNames returns the names of a template's resources.
func TemplateNames(g *template.Graph) *names.Table {
	return names.New(func(yield func(id, construct string) bool) {
		for _, r := range g.Resources {
			if !yield(r.ID, r.Construct()) {
				return
			}
		}
	})
}
