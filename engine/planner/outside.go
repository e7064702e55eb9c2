package planner

import (
	"slices"
	"strings"

	"reclaim/engine/diff"
	"reclaim/engine/model/action"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/plan"
	"reclaim/engine/state"
	"reclaim/engine/words"
)

// attributeOutside clears Outside where we set the field after all, or the object is not ours yet.
func (m *maker) attributeOutside(r *record.Record, schema *resource.Schema, fields []diff.Field) {
	for i := range fields {
		switch f := &fields[i]; {
		case !f.Outside:
		case r == nil, r.Pending[f.Path.Top()].IsSet(): // an unfinished write may have set it
			f.Outside = false
		case schema.Local && value.OfMap(r.Params).HasSensitive(): // a secret file has a default mode of its own
			f.Outside = false
		default:
			member, addable := memberOf(f, schema.Param(f.Path.Top()))
			adds := func(by *record.Record) bool {
				return f.ListGrew && state.RefersTo(by, r) || addable && state.AddsMember(by, r, member)
			}
			f.Outside = !slices.ContainsFunc(state.NamesOf(r), func(name string) bool {
				return slices.ContainsFunc(m.byText()[strings.ToLower(name)], adds)
			})
		}
	}
}

// memberOf returns what another record would have to name to have added the field, and whether any can have.
func memberOf(f *diff.Field, param *resource.Field) (_ value.Value, addable bool) {
	if id := f.Observed.Get(param.ItemKey); param.ItemKey != "" && id.IsSet() {
		return id, true
	}
	// A secret among our items hides the others, but not their paths.
	if id, ok := strings.CutPrefix(string(f.Path), param.Name+"["+param.ItemKey+"="); ok && f.Code == words.FieldNotOurs {
		return value.Of(strings.Trim(id, `"]`)), true
	}
	// Any record would fit a value without readable parts.
	return f.Observed, f.Code != words.FieldNotSet && (len(state.Scalars(f.Observed)) > 0 || param.Shared && param.Type == resource.TList)
}

// noteNotKept names what was set outside and goes with a change: all of a replaced object, and parts of a list's rewritten item.
func noteNotKept(it *plan.Item, schema *resource.Schema) {
	var gone []value.Path
	for i := range it.Fields {
		f := &it.Fields[i]
		rewritten := !f.Keep && !f.Immutable && !schema.Local && f.Code != words.FieldNotOurs && strings.Contains(string(f.Path), "[")
		if f.Outside && (it.Action == action.Replace || it.Action == action.Update && rewritten) {
			gone, f.Outside, f.Folded = append(gone, f.Path), false, true
		}
	}
	if len(gone) > 0 {
		it.Also(words.OutsideNotKept.With(plan.JoinPaths(gone)))
	}
}
