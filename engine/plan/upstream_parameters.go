package plan

import (
	"slices"

	"reclaim/engine/diff"
	"reclaim/engine/model/action"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
)

// parameter returns the value that one of the plans will write to an SSM parameter. A secret is not predicted, because
// a plan has only its hash.
func (e Earlier) parameter(sc resource.Scope, name string) (resource.Answer, bool) {
	for _, p := range slices.Backward(e) {
		switch v := p.WrittenParameter(sc, name); {
		case v.HasSecret(), v.HasHash():
			return resource.Answer{}, false
		case v.HasUnknown():
			return p.answer(v), true
		case v.IsScalar():
			return p.answer(value.Of(v.Reveal())), true // SSM stores a number as a string.
		}
	}
	return resource.Answer{}, false
}

// WrittenParameter returns the value that the plan's run writes to an SSM parameter, which may be unknown or a hash.
// It is absent if the run leaves the value alone.
func (p *Plan) WrittenParameter(sc resource.Scope, name string) value.Value {
	if p.Verb == VerbDestroy || p.Stack.Scope != sc {
		return value.Value{}
	}
	for i := range p.Items {
		it := &p.Items[i]
		isIt := it.Type == resource.ParameterType && it.Physical == name && !it.Removal
		if isIt && it.CanRun() && p.selects(it) {
			return it.written(resource.ParameterValue)
		}
	}
	return value.Value{}
}

func (p *Plan) selects(it *Item) bool {
	if len(p.Selected) == 0 {
		return true
	}
	selected, _ := p.WithDependencies(p.Selected) // The planner has already rejected unknown IDs.
	return selected[it.ID]
}

// written returns the value that an item writes to a top-level property. It is absent if the item leaves the property
// alone.
func (i *Item) written(property string) value.Value {
	if i.Action == action.Create {
		return i.Desired[property]
	}
	at := slices.IndexFunc(i.Fields, func(f diff.Field) bool {
		return f.Path == value.Path(property) && (f.Changes() || i.Action == action.Replace)
	})
	if at < 0 {
		return value.Value{}
	}
	return i.Fields[at].Desired
}
