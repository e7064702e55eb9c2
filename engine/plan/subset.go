package plan

import (
	"fmt"
	"slices"
	"sync"

	"reclaim/engine/input/template"
	"reclaim/engine/model/action"
	"reclaim/engine/model/exposure"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// Select returns the part of the plan with the given resources and their dependencies. The plan's own Selected limit
// always applies, even if ids is empty.
func (p *Plan) Select(ids []string) (*Plan, error) {
	for _, names := range [][]string{p.Selected, ids} {
		if len(names) == 0 {
			continue
		}
		selected, unknown := p.WithDependencies(names)
		if len(unknown) > 0 {
			return nil, p.NoSuchItem("--only", unknown[0])
		}
		p = p.partWith(selected)
	}
	return p, nil
}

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

// WithDependencies returns the IDs that --only selects: the named resources, the resources inside a named nested stack
// or construct, their dependencies and their Publishers. unknown lists the names that match nothing.
func (p *Plan) WithDependencies(names []string) (selected map[string]bool, unknown []string) {
	selected = map[string]bool{}
	find := p.Finder()
	// If a rollback restores an earlier generation, find returns the newer generation's removal. So collect the restored
	// generation's dependencies separately.
	restoredAfter := map[string][]string{}
	// What a deploy lets go with a resource is selected with it, or the next deploy would delete it. A destroy's
	// selection does not grow, because the rest of its stack may stay in service.
	staysWith := map[string][]string{}
	for i := range p.Items {
		it := &p.Items[i]
		if it.Restores > 0 {
			restoredAfter[it.ID] = it.RunsAfter()
		}
		if it.LetsGo() && p.HasTemplate() {
			staysWith[it.Serves] = append(staysWith[it.Serves], it.ID)
		}
	}
	var add func(id string)
	add = func(id string) {
		if it := find(id, 0); it != nil && !selected[id] {
			selected[id] = true
			for _, dep := range slices.Concat(it.DependsOn, it.After, restoredAfter[id], staysWith[id], p.Publishers[id]) {
				add(dep)
			}
			for _, ref := range slices.Concat(it.DeletesFirst, it.Succeeds) {
				add(ref.ID)
			}
		}
	}
	table := sync.OnceValue(p.Names)
	for _, name := range names {
		add(name)
		if selected[name] {
			continue
		}
		ids := table().Lookup(name)
		if len(ids) == 0 {
			ids = table().Under(name)
		}
		if len(ids) == 0 {
			unknown = append(unknown, name)
		}
		for _, id := range ids {
			add(id)
		}
	}
	// A permission that refers to a stage comes after it, so no dependency leads to that permission (S61).
	isLeftOut := func(id string) bool { return !selected[id] }
	for _, it := range lists.Where(p.Items, (*Item).FollowsRoutes) {
		if !slices.ContainsFunc(it.After, isLeftOut) {
			add(it.ID)
		}
	}
	return selected, unknown
}
