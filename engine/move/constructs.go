package move

import (
	"path"
	"slices"

	"reclaim/engine/model/record"
	"reclaim/engine/support/lists"
)

// splitByConstruct resolves ambiguous matches by their enclosing CDK construct. Route tables all look the same, but if
// db1/Subnet becomes data1/Subnet, then db1/RouteTable becomes data1/RouteTable. Matches of stateful resources are left
// for the user to decide.
func (d *detector) splitByConstruct(matches []Match) (split []Match) {
	renamed := d.renamedConstructs(matches)
	for _, m := range matches {
		if m.Certain() || !d.isPart(m) {
			split = append(split, m)
			continue
		}
		var unpaired []record.Address
		for _, old := range m.Old {
			holder, name := path.Split(d.current[old].Construct)
			successors := renamed[holder]
			i := slices.IndexFunc(m.New, func(at record.Address) bool {
				return len(successors) == 1 && d.declared(at).Construct() == successors[0]+name
			})
			if i < 0 {
				unpaired = append(unpaired, old)
				continue
			}
			split = append(split, Match{Old: []record.Address{old}, New: []record.Address{m.New[i]}, Evidence: m.Evidence})
			m.New = slices.Delete(m.New, i, i+1)
		}
		m.Old = unpaired
		if len(m.Old) > 0 && len(m.New) > 0 {
			split = append(split, m)
		}
	}
	return split
}

// renamedConstructs maps each old construct path to the new paths that its unambiguously matched resources move to.
// Each path ends in a slash.
func (d *detector) renamedConstructs(matches []Match) map[string][]string {
	renamed := map[string][]string{}
	for _, m := range lists.Filter(matches, Match.Certain) {
		from, _ := path.Split(d.current[m.Old[0]].Construct)
		to, _ := path.Split(d.declared(m.New[0]).Construct())
		if from != "" && to != "" {
			renamed[from] = lists.Unique(append(renamed[from], to))
		}
	}
	return renamed
}

func (d *detector) containsData(at record.Address) bool {
	p, known := d.env.Cloud.Provider(d.current[at].Type)
	return !known || containsData(p.Schema())
}
