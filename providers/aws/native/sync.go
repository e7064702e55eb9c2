package native

import (
	"context"
	"maps"
	"slices"
	"strings"

	"reclaim/engine/resource"
	"reclaim/engine/value"
	"reclaim/providers/aws/session"
	"reclaim/providers/aws/wire"
)

// Sync implements resource.Provider. Ownership tags come first, so that an adoption is marked before it changes anything else.
func (p *Provider) Sync(c resource.Change) ([]resource.Call, error) {
	s := p.Type.Schema
	if err := wire.Whole("sync "+s.Type, wire.Pick(c.Desired, c.Write)); err != nil {
		return nil, err
	}
	if p.Validate != nil {
		if err := p.Validate(c); err != nil {
			return nil, err
		}
	}
	if err := p.check("sync "+s.Type, c.Desired, c.Write); err != nil {
		return nil, err
	}
	c.Write = slices.DeleteFunc(slices.Clone(c.Write), func(name string) bool { return s.Param(name).Stays && !wire.Set(c.Desired[name]) })
	for _, w := range p.Writes {
		if w.Unless != nil && w.Unless(c.Observed.Params) {
			c.Write = slices.DeleteFunc(c.Write, func(name string) bool { return slices.Contains(w.Params, name) })
		}
	}
	calls := p.retag(c, "ownership tags", c.Own, nil, nil)
	c, cleared := p.clear(c)
	calls = append(calls, cleared...)
	c, dropped := p.drop(c)
	calls = append(calls, dropped...)
	for _, w := range p.Writes {
		calls = append(calls, p.write(w, c)...)
	}
	return append(calls, p.syncTags(c)...), nil
}

func (p *Provider) write(w Write, c resource.Change) []resource.Call {
	own := w.Params
	if own == nil {
		own = p.unclaimed()
	}
	write := slices.DeleteFunc(slices.Clone(own), func(name string) bool { return !slices.Contains(c.Write, name) })
	if slices.ContainsFunc(write, func(name string) bool { return slices.Contains(w.Together, name) }) {
		write = slices.Compact(slices.Sorted(slices.Values(append(write, w.Together...))))
	}
	if w.Steps != nil && len(write) > 0 {
		return p.steps(w, c, write)
	}
	in, params := value.Map{}, []string(nil)
	for _, name := range own {
		v := p.wanted(name, c)
		if (w.Everything || slices.Contains(write, name)) && (wire.Set(v) || p.FetchDefault[name] != nil) {
			in[name], params = v, append(params, name)
		}
	}
	if w.Everything {
		params = write
	}
	if len(params) == 0 {
		return nil
	}
	return []resource.Call{p.change(w.Op, c, in, params, w.Check)}
}

func (p *Provider) steps(w Write, c resource.Change, write []string) []resource.Call {
	filled := c
	for _, name := range write {
		filled.Desired = filled.Desired.With(name, p.wanted(name, c))
	}
	var calls []resource.Call
	for _, s := range w.Steps(filled, write) {
		op := s.Op
		if op.Name == "" {
			op = w.Op
		}
		if s.Params == nil {
			s.Params = write
		}
		calls = append(calls, resource.Call{Name: op.Name, Detail: s.Detail, Params: s.Params, Run: func(ctx context.Context) error {
			at, err := p.address(ctx, c.Key)
			if err != nil {
				return err
			}
			maps.Copy(at, s.Members)
			_, reply, err := p.call(ctx, op, at, false)
			return wire.Conceal(p.explain(ctx, err, reply, Join(c.Desired, s.Members)), c.Desired)
		}})
	}
	return calls
}

// clear returns the Clear calls for params that left the template, and the rest of the change.
func (p *Provider) clear(c resource.Change) (resource.Change, []resource.Call) {
	var calls []resource.Call
	for _, name := range c.Write {
		op, ok := p.Clear[name]
		if !ok || !p.blank(name, c.Desired[name]) {
			continue
		}
		calls = append(calls, p.change(op, c, nil, []string{name}, nil))
		c.Write = slices.DeleteFunc(slices.Clone(c.Write), func(s string) bool { return s == name })
	}
	return c, calls
}

// drop removes the members that left the template or lost a part, for params that an update only adds to.
func (p *Provider) drop(c resource.Change) (resource.Change, []resource.Call) {
	var calls []resource.Call
	for _, param := range c.Write {
		op, ok := p.Drops[param]
		if !ok {
			continue
		}
		desired, recorded := c.Desired[param], c.Recorded[param]
		for _, name := range recorded.Fields().Keys() {
			if wire.Set(desired.Get(name)) && !shrinks(desired.Get(name), recorded.Get(name)) {
				continue
			}
			call := p.change(op, c, value.Map{"Member": value.Of(name)}, []string{param}, nil)
			run := call.Run
			call.Detail, call.Run = param+": "+name, func(ctx context.Context) error { return session.SkipGone(run(ctx)) }
			calls = append(calls, call)
		}
		if wire.Empty(desired) {
			c.Write = slices.DeleteFunc(slices.Clone(c.Write), func(s string) bool { return s == param })
		}
	}
	return c, calls
}

// shrinks reports whether a member of recorded is not in desired.
func shrinks(desired, recorded value.Value) bool {
	for name := range recorded.Fields() {
		if !wire.Set(desired.Get(name)) {
			return true
		}
	}
	return false
}

// unclaimed are the mutable params that no write names.
func (t *Type) unclaimed() (names []string) {
	for _, f := range t.Schema.Params {
		claimed := slices.ContainsFunc(t.Writes, func(w Write) bool { return slices.Contains(w.Params, f.Name) })
		if f.Mode == resource.Mutable && f.Name != t.Schema.TagParam && !claimed {
			names = append(names, f.Name)
		}
	}
	return names
}

// wanted returns the template's value of a param, or else its default.
func (t *Type) wanted(name string, c resource.Change) value.Value {
	v, f := c.Desired[name], t.Schema.Param(name)
	if slices.Contains(t.Merges, name) {
		return merged(f, v, c.Recorded[name])
	}
	reset := t.Reset[name]
	switch {
	case wire.Set(v) || f.Stays:
		return v
	case reset != nil:
		return reset(c.Desired)
	case f.Default.IsSet() || f.Equal != resource.EmptyIsNil:
		return f.Default
	case f.Type == resource.TList:
		return value.ListOf()
	}
	return value.OfMap(nil)
}

// merged resets removed members explicitly, for a service that keeps what an update omits.
func merged(f *resource.Field, desired, recorded value.Value) value.Value {
	m := Join(desired.Fields(), nil)
	for name := range recorded.Fields() {
		if wire.Set(m[name]) {
			continue
		}
		switch {
		case f.Type == resource.TObject && f.Lookup(name) != nil:
			m[name] = f.Lookup(name).Default
		case f.Elem != nil && f.Elem.Type == resource.TObject:
			m[name] = value.OfMap(nil)
		default:
			m[name] = value.Of("")
		}
	}
	return value.OfMap(m)
}

func (p *Provider) change(op Op, c resource.Change, in value.Map, params []string, check func(resource.Change, value.Map) error) resource.Call {
	return resource.Call{Name: op.Name, Detail: strings.Join(params, ", "), Params: params, Run: func(ctx context.Context) error {
		at, err := p.address(ctx, c.Key)
		if err != nil {
			return err
		}
		for name, v := range in {
			if !wire.Set(v) {
				if v, err = p.FetchDefault[name](ctx, c.Key); err != nil {
					return err
				}
			}
			at[name] = v
		}
		answer, reply, err := p.call(ctx, op, at, false)
		if err != nil {
			return p.explain(ctx, err, reply, c.Desired)
		}
		if check != nil {
			return check(c, answer)
		}
		return nil
	}}
}
