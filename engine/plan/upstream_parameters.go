package plan

import (
	"cmp"
	"slices"

	"reclaim/engine/model/action"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/support/lists"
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
	return p.writeOf(sc, name).After
}

// WriterOf returns the logical ID of the resource whose change writes an SSM parameter, or "".
func (p *Plan) WriterOf(sc resource.Scope, name string) string { return p.writeOf(sc, name).ID }

func (p *Plan) writeOf(sc resource.Scope, name string) ParameterChange {
	wanted := resource.Parameter{Region: sc.Region, Name: name}
	sc.Region = p.Stack.Scope.Region // An export writer writes to another Region.
	if p.Verb == VerbDestroy || p.Stack.Scope != sc {
		return ParameterChange{}
	}
	for _, c := range p.ParameterChanges() {
		if c.Parameter == wanted && c.After.IsSet() {
			return c
		}
	}
	return ParameterChange{}
}

// A ParameterChange is a planned create, update or delete of an SSM parameter. An absent value means that the parameter
// does not exist. Before is unknown if the parameter's resource is deleted, because a removal lists no properties.
type ParameterChange struct {
	resource.Parameter
	ID            string // of the resource
	Before, After value.Value
}

// ParameterChanges returns the changes that the plan's run makes to SSM parameters.
func (p *Plan) ParameterChanges() (all []ParameterChange) {
	for _, it := range lists.Where(p.Items, (*Item).CanRun) {
		if changes := it.parameterChanges(p.Stack.Scope.Region); len(changes) > 0 && p.selects(it) {
			all = append(all, changes...)
		}
	}
	return all
}

func (p *Plan) selects(it *Item) bool {
	if len(p.Selected) == 0 {
		return true
	}
	selected, _ := p.WithDependencies(p.Selected) // The planner has already rejected unknown IDs.
	return selected[it.ID]
}

// parameterChanges returns the item's changes to SSM parameters, sorted by name.
func (i *Item) parameterChanges(region string) (changes []ParameterChange) {
	recorded, desired := i.changedProperties()
	before := resource.WrittenParameters(i.Type, region, i.ExistingID(), recorded)
	after := resource.WrittenParameters(i.Type, region, i.Physical, desired)
	for parameter, v := range after {
		// The export writer's handler writes only new names, even if the value of an existing name has changed.
		isIgnored := i.Type == resource.ExportWriterType && before[parameter].IsSet()
		if v.IsSet() && !isIgnored {
			changes = append(changes, ParameterChange{Parameter: parameter, ID: i.ID, Before: before[parameter], After: v})
		}
	}
	for parameter, v := range before {
		if i.DeletesObject() {
			v = value.Wait(i.ID)
		}
		if v.IsSet() && !after[parameter].IsSet() {
			changes = append(changes, ParameterChange{Parameter: parameter, ID: i.ID, Before: v})
		}
	}
	slices.SortFunc(changes, func(a, b ParameterChange) int { return cmp.Compare(a.Name, b.Name) })
	return changes
}

// changedProperties returns the recorded and the desired values of the top-level properties that the item writes.
func (i *Item) changedProperties() (recorded, desired value.Map) {
	if i.Action == action.Create {
		return nil, i.Desired
	}
	for _, f := range i.Fields {
		isWritten := f.Changes() || i.Action == action.Replace
		if name := f.Path.Top(); isWritten && f.Path == value.Path(name) {
			recorded = recorded.With(name, f.Recorded)
			desired = desired.With(name, f.Desired)
		}
	}
	return recorded, desired
}
