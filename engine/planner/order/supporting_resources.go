package order

import (
	"slices"

	"reclaim/engine/diff"
	"reclaim/engine/input/template"
	"reclaim/engine/model/action"
	"reclaim/engine/model/value"
	"reclaim/engine/plan"
	"reclaim/engine/planner/pass"
	"reclaim/engine/support/lists"
)

// MarkSupportingResources sets Serves on the updates of resources that exist only to support an edited resource, such as a
// function's role and that role's policies (S61).
//
// The two edits may belong together: new code stops reading a table, and the policy drops the permission. If the
// function's update waits, the policy's update must wait too. Serves is not set if the supported resource has no
// edit of its own, and changes only because another resource does.
func MarkSupportingResources(d *pass.Draft) {
	updates := lists.Where(d.Plan.Items, func(it *plan.Item) bool {
		return it.Action == action.Update && !it.Removal && slices.ContainsFunc(it.Fields, diff.Field.Changes)
	})
	if len(updates) == 0 {
		return
	}
	purposes := newPurposes(d.Graph)
	wanted := pass.WantedByID(d.Plan.Items)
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

// purposes finds the one resource that another resource exists to support. That is the nearest resource on every chain
// of beneficiaries. For example, a role that only one function uses supports that function, but a role that two
// unrelated functions share supports neither.
type purposes struct {
	// beneficiaries maps each logical ID to the resources that directly benefit from that resource. These are normally
	// its dependents: a function benefits from its role. For an attached resource (resource.Schema.MemberOf), the
	// direction is reversed: a policy depends on its role, but the role benefits from the policy.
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
		p.found[id] = "" // Other stacks may use a resource that an output refers to.
		return value.Value{}, false
	})
	return p
}

// of returns the one resource that id exists to support, or "".
func (p *purposes) of(id string) string {
	if served, ok := p.found[id]; ok {
		return served
	}
	if p.searching[id] { // This is a cycle: a policy may refer to the function that uses its role.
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

// chain returns id, the resource that id supports, and so on. It returns nil if the chain leads back to start.
func (p *purposes) chain(id, start string) (ids []string) {
	for ; id != ""; id = p.of(id) {
		if id == start {
			return nil
		}
		ids = append(ids, id)
	}
	return ids
}
