package planner

import (
	"reclaim/engine/input/template"
	"reclaim/engine/plan"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// noteInit names the resources with metadata for cfn-init. No item shows an edit of that, so nothing else would say that it is in vain.
func noteInit(p *plan.Plan, g *template.Graph) {
	users := lists.Filter(g.Resources, (*template.Resource).UsesInit)
	if len(users) > 0 {
		ids := lists.Map(users, func(r *template.Resource) string { return r.ID })
		p.Note(words.InitIsIdle.With(words.Some(ids, maxNamed)))
	}
}

// noteLostPolicies names the policies that the last deploy's source had. No record has them, so no item shows their loss.
// packed is nil if the store lacks that source.
func (m *maker) noteLostPolicies(p *plan.Plan, packed []byte) {
	if packed == nil {
		return
	}
	earlier, err := template.Unpack(packed, m.env.Sealer)
	if err != nil { // Without the store's key, there is nothing to compare.
		return
	}
	for _, lost := range m.graph.LostPolicies(earlier) {
		p.Note(lost)
	}
}
