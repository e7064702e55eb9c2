package plan

import "strings"

// WithDependencies returns the IDs that --only selects: the named resources, all those of a named nested stack, and what must change for them.
// unknown has the names that select nothing.
func (p *Plan) WithDependencies(names []string) (selected map[string]bool, unknown []string) {
	selected, find := map[string]bool{}, p.Finder()
	var add func(id string)
	add = func(id string) {
		if it := find(id, 0); it != nil && !selected[id] {
			selected[id] = true
			for _, dep := range it.RunsAfter() {
				add(dep)
			}
			for _, ref := range it.DeletesFirst {
				add(ref.ID)
			}
		}
	}
	for _, name := range names {
		if add(name); selected[name] {
			continue
		}
		nested := p.idsUnder(name + "/")
		if len(nested) == 0 {
			unknown = append(unknown, name)
		}
		for _, id := range nested {
			add(id)
		}
	}
	return selected, unknown
}

func (p *Plan) idsUnder(prefix string) (ids []string) {
	for i := range p.Items {
		if id := p.Items[i].ID; strings.HasPrefix(id, prefix) {
			ids = append(ids, id)
		}
	}
	return ids
}
