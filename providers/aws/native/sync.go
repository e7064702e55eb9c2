package native

import (
	"context"
	"slices"
	"strings"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/providers/aws/wire"
)

// Sync implements resource.Provider. Ownership tags come first, so that an adoption is marked before it changes anything else.
func (p *Provider) Sync(c resource.Change) ([]resource.Call, error) {
	s := p.Type.Schema
	// Only the changed params must be whole here, because a plan asks for the calls before it knows the others.
	if err := wire.Whole("sync "+s.Type, wire.Pick(c.Desired, c.Write)); err != nil {
		return nil, err
	}
	if s.RefusesUpdate != nil {
		if err := s.RefusesUpdate(c); err != nil {
			return nil, err
		}
	}
	if p.Validate != nil {
		if err := p.Validate(c); err != nil {
			return nil, err
		}
	}
	if err := p.check("sync "+s.Type, c.Desired, c.Write); err != nil {
		return nil, err
	}
	c.Write = p.writable(c)

	calls := p.ownershipTagCalls(c)
	removals, rest := p.removals(c)
	calls = append(calls, removals...)
	c.Write = rest
	for _, w := range p.Writes {
		calls = append(calls, p.write(w, c)...)
	}
	return append(calls, p.templateTagCalls(c)...), nil
}

// writable returns the changed params without those that no call can unset, or that this object does not take.
func (t *Type) writable(c resource.Change) []string {
	names := slices.DeleteFunc(slices.Clone(c.Write), func(name string) bool {
		return t.Schema.Param(name).Stays && !wire.Set(c.Desired[name])
	})
	for _, w := range t.Writes {
		if w.skippedFor(c.Observed.Params) {
			names = slices.DeleteFunc(names, func(name string) bool { return slices.Contains(w.Params, name) })
		}
	}
	return names
}

// removals returns the calls that clear whole params or drop their members, and the params that are left to write.
func (p *Provider) removals(c resource.Change) (calls []resource.Call, rest []string) {
	for _, name := range c.Write {
		if op, ok := p.Clear[name]; ok && p.blank(name, c.Desired[name]) {
			calls = append(calls, p.change(c, Step{Op: op, Detail: name, Params: []string{name}}))
		} else {
			rest = append(rest, name)
		}
	}
	c.Write = rest
	calls = append(calls, p.drop(c)...)
	rest = slices.DeleteFunc(rest, func(name string) bool {
		return p.Drops[name].Name != "" && wire.Empty(c.Desired[name])
	})
	return calls, rest
}

// write returns the calls of one write, or none if none of its params has changed.
func (p *Provider) write(w Write, c resource.Change) []resource.Call {
	own := w.Params
	if own == nil {
		own = p.unclaimed()
	}
	changed := slices.DeleteFunc(slices.Clone(own), func(name string) bool { return !slices.Contains(c.Write, name) })
	if slices.ContainsFunc(changed, func(name string) bool { return slices.Contains(w.Together, name) }) {
		changed = slices.Compact(slices.Sorted(slices.Values(append(changed, w.Together...))))
	}
	if w.Steps != nil && len(changed) > 0 {
		return p.steps(w, c, own, changed)
	}
	in := value.Map{}
	var params []string
	for _, name := range own {
		v := p.wanted(name, c)
		if (w.Everything || slices.Contains(changed, name)) && wire.Set(v) {
			in[name] = v
			params = append(params, name)
		}
	}
	if w.Everything {
		params = changed
	}
	if len(params) == 0 {
		return nil
	}
	step := Step{Op: w.Op, Detail: strings.Join(params, ", "), Params: carried(own, params, in), Members: in}
	return []resource.Call{p.change(c, step)}
}

// carried are the params of a write that a call changes or sends again. One that could not be read must stop the call (S30).
func carried(own, changed []string, members value.Map) []string {
	return slices.DeleteFunc(slices.Clone(own), func(name string) bool {
		return !slices.Contains(changed, name) && !wire.Set(members[name])
	})
}

// steps returns the calls of a write that plans them itself. It sees a removed param with the value that resets it.
func (p *Provider) steps(w Write, c resource.Change, own, changed []string) []resource.Call {
	filled := c
	for _, name := range changed {
		filled.Desired = filled.Desired.With(name, p.wanted(name, c))
	}
	var calls []resource.Call
	for _, s := range w.Steps(filled, changed) {
		if s.Op.Name == "" {
			s.Op = w.Op
		}
		if s.Params == nil {
			s.Params = carried(own, changed, s.Members)
		}
		calls = append(calls, p.change(c, s))
	}
	return calls
}

// drop removes the members that left the template or lost a part, for params that an update only adds to.
func (p *Provider) drop(c resource.Change) (calls []resource.Call) {
	for _, param := range c.Write {
		for _, name := range c.Recorded[param].Fields().Keys() {
			desired := c.Desired[param].Get(name)
			parts := c.Recorded[param].Get(name).Fields().Keys()
			shrinks := !wire.Set(desired) || slices.ContainsFunc(parts, func(part string) bool {
				return !wire.Set(desired.Get(part))
			})
			if op, ok := p.Drops[param]; ok && shrinks {
				calls = append(calls, p.change(c, Step{
					Op:      op,
					Detail:  param + ": " + name,
					Params:  []string{param},
					Members: value.Map{"Member": value.Of(name)},
				}))
			}
		}
	}
	return calls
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

// wanted returns the value to send for a param: the template's or else its default, with a reset for each member that has left.
func (t *Type) wanted(name string, c resource.Change) value.Value {
	f := t.Schema.Param(name)
	v := t.declaredOrDefault(f, c.Desired)
	if f.Type == resource.TMap && t.MergesMaps && t.Drops[name].Name == "" {
		return withEmptyEntries(f, v, c.Recorded[name])
	}
	return withResetMembers(f, v, c.Recorded[name], c.Observed.Params[name])
}

func (t *Type) declaredOrDefault(f *resource.Field, desired value.Map) value.Value {
	v := desired[f.Name]
	reset := t.Reset[f.Name]
	switch {
	case wire.Set(v) || f.Stays:
		return v
	case reset != nil:
		return reset(desired)
	case f.Default.IsSet() || f.Equal != resource.EmptyIsNil:
		return f.Default
	case f.Type == resource.TList:
		return value.ListOf()
	}
	return value.OfMap(nil)
}

// change turns a step into a call.
func (p *Provider) change(c resource.Change, s Step) resource.Call {
	var answer value.Map
	call := resource.Call{
		Name:   s.Op.Name,
		Detail: s.Detail,
		Params: s.Params,
		Run: func(ctx context.Context) error {
			at, err := p.addressFor(ctx, s.Op, c.Key, c.Observed)
			if err != nil {
				return err
			}
			out, reply, err := p.call(ctx, s.Op, Join(at, s.Members), false)
			answer = out
			err = p.explain(ctx, err, reply, Join(c.Desired, s.Members))
			return wire.Conceal(p.busyIfChanging(ctx, err, c.Key), c.Desired)
		},
	}
	if s.ShowsWitness {
		call.Promised = func() value.Value { return answer[p.Type.Schema.Witness.Name] }
	}
	return call
}
