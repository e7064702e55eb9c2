package providertest

import (
	"maps"
	"slices"
	"testing"

	"github.com/google/go-cmp/cmp"

	"reclaim/engine/diff"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/providers/aws/wire"
)

// changedInPlace checks that each mutable param is changed in place and alone.
func changedInPlace(t *testing.T, c *Case) {
	for _, f := range c.Provider.Schema().Params {
		v := c.Changed[f.Name]
		if f.Mode != resource.Mutable || !v.IsSet() || c.Lacks[f.Name] != "" {
			continue
		}
		c.run(t, f.Name, func(t *testing.T) {
			o := c.make(t)
			was := c.read(t, o.key)
			desired := c.with(t, o.params, f.Name, v)
			edited := c.differing(o.params, desired)
			sent := resource.ParamsOf(c.send(t, o.key, desired, o.params, edited...))
			for _, param := range edited {
				if desired[param].IsSet() && c.Provider.Schema().NeedsCall(param) && !slices.Contains(sent, param) {
					t.Fatalf("no call names %s among its params, so a plan would block that edit", param)
				}
			}
			is := c.check(t, o.key, desired)
			for _, out := range c.Provider.Schema().Outputs {
				follows := c.Provider.Schema().Moves(out, value.Path(f.Name))
				if was, is := was.Output[out.Name], is.Output[out.Name]; !follows && !value.Equal(was, is) {
					t.Errorf("output %s was %v and is %v: the schema does not say that it follows %s, so dependents count on it",
						out.Name, was, is, f.Name)
				}
			}
			if c.Provider.Schema().Local {
				return // replacing a file's bytes makes another file
			}
			if same, _ := is.Identity.Same(was.Identity); !same && !was.Identity.IsZero() {
				t.Errorf("another object is at the key now")
			}
		})
	}
}

// differing names the params in which a and b differ.
func (c *Case) differing(a, b value.Map) []string {
	var names []string
	for _, f := range c.Provider.Schema().Params {
		if !value.Equal(a[f.Name], b[f.Name]) {
			names = append(names, f.Name)
		}
	}
	return names
}

// immutableIsFlagged checks that no param that cannot be changed leads to a call.
func immutableIsFlagged(t *testing.T, c *Case) {
	o := c.make(t)
	for _, f := range c.Provider.Schema().Params {
		if f.Mode == resource.Mutable || f.Mode == resource.MemberParam {
			continue
		}
		desired := o.params.With(f.Name, another(o.params[f.Name]))
		c.forcesReplacement(t, &f, o, desired)
		calls, err := c.Provider.Sync(resource.Change{
			Key:      o.key,
			Desired:  desired,
			Recorded: o.params,
			Observed: c.read(t, o.key),
			Write:    []string{f.Name},
		})
		if err == nil && len(calls) > 0 {
			t.Errorf("%s is %s, but writing it led to %s", f.Name, f.Mode, calls[0].Name)
		}
	}
}

// forcesReplacement checks that another valid value of an immutable param is seen as different, which leads to a replacement (S28).
func (c *Case) forcesReplacement(t *testing.T, f *resource.Field, o object, desired value.Map) {
	t.Helper()
	was := c.read(t, o.key)
	if !o.params[f.Name].IsSet() || !was.Params[f.Name].IsSet() {
		return
	}
	res := diff.Compare(diff.Input{Schema: c.Provider.Schema(), Desired: desired, Recorded: o.params, Observed: was})
	if !slices.ContainsFunc(res.Fields, func(d diff.Field) bool {
		return d.Path.Top() == f.Name && d.Verdict == diff.Differs
	}) {
		t.Errorf("%s is %s and asked to be %v where it is %v, and nothing differs", f.Name, f.Mode, desired[f.Name], was.Params[f.Name])
	}
}

// another is a value of the same shape that is not v.
func another(v value.Value) value.Value {
	switch v.Kind() {
	case value.Bool:
		return value.Of(v.Reveal() != "true")
	case value.Number:
		return value.Num("4" + v.Reveal())
	case value.List:
		if items := v.Items(); len(items) > 0 {
			return value.ListOf(append([]value.Value{another(items[0])}, items[1:]...)...)
		}
	case value.Object:
		for _, name := range slices.Sorted(maps.Keys(v.Fields())) {
			return value.OfMap(v.Fields().With(name, another(v.Fields()[name])))
		}
	}
	return value.Of(v.Reveal() + "x")
}

// canRemove reports whether this case sets a param that a template may also leave out.
func (c *Case) canRemove(f *resource.Field) bool {
	schema := c.Provider.Schema()
	optional := f.Mode == resource.Mutable && !f.Required && !movesKey(schema, f.Name)
	inSample := c.Sample(0)[f.Name].IsSet() && c.Lacks[f.Name] == ""
	nothingToRestore := schema.Local && !f.Default.IsSet()
	if c.Needs[f.Name] != "" || nothingToRestore {
		return false
	}
	return optional && inSample
}

// removedIsRestored checks that a param which is removed from the template is reset to the service's default.
func removedIsRestored(t *testing.T, c *Case) {
	for _, f := range c.Provider.Schema().Params {
		if !c.canRemove(&f) {
			continue
		}
		c.run(t, f.Name, func(t *testing.T) {
			o := c.make(t)
			if f.Stays {
				c.stays(t, &f, o)
				return
			}
			desired := c.with(t, o.params, f.Name, value.Value{})
			calls := c.sync(t, o.key, desired, o.params, append(slices.Collect(maps.Keys(c.along(f.Name, value.Value{}))), f.Name)...)
			if len(calls) == 0 {
				t.Fatal("no call was made")
			}
			got := c.check(t, o.key, desired)
			if _, gap := got.Gaps[value.Path(f.Name)]; gap {
				return
			}
			filledIn := f.Default
			if v := c.FilledIn[f.Name]; v.IsSet() {
				filledIn = v
			}
			if f.Sticky && same(&f, o.params[f.Name], got.Params[f.Name]) { // An emulator may reset it all the same.
				return
			}
			if v := got.Params[f.Name]; !restored(&f, v, filledIn) {
				t.Errorf("%s is %v, want the service's default %v", f.Name, v, filledIn)
			}
		})
	}
}

// partIsRestored takes single members out of params that are objects.
func partIsRestored(t *testing.T, c *Case) {
	for _, f := range c.Provider.Schema().Params {
		sample := c.Sample(0)[f.Name]
		hasParts := f.Type == resource.TObject && len(sample.Fields()) >= 2
		if f.Mode != resource.Mutable || !hasParts || c.Lacks[f.Name] != "" {
			continue
		}
		for _, name := range sample.Fields().Keys() {
			part := f.Lookup(name)
			path := f.Name + "." + name
			if part == nil || part.Required || c.Needs[path] != "" {
				continue
			}
			c.run(t, path, func(t *testing.T) {
				o := c.make(t)
				desired := c.with(t, o.params, f.Name, value.OfMap(o.params[f.Name].Fields().Without(name)))
				calls := c.sync(t, o.key, desired, o.params, f.Name)
				was := o.params[f.Name].Get(name)
				is := c.check(t, o.key, desired.Without(f.Name)).Params[f.Name].Get(name)
				switch {
				case part.Default.IsSet() && !restored(part, is, part.Default):
					t.Errorf("it is %v after %v, want the service's default %v", is, calls, part.Default)
				case !part.Default.IsSet() && same(part, was, is) != part.Stays:
					t.Errorf("it was %v and is %v after %v; the schema says that it stays: %v", was, is, calls, part.Stays)
				}
			})
		}
	}
}

// stays checks that omitting a param that cannot be unset leaves it unverified and unchanged, without a call.
func (c *Case) stays(t *testing.T, f *resource.Field, o object) {
	t.Helper()
	without := o.params.Without(f.Name)
	res := diff.Compare(diff.Input{
		Schema:   c.Provider.Schema(),
		Desired:  without,
		Recorded: o.params,
		Observed: c.read(t, o.key),
	})
	if !slices.ContainsFunc(res.Fields, func(d diff.Field) bool {
		return d.Path.Top() == f.Name && d.Verdict == diff.Unverified && d.Reason != ""
	}) {
		t.Errorf("left out, it is not unverified with a reason: %+v", res.Fields)
	}
	if calls := c.sync(t, o.key, without, o.params, f.Name); len(calls) > 0 {
		t.Errorf("%v was called, though the schema says that nothing takes it away", calls)
	}
	c.check(t, o.key, o.params)
}

// restored reports whether v is the default. An object without one is checked by member, and a member without one always passes.
func restored(f *resource.Field, v, filledIn value.Value) bool {
	if wire.Empty(v) || same(f, v, filledIn) {
		return true
	}
	if f.Type != resource.TObject || filledIn.IsSet() {
		return false
	}
	for name, e := range v.Fields() {
		m := f.Lookup(name)
		if m == nil {
			return false
		}
		if m.Default.IsSet() && !same(m, e, m.Default) {
			return false
		}
	}
	return true
}

// strangersStay checks that members that others added are never removed (S26).
func strangersStay(t *testing.T, c *Case) {
	for _, name := range slices.Sorted(maps.Keys(c.Stranger)) {
		c.run(t, name, func(t *testing.T) {
			o := c.make(t)
			both := o.params.With(name, join(o.params[name], c.Stranger[name]))
			c.sync(t, o.key, both, o.params, name) // simulates a change outside Reclaim, so nothing is recorded
			c.check(t, o.key, both)

			c.sync(t, o.key, o.params, o.params, name)
			c.check(t, o.key, both)
			gone := o.params.With(name, value.Value{})
			c.sync(t, o.key, gone, o.params, name)
			c.check(t, o.key, gone.With(name, c.Stranger[name]))
			c.unmakesNone(t, o.key, o.params, name)

			c.sync(t, o.key, gone, gone.With(name, c.Stranger[name]), name) // removes the member that was added outside Reclaim
		})
	}
}

// unmakesNone checks that Unmake leaves the object's current members alone.
func (c *Case) unmakesNone(t *testing.T, key resource.Key, recorded value.Map, param string) {
	t.Helper()
	o := c.read(t, key)
	calls, err := c.Provider.Unmake(resource.Delete{Key: key, Expect: o.Identity, Recorded: recorded}, o)
	if err != nil && !resource.Is(err, resource.InUse) { // a refusal touches nothing (S42)
		t.Fatalf("unmake: %v", err)
	}
	for _, call := range calls {
		if slices.Contains(call.Params, param) {
			t.Errorf("before a delete, %s (%s) would take away what others added", call.Name, call.Detail)
		}
	}
}

func join(a, b value.Value) value.Value {
	if a.Kind() == value.List {
		return value.ListOf(slices.Concat(a.Items(), b.Items())...)
	}
	m := maps.Clone(a.Fields())
	maps.Copy(m, b.Fields())
	return value.OfMap(m)
}

// ownershipIsApart checks that ownership tags are apart from params, and an adoption adds them (S4).
func ownershipIsApart(t *testing.T, c *Case) {
	if !c.Provider.Schema().Taggable() {
		return
	}
	o := c.make(t)
	if c.Provider.Schema().Tags == resource.NonceOnly {
		if d := cmp.Diff(resource.Tags{resource.TagNonce: nonce(o.n)}, c.read(t, o.key).Owner); d != "" {
			t.Errorf("ownership (-want +got):\n%s", d)
		}
		return
	}
	if d := cmp.Diff(tags(o.n), c.read(t, o.key).Owner); d != "" {
		t.Errorf("ownership tags (-want +got):\n%s", d)
	}
	adopted := tags(o.n + 1)
	delete(adopted, resource.TagNonce)
	adoption := resource.Change{Key: o.key, Desired: o.params, Recorded: o.params, Observed: c.read(t, o.key), Own: adopted}
	calls, err := c.Provider.Sync(adoption)
	if resource.IsTagger(c.Provider) {
		if err != nil || len(calls) > 0 {
			t.Errorf("ownership tags alone: %d calls, %v; want no update", len(calls), err)
		}
		adoption.ForceTags = true
		calls, err = c.Provider.Sync(adoption)
	}
	if err != nil || len(calls) != 1 {
		t.Fatalf("adopt: %d calls, %v; want one", len(calls), err)
	}
	if err := calls[0].Run(t.Context()); err != nil {
		t.Fatalf("run %s: %v", calls[0].Name, err)
	}
	adopted[resource.TagNonce] = nonce(o.n)
	if d := cmp.Diff(adopted, c.read(t, o.key).Owner); d != "" {
		t.Errorf("ownership tags after adoption (-want +got):\n%s", d)
	}
	tagParam := c.Provider.Schema().TagParam
	if c.Provider.Schema().Param(tagParam) == nil { // a template cannot set tags
		return
	}
	c.sync(t, o.key, o.params.With(tagParam, value.Value{}), o.params, tagParam)
	if d := cmp.Diff(adopted, c.read(t, o.key).Owner); d != "" {
		t.Errorf("ownership tags after the config's own were removed (-want +got):\n%s", d)
	}
}
