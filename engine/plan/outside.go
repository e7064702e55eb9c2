package plan

import (
	"slices"
	"strings"

	"reclaim/engine/diff"
	"reclaim/engine/model/action"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/words"
)

// Outside returns the fields that somebody set where the template says nothing.
func Outside(fields []diff.Field) []diff.Field {
	var out []diff.Field
	for i := range fields {
		if fields[i].Outside {
			out = append(out, fields[i])
		}
	}
	return out
}

// CountOutside is how many fields of all items were set outside the template.
func (p *Plan) CountOutside() int {
	n := 0
	for i := range p.Items {
		n += len(Outside(p.Items[i].Fields))
	}
	return n
}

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
				return f.ListGrew && refersTo(by, r) || addable && addsMember(by, r, member)
			}
			f.Outside = !slices.ContainsFunc(namesOf(r), func(name string) bool {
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
	return f.Observed, f.Code != words.FieldNotSet && (len(scalars(f.Observed)) > 0 || param.Shared && param.Type == resource.TList)
}

// noteNotKept names what was set outside and goes with a change: all of a replaced object, and parts of a list's rewritten item.
func noteNotKept(it *Item, schema *resource.Schema) {
	var gone []value.Path
	for i := range it.Fields {
		f := &it.Fields[i]
		rewritten := !f.Keep && !f.Immutable && !schema.Local && f.Code != words.FieldNotOurs && strings.Contains(string(f.Path), "[")
		if f.Outside && (it.Action == action.Replace || it.Action == action.Update && rewritten) {
			gone, f.Outside, f.Folded = append(gone, f.Path), false, true
		}
	}
	if len(gone) > 0 {
		it.also(words.OutsideNotKept.With(paths(gone)))
	}
}

// byText indexes all records by the texts in their values, in lower case.
func (s *State) byText() map[string][]*record.Record {
	out := map[string][]*record.Record{}
	for r := range s.all {
		for _, text := range scalars(values(r)) {
			text = strings.ToLower(text)
			out[text] = append(out[text], r)
		}
	}
	return out
}

// namesOf returns the texts by which others may refer to a record's object.
func namesOf(r *record.Record) []string {
	return scalars(value.ListOf(value.Of(r.Physical), value.OfMap(r.Output)))
}

// values returns everything that a record sent and received.
func values(r *record.Record) value.Value {
	all := []value.Value{value.Of(r.Physical), value.OfMap(r.Params), value.OfMap(r.Pending), value.OfMap(r.Output)}
	if r.Intent != nil {
		all = append(all, value.OfMap(r.Intent.Params))
	}
	return value.ListOf(all...)
}

// namedIn returns a test for the texts in v. It ignores case, as IAM does.
func namedIn(v value.Value) func(string) bool {
	names := scalars(v)
	return func(text string) bool {
		return slices.ContainsFunc(names, func(name string) bool { return strings.EqualFold(name, text) })
	}
}

// refersTo reports whether a resource of another type names the holder.
func refersTo(by, holder *record.Record) bool {
	return by.Type != holder.Type && slices.ContainsFunc(namesOf(holder), namedIn(values(by)))
}

// addsMember reports whether a resource of the same service names both the holder and its member,
// as a role's policy or a topic's subscription does.
func addsMember(by, holder *record.Record, member value.Value) bool {
	if service(by.Type) != service(holder.Type) || !refersTo(by, holder) {
		return false
	}
	if by.Uncertain() && by.Physical == "" { // the member may be the ID that its create never answered
		return true
	}
	known := values(by)
	named, parts := namedIn(known), scalars(member)
	if known.HasHash() && len(parts) > 1 { // a secret part cannot be compared
		return slices.ContainsFunc(parts, named)
	}
	return !slices.ContainsFunc(parts, func(text string) bool { return !named(text) })
}

// service is the IAM of AWS::IAM::Role.
func service(typ string) string {
	_, rest, _ := strings.Cut(typ, "::")
	name, _, _ := strings.Cut(rest, "::")
	return name
}

// scalars are the readable texts in a value.
func scalars(v value.Value) []string {
	if text, ok := v.Str(); ok && text != "" {
		return []string{text}
	}
	var out []string
	for _, item := range v.Items() {
		out = append(out, scalars(item)...)
	}
	for _, member := range v.Fields() {
		out = append(out, scalars(member)...)
	}
	return out
}
