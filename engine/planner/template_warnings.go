package planner

import (
	"reclaim/engine/input/template"
	"reclaim/engine/plan"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// noteInit warns about resources with cfn-init metadata. Editing that metadata has no effect and produces no plan item,
// so the user would not otherwise find out.
func (m *maker) noteInit() {
	users := lists.Filter(m.graph.Resources, (*template.Resource).UsesInit)
	if len(users) > 0 {
		ids := lists.Map(users, func(r *template.Resource) string { return r.ID })
		m.plan.Note(words.InitIsIdle.With(words.Some(ids, maxNamed)))
	}
}

// noteNotices repeats what the template's parser has to say.
func (m *maker) noteNotices() {
	for _, notice := range m.graph.Notices {
		m.plan.Note(notice.Message)
	}
}

// noteLostPolicies warns about CreationPolicy and UpdatePolicy keys that the last deployed template had and this one
// lacks. Records do not store them, so no item shows their removal. packed is the last deployed template, or nil if it
// is not stored.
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
