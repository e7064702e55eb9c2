package plan

import "reclaim/engine/model/value"

// LeftAlone names the template's values that are ignored or that something else manages, unless a read shows them as written.
// An empty plan proves nothing about them.
func (p *Plan) LeftAlone() (paths []string) {
	table := p.Names()
	for i := range p.Items {
		it := &p.Items[i]
		for _, f := range it.Fields {
			if f.ManagedBy != "" && !f.Folded && !value.Equal(f.Observed, f.Desired) {
				paths = append(paths, table.Of(it.ID)+"."+string(f.Path))
			}
		}
	}
	return paths
}
