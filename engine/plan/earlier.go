package plan

import (
	"cmp"
	"slices"

	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
)

// Earlier are plans of other stacks that will be deployed first. A plan that relies on them is a preview:
// Overtaken refuses it as long as the store disagrees.
type Earlier []*Plan

// Answer returns the export or output that one of the plans will leave. Its value may be unknown.
func (e Earlier) Answer(sc resource.Scope, q resource.Lookup) (resource.Answer, bool) {
	sc.Region = cmp.Or(q.Region, sc.Region)
	for _, p := range e {
		for _, o := range p.Outputs {
			export := q.Kind == resource.LookupExport && o.Export == q.Name
			output := q.Kind == resource.LookupOutput && p.Stack.Name == q.Name && o.Name == q.Output
			if (export || output) && p.Stack.Scope == sc && !o.Value.HasHash() {
				return resource.Answer{Value: o.Value, From: p.Stack.Name}, true
			}
		}
	}
	return resource.Answer{}, false
}

// Releases reports whether a stack will have stopped importing an export.
func (e Earlier) Releases(stack record.StackID, export string) bool {
	imports := func(a resource.Answered) bool { return a.Kind == resource.LookupExport && a.Name == export }
	return slices.ContainsFunc(e, func(p *Plan) bool { return p.Stack == stack && !slices.ContainsFunc(p.Basis.Answers, imports) })
}

// Awaits returns a stack that must be deployed before this plan's values are known, or "".
func (p *Plan) Awaits() string {
	for _, a := range p.Basis.Answers {
		if a.Value.HasUnknown() {
			return a.From
		}
	}
	return ""
}
