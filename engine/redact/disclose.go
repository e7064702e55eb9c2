package redact

import (
	"reclaim/engine/plan"
	"reclaim/engine/support/lists"
)

// Disclose returns the public words that occur in a plan's values, so that the plan can be shown without its templates
// and its store. Each source adds words to a mask. A source runs only if the earlier ones lack a word, because every
// plan pays for this, and most need little.
func Disclose(p *plan.Plan, schemas Schemas, sources ...func(*Mask)) *plan.Disclosure {
	m := New(schemas)
	m.addPlan(p)
	m.public.used = map[string]bool{}
	for _, source := range sources {
		m.public.sources = append(m.public.sources, func() { source(m) })
	}
	for i := range p.Items {
		it := &p.Items[i]
		m.public.add(it.Physical, it.Name, it.Old)
		m.addProperties(it.Type, it.Desired)
		m.addFields(it.Type, it.Fields)
	}
	for i := range p.Items {
		lookUpWords(m, &p.Items[i])
	}
	learn(m, p.Outputs)
	return &plan.Disclosure{Words: lists.SortedKeys(m.public.used)}
}

// lookUpWords applies the rule to an item's values. A value that is missing here is hidden, even if it is public.
func lookUpWords(m *Mask, it *plan.Item) {
	h := hider{mask: m}
	h.object(nil, it.Desired)
	for _, f := range it.Fields {
		if !f.Folded { // Only --all lists what the service has filled in.
			h.field(f)
		}
	}
	for _, c := range it.Access {
		h.access(c)
	}
	for _, gap := range it.Gaps {
		h.text(nil, gap.Was)
	}
	if it.Outlook != nil {
		learn(m, it.Outlook)
	}
}
