package plan

import (
	"fmt"
	"slices"

	"reclaim/engine/input/template"
	"reclaim/engine/model/action"
	"reclaim/engine/model/exposure"
	"reclaim/engine/words"
)

// partWith returns a copy of the plan with only the selected IDs. It recomputes the access changes for that subset.
func (p *Plan) partWith(selected map[string]bool) *Plan {
	part := p.Filter(func(it *Item) bool { return selected[it.ID] })
	rest := p.Filter(func(it *Item) bool { return !selected[it.ID] && len(it.Access) > 0 })
	for i := range part.Items {
		part.Items[i].Access = slices.Clone(part.Items[i].Access) // The whole plan must keep its fingerprint.
	}
	exposure.SettlePart(part.accessChanges(), rest.accessChanges())
	return part
}

func (p *Plan) accessChanges() (all []*exposure.Change) {
	for i := range p.Items {
		for j := range p.Items[i].Access {
			all = append(all, &p.Items[i].Access[j])
		}
	}
	return all
}

// HasChanges reports whether any item can run.
func (p *Plan) HasChanges() bool { return p.Any((*Item).CanRun) }

// DestroysStack reports whether the plan is a destroy of the stack, rather than of some of its orphans.
func (p *Plan) DestroysStack() bool { return p.Verb == VerbDestroy && len(p.Removes) == 0 }

// Unchanged reports whether no item can run and none is blocked.
func (p *Plan) Unchanged() bool {
	return !p.Any(func(it *Item) bool { return it.Action != action.Noop })
}

// Any reports whether an item matches.
func (p *Plan) Any(match func(*Item) bool) bool {
	for i := range p.Items {
		if match(&p.Items[i]) {
			return true
		}
	}
	return false
}

// Filter returns a copy of the plan with only some items.
func (p *Plan) Filter(keep func(*Item) bool) *Plan {
	var items []Item
	for i := range p.Items {
		if keep(&p.Items[i]) {
			items = append(items, p.Items[i])
		}
	}
	return p.With(items)
}

// With returns a copy of the plan with other items, which are a part of its own.
func (p *Plan) With(items []Item) *Plan {
	part := *p
	part.Items = items
	part.whole = p.unfiltered()
	return &part
}

// WithOnlyChanges is like Filter, but shows the other items as unchanged. The resources thus keep their names, each of
// which depends on all other items.
func (p *Plan) WithOnlyChanges(keep func(*Item) bool) *Plan {
	part := *p
	part.Items = slices.Clone(p.Items)
	for i := range p.Items {
		if !keep(&p.Items[i]) {
			part.Items[i].Action = action.Noop
		}
	}
	return &part
}

// TakeOvers maps the resources that the plan takes over to their physical IDs.
func (p *Plan) TakeOvers() map[string]string {
	out := map[string]string{}
	for i := range p.Items {
		if it := &p.Items[i]; it.Action == action.Adopt {
			out[it.ID] = it.Physical
		}
	}
	return out
}

// NoSuchItem returns the error for a flag that names a resource the plan does not have.
func (p *Plan) NoSuchItem(flag, id string) error {
	if id == "*" {
		return fmt.Errorf("%s does not take '*': name each resource", flag)
	}
	table := p.Names()
	if inside := table.Under(id); len(inside) > 0 {
		return fmt.Errorf("%s %s: name the resources in this nested stack or construct: %s", flag, id, words.Some(table.OfEach(inside), 10))
	}
	known := table.All()
	for i := range p.Items {
		if other := p.Items[i].ID; table.Of(other) != other {
			known = append(known, other)
		}
	}
	return fmt.Errorf("%s %s: the plan has no such resource%s", flag, id, template.DidYouMean(id, known))
}
