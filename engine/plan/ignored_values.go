package plan

import "reclaim/engine/model/value"

// LeftAlone returns the properties that differ from the template, but that a deploy skips because they are ignored or
// managed by another system. A plan without changes does not mean that these properties are deployed.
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
