package redact

import (
	"slices"

	"reclaim/engine/input/template"
	"reclaim/engine/plan"
	"reclaim/engine/support/command"
	"reclaim/engine/support/lists"
)

// Disclose returns the public words that occur in a plan's values, so that the plan can be shown without its templates
// and its store. next is the new template, or nil. Each source adds further words to a mask. A source runs only if the
// earlier ones lack a word, because every plan pays for this, and most need little.
func Disclose(p *plan.Plan, schemas Schemas, next *template.Graph, sources ...func(*Mask)) *plan.Disclosure {
	m := New(schemas)
	m.addPlan(p)
	m.public.used = map[string]bool{}
	for i := range p.Items {
		it := &p.Items[i]
		m.public.add(it.Physical, it.Name, it.Old)
		m.addProperties(it.Type, it.Desired)
		m.addFields(it.Type, it.Fields)
	}
	keys, replacedKeys := findKeys(m, p, m.addNewTemplate(next))
	for _, source := range sources {
		m.public.sources = append(m.public.sources, func() { source(m) })
	}
	keys = append(keys, lists.Filter(replacedKeys, m.public.isInSources)...) // The other words are hidden anyway.
	slices.Sort(keys)
	m.public.withhold(keys...)
	for i := range p.Items {
		lookUpWords(m, &p.Items[i])
	}
	learn(m, p.Outputs)
	return &plan.Disclosure{Words: lists.SortedKeys(m.public.used), Withheld: slices.Compact(keys)}
}

// addNewTemplate adds the template that is being planned, and returns its texts that may contain a CDK app's key. Any
// other template has no such texts, and becomes a source that runs on demand.
func (m *Mask) addNewTemplate(g *template.Graph) (withheld []string) {
	if g == nil {
		return nil
	}
	texts := g.Texts()
	add := func() []string { return m.addTexts(texts, m.addAnswers(g.Answers), command.SuggestsSecret) }
	if texts.Synthesized {
		return add()
	}
	m.public.sources = append(m.public.sources, func() { add() })
	return nil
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
