package note

import (
	"reclaim/engine/input/template"
	"reclaim/engine/plan"
	"reclaim/engine/planner/pass"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// IdleInit warns about resources with cfn-init metadata. Editing that metadata has no effect and produces no plan item,
// so the user would not otherwise find out.
func IdleInit(d *pass.Draft) {
	users := lists.Filter(d.Graph.Resources, (*template.Resource).UsesInit)
	if len(users) > 0 {
		ids := lists.Map(users, func(r *template.Resource) string { return r.ID })
		d.Plan.Note(words.InitIsIdle.With(words.Some(ids, pass.MaxNamed)))
	}
}

// TemplateNotices repeats what the template's parser has to say.
func TemplateNotices(d *pass.Draft) {
	for _, notice := range d.Graph.Notices {
		d.Plan.Note(notice.Message)
	}
}

// noteLostPolicies warns about CreationPolicy and UpdatePolicy keys that the last deployed template had and this one
// lacks. Records do not store them, so no item shows their removal. packed is the last deployed template, or nil if it
// is not stored.
func noteLostPolicies(d *pass.Draft, p *plan.Plan, packed []byte) {
	if packed == nil {
		return
	}
	earlier, err := template.Unpack(packed, d.Env.Sealer)
	if err != nil { // Without the store's key, there is nothing to compare.
		return
	}
	for _, lost := range d.Graph.LostPolicies(earlier) {
		p.Note(lost)
	}
}
