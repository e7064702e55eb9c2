package catalog_test

import (
	"cmp"
	"fmt"
	"slices"
	"testing"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/providers/aws/native"
	"reclaim/providers/providertest"
)

// filled returns a value with every part of a field set. Variants 0 and 1 differ wherever the schema allows.
// A field that contains itself is filled once.
func filled(f *resource.Field, variant int, above ...*resource.Field) value.Value {
	if f == nil {
		return value.Of("item")
	}
	switch f.Type {
	case resource.TObject:
		m := value.Map{}
		for i := range f.Fields {
			if part := &f.Fields[i]; !slices.Contains(above, part) {
				m[part.Name] = filled(part, variant, append(above, part)...)
			}
		}
		return value.OfMap(m)
	case resource.TList:
		return list(filled(f.Elem, variant, above...))
	case resource.TMap, resource.TJSON, resource.TAny:
		if f.Elem != nil && f.Elem.Type == resource.TObject {
			return object("key", filled(f.Elem, variant, above...))
		}
		return object("key", fmt.Sprint("value", variant))
	case resource.TBool:
		return value.Of((variant == 0) != f.Default.IsTrue())
	case resource.TInt, resource.TNumber:
		return value.Of(*cmp.Or(f.Min, new(int64(10))) + 3 + int64(variant))
	}
	if len(f.Enum) > 0 {
		return value.Of(f.Enum[variant%len(f.Enum)])
	}
	return value.Of(fmt.Sprint("some", f.Name, variant))
}

// fullCase sets and changes every property of a type. own says, by dotted path, what the n-th object has instead.
func fullCase(typ, readOp string, own func(n int) value.Map) providertest.Case {
	s := native.Types[typ].Schema()
	c, all := providertest.Case{ReadOp: readOp, Changed: value.Map{}, Stranger: value.Map{}}, value.Map{}
	for i := range s.Params {
		f := &s.Params[i]
		all[f.Name] = filled(f, 0)
		if f.Mode == resource.Mutable {
			c.Changed[f.Name] = filled(f, 1)
		}
		if f.Shared {
			c.Stranger[f.Name] = filled(f, 2)
		}
	}
	c.Sample = func(n int) value.Map { return override(all, own(n)) }
	c.Absent, _ = s.KeyOf(c.Sample(999), "")
	return c
}

func override(m, paths value.Map) value.Map {
	for _, path := range paths.Keys() {
		m = native.Put(m, path, paths[path])
	}
	return m
}

func numbered(param string) func(int) value.Map {
	return func(n int) value.Map { return params(param, fmt.Sprintf("ledger-%03d", n)) }
}

// runFull puts a case through the conformance suite on the simulated cloud. That returns whatever it was sent, so the requests are
// also checked against AWS's API models.
func runFull(t *testing.T, b *providertest.Backend, typ string, cases ...providertest.Case) {
	setUp := len(b.Sim.Log())
	run(t, b, typ, nil, nil, cases...)
	providertest.CheckRequests(t, b.Sim.LogAfter(setUp))
}

// edit deploys an object with the params that stay and those from before, updates it to those from after, and reads it.
func edit(t *testing.T, b *providertest.Backend, typ string, stay, before, after value.Map) *resource.Observation {
	t.Helper()
	p := b.Provider(t, typ, "")
	key := parent(t, b, typ, both(stay, before))
	write := func(desired, recorded value.Map, names []string) {
		providertest.Sync(t, p, resource.Change{Key: key, Desired: desired, Recorded: recorded, Observed: providertest.AwaitReady(t, p, key),
			Write: names})
	}
	write(both(stay, before), stay, p.Schema().Unsent(before))
	edited := slices.DeleteFunc(both(before, after).Keys(), func(name string) bool { return value.Equal(before[name], after[name]) })
	write(both(stay, after), both(stay, before), edited)
	return providertest.Read(t, p, key)
}

// parent creates an object of any type, and returns its key.
func parent(t *testing.T, b *providertest.Backend, typ string, params value.Map) resource.Key {
	t.Helper()
	p := b.Provider(t, typ, "")
	key, _ := p.Schema().KeyOf(params, "")
	var made resource.Created
	var err error
	providertest.Eventually(t, "accepted", func() bool {
		made, err = p.Create(t.Context(), resource.Create{Key: key, Params: params})
		return !resource.DefinitelyNotExecuted(err)
	})
	if err != nil {
		t.Fatalf("create %s: %v", typ, err)
	}
	return made.Key
}
