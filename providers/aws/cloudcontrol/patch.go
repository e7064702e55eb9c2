package cloudcontrol

import (
	"bytes"
	"slices"
	"strings"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/providers/aws/wire"
)

// patch builds a JSON Patch (RFC 6902). The service applies it to a read and takes the result as the whole object.
// So the patch must repeat write-only values (repeat.go), and remove those of the read that an update refuses (refused.go).
type patch struct {
	p      *provider
	c      resource.Change
	steps  []step
	params []string // the params that it changes
}

type step struct {
	Op    string `json:"op"`
	Path  string `json:"path"`
	Value any    `json:"value,omitempty"` // nil only for a removal
}

// build patches leaf by leaf, because a parent may contain immutable parts.
func (p *provider) build(c resource.Change) *patch {
	c.Desired = p.withTexts(c.Desired)
	b := &patch{p: p, c: c}
	for i := range p.schema.Params {
		f := &p.schema.Params[i]
		was, want, is := c.Recorded[f.Name], c.Desired[f.Name], c.Observed.Params[f.Name]
		before := len(b.steps)
		switch {
		case f.Name == p.schema.TagParam:
			b.tags(f)
		case fixed(f) || !slices.Contains(c.Write, f.Name):
			continue
		case wire.Set(want):
			b.put(pointer("", f.Name), f, was, want, is)
		default:
			b.drop(pointer("", f.Name), f, was, is)
		}
		if len(b.steps) > before || f.WriteOnly && !wire.Set(want) {
			b.params = append(b.params, f.Name)
		}
	}
	if len(b.params) == 0 {
		return b
	}
	for i := range p.schema.Params {
		f := &p.schema.Params[i]
		path, before := pointer("", f.Name), len(b.steps)
		if fixed(f) || f.Name == p.schema.TagParam {
			continue
		}
		if !slices.Contains(c.Write, f.Name) {
			b.repeat(path, f, c.Desired[f.Name], c.Observed.Params[f.Name])
		}
		if len(b.steps) > before {
			b.params = append(b.params, f.Name)
		}
		b.dropPlaceholders(path, f, c.Desired[f.Name], c.Observed.Params[f.Name])
	}
	b.dropExcluded()
	b.dropRefusedItem()
	if len(b.steps) == 0 { // omitting the value removes it, but a patch cannot be empty
		name := p.schema.Key[0]
		b.steps = append(b.steps, step{"test", pointer("", name), c.Observed.Output[name].Plain()})
	}
	return b
}

// fixed reports whether no patch may carry a field.
func fixed(f *resource.Field) bool {
	return f.ReadOnly || f.Mode == resource.Immutable || f.Mode == resource.KeyParam
}

// pointer is the path of a member (RFC 6901).
func pointer(parent, name string) string {
	return parent + "/" + strings.NewReplacer("~", "~0", "/", "~1").Replace(name)
}

func (b *patch) add(path string, v any) { b.steps = append(b.steps, step{"add", path, v}) }
func (b *patch) remove(path string)     { b.steps = append(b.steps, step{Op: "remove", Path: path}) }

// put writes a value. Lists are written whole, because their order and length may have changed since the read.
func (b *patch) put(path string, f *resource.Field, was, want, is value.Value) {
	switch {
	case f.Type == resource.TObject && want.Kind() == value.Object && is.Kind() == value.Object:
		for i := range f.Fields {
			m := &f.Fields[i]
			was, want, is := was.Get(m.Name), want.Get(m.Name), is.Get(m.Name)
			switch {
			case fixed(m):
			case wire.Set(want):
				b.put(pointer(path, m.Name), m, was, want, is)
			case wire.Set(was): // undeclared values belong to the service
				b.drop(pointer(path, m.Name), m, was, is)
			}
		}
	case f.Shared:
		if all := merged(f, was, want, is); !same(f, all, is) {
			b.add(path, typed(f, all))
		}
	case !same(f, want, is):
		b.expect(path, was, want, is)
		b.addPayload(path, f, want)
	}
}

// expect makes the patch fail if somebody changed a single value since it was read. Lists cannot be tested, because each read may order
// them differently. Secrets are not, because the error would quote them.
func (b *patch) expect(path string, was, want, is value.Value) {
	single := is.Kind() == value.String || is.Kind() == value.Number || is.Kind() == value.Bool
	if single && !want.HasSensitive() && !was.HasHash() && !was.HasReference() {
		b.steps = append(b.steps, step{"test", path, is.Plain()})
	}
}

// drop removes a value that left the template. Only values that a read shows can be removed, and the service may silently keep a default.
func (b *patch) drop(path string, f *resource.Field, was, is value.Value) {
	switch {
	case f.Stays || !wire.Set(is):
	case f.Shared:
		if rest := merged(f, was, value.Value{}, is); len(rest.Items())+len(rest.Fields()) == 0 {
			b.remove(path)
		} else if !same(f, rest, is) {
			b.add(path, typed(f, rest))
		}
	case wire.Set(f.Default):
		if !same(f, f.Default, is) {
			b.add(path, typed(f, f.Default))
		}
	case f.Type == resource.TObject && slices.ContainsFunc(f.Fields, func(m resource.Field) bool {
		return (fixed(&m) || wire.Set(m.Default)) && wire.Set(is.Get(m.Name))
	}):
		for i := range f.Fields {
			if m := &f.Fields[i]; !fixed(m) {
				b.drop(pointer(path, m.Name), m, was.Get(m.Name), is.Get(m.Name))
			}
		}
	default:
		b.remove(path)
	}
}

// merged combines our members of a shared collection with those that others added (S26).
func merged(f *resource.Field, was, want, is value.Value) value.Value {
	if f.Type == resource.TMap {
		all := is.Fields().Without(was.Fields().Keys()...)
		for name, v := range want.Fields() {
			all = all.With(name, v)
		}
		return value.OfMap(all)
	}
	has := func(list value.Value, member value.Value) bool {
		return slices.ContainsFunc(list.Items(), func(e value.Value) bool {
			if f.ItemKey != "" {
				return e.Get(f.ItemKey).Reveal() == member.Get(f.ItemKey).Reveal()
			}
			return covers(e, member)
		})
	}
	var all []value.Value
	for _, member := range is.Items() {
		if !has(was, member) && !has(want, member) {
			all = append(all, member)
		}
	}
	return value.ListOf(append(all, want.Items()...)...)
}

// covers reports whether a live member is the declared one, ignoring what the service filled in.
func covers(declared, read value.Value) bool {
	if declared.Kind() != value.Object || read.Kind() != value.Object {
		return strings.EqualFold(declared.Reveal(), read.Reveal()) && declared.Reveal() != "" || value.Equal(declared, read)
	}
	for name, v := range declared.Fields() {
		if wire.Set(v) && !covers(v, read.Get(name)) {
			return false
		}
	}
	return true
}

// same compares two values as they would be sent, ignoring order in sets.
func same(f *resource.Field, a, b value.Value) bool {
	if !wire.Set(a) || !wire.Set(b) {
		return wire.Set(a) == wire.Set(b)
	}
	if f != nil && f.Set && a.Kind() == value.List && b.Kind() == value.List {
		return slices.Equal(texts(f.Elem, a), texts(f.Elem, b))
	}
	x, errX := encode(typed(f, a))
	y, errY := encode(typed(f, b))
	return errX == nil && errY == nil && bytes.Equal(x, y)
}

func texts(f *resource.Field, list value.Value) []string {
	var out []string
	for _, e := range list.Items() {
		text, _ := encode(typed(f, e))
		out = append(out, string(text))
	}
	slices.Sort(out)
	return out
}
