package planner

import (
	"slices"

	"reclaim/engine/diff"
	"reclaim/engine/input/template"
	"reclaim/engine/model/action"
	"reclaim/engine/model/value"
	"reclaim/engine/plan"
	"reclaim/engine/support/lists"
)

// markServants finds the updates of resources that exist only for an edited one, such as its role and that role's policies (S61).
//
// The two edits may be halves of one change: new code no longer reads a table, and the policy drops the permission. A resource that only
// follows another change has no such half, so it holds nothing back.
func (m *maker) markServants(items []plan.Item) {
	updates := lists.Where(items, func(it *plan.Item) bool {
		return it.Action == action.Update && !it.Removal && slices.ContainsFunc(it.Fields, diff.Field.Changes)
	})
	if len(updates) == 0 {
		return
	}
	purposes := newPurposes(m.graph)
	wanted := wantedByID(items)
	for _, it := range updates {
		served := purposes.of(it.ID)
		for served != "" && wanted[served].Action == action.Noop {
			served = purposes.of(served)
		}
		if served != "" && len(wanted[served].CausedBy) == 0 {
			it.Serves = served
		}
	}
}

// purposes finds the resource for which alone another one exists: the nearest one through which all its uses go.
type purposes struct {
	// beneficiaries has who gains from a resource: those that refer to it, or the holder of a member that nothing refers to.
	// For example, a role gains from its policy, and not the policy from the role.
	beneficiaries map[string][]string
	found         map[string]string
	searching     map[string]bool
}

func newPurposes(g *template.Graph) *purposes {
	p := &purposes{beneficiaries: map[string][]string{}, found: map[string]string{}, searching: map[string]bool{}}
	holders := map[string][]string{}
	for _, r := range g.Resources {
		for _, id := range r.DependsOn {
			if member := r.Schema.MemberOf; member != nil && member.Type == g.Resource(id).Type {
				holders[r.ID] = append(holders[r.ID], id)
			} else {
				p.beneficiaries[id] = append(p.beneficiaries[id], r.ID)
			}
		}
	}
	for id, of := range holders {
		p.beneficiaries[id] = append(p.beneficiaries[id], of...)
	}
	g.VisitOutputSources(func(id, _ string) (value.Value, bool) {
		p.found[id] = "" // Others may use what an output names.
		return value.Value{}, false
	})
	return p
}

// of returns the resource for which alone id exists, or "".
func (p *purposes) of(id string) string {
	if served, ok := p.found[id]; ok {
		return served
	}
	if p.searching[id] { // This is a circle: a policy may name the function that uses its role.
		return ""
	}
	p.searching[id] = true
	var common []string
	for i, beneficiary := range p.beneficiaries[id] {
		chain := p.chain(beneficiary, id)
		if i == 0 {
			common = chain
		} else {
			common = lists.Filter(common, func(served string) bool { return slices.Contains(chain, served) })
		}
		if len(common) == 0 {
			break
		}
	}
	p.found[id] = ""
	if len(common) > 0 {
		p.found[id] = common[0]
	}
	return p.found[id]
}

// chain returns a resource, the one that it exists for, and so on. It is empty if it leads back to start.
func (p *purposes) chain(id, start string) (ids []string) {
	for ; id != ""; id = p.of(id) {
		if id == start {
			return nil
		}
		ids = append(ids, id)
	}
	return ids
}
