package cloudcontrol

import (
	"maps"
	"slices"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/providers/aws/wire"
)

// lastingPlaceholders lists the empty values of a read that an update must keep.
var lastingPlaceholders = []string{
	"AWS::Cognito::UserPool/AliasAttributes",
	"AWS::Cognito::UserPool/UsernameAttributes",
}

// dropPlaceholders removes what a read has in place of "not set": empty objects and lists, and values that break the schema.
func (b *patch) dropPlaceholders(path string, f *resource.Field, desired, observed value.Value) {
	untouchable := fixed(f) || f.Shared
	if !wire.Set(observed) || untouchable || b.writes(path) {
		return
	}
	optional := !wire.Set(desired) && !f.Required
	switch {
	case optional && (onlyEmpty(observed) || breaksSchema(f, observed)):
		b.removePlaceholder(path)
	case f.Type == resource.TObject:
		unlisted := maps.Clone(observed.Fields())
		maps.DeleteFunc(unlisted, func(name string, _ value.Value) bool { return f.Lookup(name) != nil })
		b.dropUnlistedPlaceholders(path, desired, unlisted)
		for i := range f.Fields {
			m := &f.Fields[i]
			b.dropPlaceholders(pointer(path, m.Name), m, desired.Get(m.Name), observed.Get(m.Name))
		}
	case f.Type == resource.TList: // written whole, since the items of the service's own read may have another order
		if valid := withoutInvalid(f, observed); !value.Equal(valid, observed) {
			b.add(path, valid.Plain())
		}
	}
}

// dropUnlistedPlaceholders removes the empty ones among the members of a read that our schema lacks.
func (b *patch) dropUnlistedPlaceholders(parent string, desired value.Value, unlisted value.Map) {
	for _, name := range unlisted.Keys() {
		if onlyEmpty(unlisted[name]) && !wire.Set(desired.Get(name)) {
			b.removePlaceholder(pointer(parent, name))
		}
	}
}

// removePlaceholder removes an empty value, unless AWS is known to refuse that.
func (b *patch) removePlaceholder(at string) {
	path := pathOfPointer(at)
	if slices.Contains(lastingPlaceholders, b.p.schema.Type+at) || slices.Contains(b.corrections.kept, path) {
		return
	}
	b.remove(at)
	b.placeholders = append(b.placeholders, path)
}

// dropEmptyTags removes the empty list of tags that a read has, if the schema allows only lists with a tag, as Kinesis Video's does.
func (b *patch) dropEmptyTags() {
	f := b.p.schema.Param(b.p.schema.TagParam)
	if f == nil || fixed(f) {
		return
	}
	path := pointer("", f.Name)
	hasHiddenTags := len(b.c.Observed.Owner) > 0 // Ownership tags and aws: tags are not among the params.
	if !hasHiddenTags && !b.writes(path) && breaksSchema(f, b.c.Observed.Params[f.Name]) {
		b.remove(path)
	}
}

// withoutInvalid returns a value without the optional members that break the schema. Empty objects stay: in a rule, {} can be an action.
func withoutInvalid(f *resource.Field, v value.Value) value.Value {
	switch {
	case f == nil:
	case v.Kind() == value.List:
		items := make([]value.Value, len(v.Items()))
		for i, item := range v.Items() {
			items[i] = withoutInvalid(f.Elem, item)
		}
		return value.ListOf(items...)
	case v.Kind() == value.Object && f.Type == resource.TObject:
		members := value.Map{}
		for name, member := range v.Fields() {
			m := f.Lookup(name)
			removable := m != nil && !m.Required && !fixed(m)
			if !removable || !breaksSchema(m, member) {
				members[name] = withoutInvalid(m, member)
			}
		}
		return value.OfMap(members)
	}
	return v
}

// breaksSchema reports whether a value is empty or zero, and its field allows no such value. Other values that seem invalid stay,
// because AWS's schema may be newer than ours, and removing them would undo somebody's setting.
func breaksSchema(f *resource.Field, v value.Value) bool {
	needsSome := f.Min != nil && *f.Min > 0
	switch v.Kind() {
	case value.String:
		notInEnum := len(f.Enum) > 0 && !slices.Contains(f.Enum, "")
		refusesEmpty := needsSome || notInEnum || !f.Matches("")
		return v.Reveal() == "" && refusesEmpty
	case value.Number:
		return v.Reveal() == "0" && needsSome
	case value.List:
		return len(v.Items()) == 0 && needsSome
	case value.Object:
		return len(v.Fields()) == 0 && slices.ContainsFunc(f.Fields, func(m resource.Field) bool { return m.Required })
	}
	return false
}

// onlyEmpty reports whether a value has only empty objects and lists.
func onlyEmpty(v value.Value) bool {
	for _, e := range v.Items() {
		if !onlyEmpty(e) {
			return false
		}
	}
	for _, e := range v.Fields() {
		if !onlyEmpty(e) {
			return false
		}
	}
	return v.Kind() == value.List || v.Kind() == value.Object
}
