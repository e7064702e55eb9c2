package cloudcontrol

import (
	"bytes"
	"cmp"
	"slices"
	"strings"

	"reclaim/engine/resource"
	"reclaim/engine/value"
)

// patch is a patch document (RFC 6902) in the making. The service applies it to what a read returns, and takes the result for the whole
// object: what no read returns is lost unless the patch says it again, and what a read adds must be valid.
type patch struct {
	p      *provider
	c      resource.Change
	steps  []step
	params []string // that travel in it
}

type step struct {
	Op    string `json:"op"`
	Path  string `json:"path"`
	Value any    `json:"value,omitempty"` // nil of a removal alone
}

// build makes the steps that bring what was read to what is wanted, leaf by leaf: a parent may hold parts that cannot be changed.
func (p *provider) build(c resource.Change) *patch {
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
		case set(want):
			b.put(pointer("", f.Name), f, was, want, is)
		default:
			b.drop(pointer("", f.Name), f, was, is)
		}
		if len(b.steps) > before || f.WriteOnly && !set(want) {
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
			b.again(path, f, c.Desired[f.Name], c.Observed.Params[f.Name])
		}
		if len(b.steps) > before {
			b.params = append(b.params, f.Name)
		}
		b.husks(path, f, c.Desired[f.Name], c.Observed.Params[f.Name])
	}
	if len(b.steps) == 0 { // what is taken away is left out, and something has to be sent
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

// put brings a value to what is wanted. A list is written whole: its order and length may have changed since it was read.
func (b *patch) put(path string, f *resource.Field, was, want, is value.Value) {
	switch {
	case f.Type == resource.TObject && want.Kind() == value.Object && is.Kind() == value.Object:
		for i := range f.Fields {
			m := &f.Fields[i]
			was, want, is := was.Get(m.Name), want.Get(m.Name), is.Get(m.Name)
			switch {
			case fixed(m):
			case set(want):
				b.put(pointer(path, m.Name), m, was, want, is)
			case set(was): // what nobody declared is the service's own
				b.drop(pointer(path, m.Name), m, was, is)
			}
		}
	case f.Shared:
		if all := merged(f, was, want, is); !same(f, all, is) {
			b.add(path, typed(f, all))
		}
	case !same(f, want, is):
		b.expect(path, was, want, is)
		b.add(path, payload(f, want))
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

// drop takes a value away that config does not set any more: only what a read shows can be removed, and the service may keep it without a
// word where it has a default.
func (b *patch) drop(path string, f *resource.Field, was, is value.Value) {
	switch {
	case f.Stays || !set(is):
	case f.Shared:
		if rest := merged(f, was, value.Value{}, is); len(rest.Items())+len(rest.Fields()) == 0 {
			b.remove(path)
		} else if !same(f, rest, is) {
			b.add(path, typed(f, rest))
		}
	case set(f.Default):
		if !same(f, f.Default, is) {
			b.add(path, typed(f, f.Default))
		}
	case f.Type == resource.TObject && slices.ContainsFunc(f.Fields, func(m resource.Field) bool { return (fixed(&m) || set(m.Default)) && set(is.Get(m.Name)) }):
		for i := range f.Fields {
			if m := &f.Fields[i]; !fixed(m) {
				b.drop(pointer(path, m.Name), m, was.Get(m.Name), is.Get(m.Name))
			}
		}
	default:
		b.remove(path)
	}
}

// again says what no read returns once more, or the update would lose it; not where that has an effect of its own.
func (b *patch) again(path string, f *resource.Field, want, is value.Value) {
	switch {
	case !set(want) || fixed(f) || acts[b.p.schema.Type+path]:
	case f.WriteOnly:
		b.add(path, payload(f, want))
	case f.Type == resource.TObject && is.Kind() == value.Object:
		for i := range f.Fields {
			m := &f.Fields[i]
			b.again(pointer(path, m.Name), m, want.Get(m.Name), is.Get(m.Name))
		}
	case (!f.Shared || !set(is)) && hides(f, want):
		b.add(path, payload(f, want))
	}
}

// acts names properties that no read returns and whose every write does something: it deploys code, or makes a new password.
var acts = map[string]bool{
	"AWS::Lambda::Function/Code":                       true,
	"AWS::SecretsManager::Secret/GenerateSecretString": true,
	"AWS::SecretsManager::Secret/SecretString":         true,
}

// hides reports whether a value holds something that no read returns and an update would lose.
func hides(f *resource.Field, v value.Value) bool {
	if f == nil || !set(v) || fixed(f) {
		return false
	}
	for name, e := range v.Fields() {
		if hides(cmp.Or(f.Lookup(name), f.Elem), e) {
			return true
		}
	}
	return f.WriteOnly || slices.ContainsFunc(v.Items(), func(e value.Value) bool { return hides(f.Elem, e) })
}

// husks takes away the empty objects and lists that a read adds and the update of the same type refuses.
func (b *patch) husks(path string, f *resource.Field, want, is value.Value) {
	switch {
	case f.Required || fixed(f) || f.Shared || set(want) && is.Kind() != value.Object || slices.ContainsFunc(b.steps, func(s step) bool { return s.Path == path }):
	case !set(want) && set(is) && hollow(is):
		b.remove(path)
	case f.Type == resource.TObject && is.Kind() == value.Object:
		for i := range f.Fields {
			m := &f.Fields[i]
			b.husks(pointer(path, m.Name), m, want.Get(m.Name), is.Get(m.Name))
		}
	}
}

// hollow reports whether nothing is in a value but empty objects and lists.
func hollow(v value.Value) bool {
	for _, e := range v.Items() {
		if !hollow(e) {
			return false
		}
	}
	for _, e := range v.Fields() {
		if !hollow(e) {
			return false
		}
	}
	return v.Kind() == value.List || v.Kind() == value.Object
}

// payload is a value without the parts that no patch may carry: those that only a create takes and no read returns.
func payload(f *resource.Field, v value.Value) any {
	if f.Type != resource.TObject || v.Kind() != value.Object {
		return typed(f, v)
	}
	left := map[string]any{}
	for name, e := range v.Fields() {
		m := f.Lookup(name)
		if m != nil && (m.ReadOnly || m.WriteOnly && fixed(m)) || !set(e) {
			continue
		}
		if m == nil {
			left[name] = e.Plain()
		} else {
			left[name] = payload(m, e)
		}
	}
	return left
}

// merged are the members of a list or map to which others may add: theirs, and ours as wanted (SAFETY S26).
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

// covers reports whether a member that was read is the declared one, whatever the service filled into it.
func covers(declared, read value.Value) bool {
	if declared.Kind() != value.Object || read.Kind() != value.Object {
		return strings.EqualFold(declared.Reveal(), read.Reveal()) && declared.Reveal() != "" || value.Equal(declared, read)
	}
	for name, v := range declared.Fields() {
		if set(v) && !covers(v, read.Get(name)) {
			return false
		}
	}
	return true
}

// same reports whether the service would be sent the same bytes, in whatever order where that does not count.
func same(f *resource.Field, a, b value.Value) bool {
	if !set(a) || !set(b) {
		return set(a) == set(b)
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
