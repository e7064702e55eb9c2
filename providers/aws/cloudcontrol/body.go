package cloudcontrol

import (
	"bytes"
	"encoding/json"
	"maps"
	"slices"
	"strings"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/providers/aws/wire"
)

// Body implements resource.Bodied. Keys are sorted at every depth, so the same create always has the same bytes.
func (p *provider) Body(c resource.Create) ([]byte, error) {
	state := map[string]any{}
	for name, v := range p.withTexts(p.withName(c)) {
		f := p.schema.Param(name)
		if rest := withoutReadOnly(f, v); wire.Set(rest) {
			state[name] = typed(f, rest)
		}
	}
	if len(c.Tags) > 0 && p.schema.Taggable() {
		state[p.schema.TagParam] = p.tags(c.Params[p.schema.TagParam], c.Tags)
	}
	return encode(state)
}

// withoutReadOnly returns a declared value without its read-only members, which CloudFormation ignores and Cloud Control
// refuses. An object that had only such members is left out too.
func withoutReadOnly(f *resource.Field, v value.Value) value.Value {
	switch {
	case f == nil:
		return v
	case f.ReadOnly:
		return value.Value{}
	case f.Type != resource.TObject || len(v.Fields()) == 0:
		return v
	}
	rest := value.Map{}
	for name, member := range v.Fields() {
		if kept := withoutReadOnly(f.Lookup(name), member); kept.IsSet() {
			rest[name] = kept
		}
	}
	if len(rest) == 0 {
		return value.Value{}
	}
	return value.OfMap(rest)
}

// withTexts converts numbers and booleans where the type takes only texts, as CloudFormation does with every value.
func (p *provider) withTexts(params value.Map) value.Map {
	name := quirks[p.schema.Type].texts
	members := params[name].Fields()
	for key, v := range members {
		if v.Kind() == value.Number || v.Kind() == value.Bool {
			members = members.With(key, wire.Like(v, value.Of(v.Reveal())))
			params = params.With(name, value.OfMap(members))
		}
	}
	return params
}

// encode returns v as compact JSON.
func encode(v any) ([]byte, error) {
	var b bytes.Buffer
	enc := json.NewEncoder(&b)
	enc.SetEscapeHTML(false) // escapes would count against the limits of policies
	err := enc.Encode(v)
	return bytes.TrimSuffix(b.Bytes(), []byte("\n")), err
}

// tags merges the template's tags with the ownership tags, as the list or map that the type takes.
func (p *provider) tags(own value.Value, marks resource.Tags) any {
	if p.schema.Tags == resource.TagMap {
		all := map[string]any{}
		for name, v := range own.Fields() {
			all[name] = v.Plain()
		}
		for name, text := range marks {
			all[name] = text
		}
		return all
	}
	item := p.schema.Param(p.schema.TagParam).Elem
	all := []any{}
	for _, tag := range own.Items() {
		if _, marked := marks[tag.Fields().Text("Key")]; !marked {
			all = append(all, typed(item, tag))
		}
	}
	for _, name := range slices.Sorted(maps.Keys(marks)) {
		tag := map[string]any{"Key": name, "Value": marks[name]}
		for _, f := range item.Fields { // Auto Scaling must not copy ownership tags to instances, which are not ours
			if f.Type == resource.TBool && f.Required {
				tag[f.Name] = false
			}
		}
		all = append(all, tag)
	}
	return all
}

// typed converts a value to its schema's types. Unlike CloudFormation, Cloud Control takes no string for a number or an object.
func typed(f *resource.Field, v value.Value) any {
	if f == nil {
		return wire.QuotePolicyNumbers(v).Plain()
	}
	switch {
	case v.Kind() == value.List:
		all := make([]any, 0, len(v.Items()))
		for _, e := range v.Items() {
			all = append(all, typed(f.Elem, e))
		}
		return all
	case v.Kind() == value.Object && (f.Type == resource.TObject || f.Type == resource.TMap):
		all := map[string]any{}
		for name, e := range v.Fields() {
			member := f.Lookup(name)
			if f.Type == resource.TMap {
				member = f.Elem
			}
			if wire.Set(e) {
				all[name] = typed(member, e)
			}
		}
		return all
	case v.Kind() == value.String:
		return retyped(f.Type, v)
	case f.Type == resource.TString && (v.Kind() == value.Number || v.Kind() == value.Bool):
		return v.Reveal()
	}
	return wire.QuotePolicyNumbers(v).Plain()
}

// retyped parses text as the field's type. Text that does not parse is left for the service to refuse.
func retyped(t resource.ValueType, v value.Value) any {
	text := v.Reveal()
	switch t {
	case resource.TBool:
		if lower := strings.ToLower(text); lower == "true" || lower == "false" {
			return lower == "true"
		}
	case resource.TInt, resource.TNumber, resource.TJSON, resource.TObject, resource.TMap:
		doc, err := value.ParseJSON([]byte(text))
		wanted := value.Object
		if t == resource.TInt || t == resource.TNumber {
			wanted = value.Number
		}
		if err == nil && doc.Kind() == wanted {
			return doc.Plain()
		}
	}
	return text
}
