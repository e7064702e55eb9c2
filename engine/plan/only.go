package plan

import (
	"slices"
	"sync"
)

// WithDependencies returns the IDs that --only selects: the named resources, all those inside a named nested stack or construct, and
// what must change for them.
// unknown has the names that select nothing.
func (p *Plan) WithDependencies(names []string) (selected map[string]bool, unknown []string) {
	selected, find := map[string]bool{}, p.Finder()
	restoredAfter := map[string][]string{} // find gives the removal of the newer version
	for i := range p.Items {
		if it := &p.Items[i]; it.Restores > 0 {
			restoredAfter[it.ID] = it.RunsAfter()
		}
	}
	var add func(id string)
	add = func(id string) {
		if it := find(id, 0); it != nil && !selected[id] {
			selected[id] = true
			for _, dep := range slices.Concat(it.RunsAfter(), restoredAfter[id]) {
				add(dep)
			}
			for _, ref := range it.DeletesFirst {
				add(ref.ID)
			}
		}
	}
	table := sync.OnceValue(p.Names)
	for _, name := range names {
		if add(name); selected[name] {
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
	return selected, unknown
}
