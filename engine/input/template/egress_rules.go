package template

import (
	"slices"

	"reclaim/engine/model/exposure"
	"reclaim/engine/model/value"
)

// HasOutboundRuleOf reports whether a resource of the graph is an outbound rule of the resource id.
func (g *Graph) HasOutboundRuleOf(id string) bool {
	mention := func(used, _ string) (value.Value, bool) { return value.Of(exposure.Mention(used)), true }
	return slices.ContainsFunc(g.Resources, func(r *Resource) bool {
		mayBeOne := r.Schema != nil && slices.Contains(r.DependsOn, id)
		return mayBeOne && exposure.IsOutboundRuleOf(id, r.Schema.Exposure, r.Sketch(mention))
	})
}
