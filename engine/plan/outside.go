package plan

import (
	"slices"
	"strings"

	"reclaim/engine/diff"
	"reclaim/engine/record"
	"reclaim/engine/resource"
	"reclaim/engine/value"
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
			member := f.Observed
			if key := schema.Param(f.Path.Top()).ItemKey; key != "" && member.Get(key).IsSet() {
				member = member.Get(key)
			}
			adds := func(by *record.Record) bool { return f.ListGrew && refersTo(by, r) || addsMember(by, r, member) }
			f.Outside = !slices.ContainsFunc(namesOf(r), func(name string) bool {
				return slices.ContainsFunc(m.byText()[strings.ToLower(name)], adds)
			})
		}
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
