package planner

import (
	"reclaim/engine/decide"
	"reclaim/engine/input/template"
	"reclaim/engine/model/value"
	"reclaim/engine/plan"
)

// referenced returns the IDs that a resource or output depends on. Keeping the values of the others would only cost memory.
func referenced(g *template.Graph) map[string]bool {
	ids := map[string]bool{}
	for _, r := range g.Resources {
		for _, id := range r.DependsOn {
			ids[id] = true
		}
	}
	_, _ = g.ResolveOutputs(func(id, _ string) (value.Value, bool) { // assemble reports an error
		ids[id] = true
		return value.Value{}, false
	})
	return ids
}

// publish makes the item's values available to its dependents.
func (m *maker) publish(it *plan.Item, s decide.Subject) {
	desired := s.Desired
	if it.Name != s.Name && it.Name != "" {
		desired = desired.With(s.Provider.Schema().Name.Param, value.Of(it.Name))
	}
	if m.referenced[it.ID] {
		params := desired
		if s.Generated && decide.AwaitsImmutable(it) { // a replacement would get a new name
			params = params.Without(s.Provider.Schema().Name.Param)
		}
		m.known.Set(it.ID, s.Provider.Schema(), params, decide.PlannedOutput(it, s))
	}
	if m.holder[it.Type] {
		m.mu.Lock()
		m.desired[it.ID] = desired
		m.mu.Unlock()
	}
	trim(it)
}
