package catalog_test

import (
	"maps"
	"testing"

	"reclaim/engine/resource"
	"reclaim/engine/value"
	"reclaim/providers/aws/catalog"
	"reclaim/providers/providertest"
)

// lacks says which params a backend does not keep, by its name, with the reason.
type lacks map[string]map[string]string

// run puts cases of a type through the conformance suite, against every emulator that is installed.
func run(t *testing.T, typ string, without, disagrees lacks, cases func(*testing.T, *providertest.Backend) []providertest.Case) {
	t.Helper()
	for name, start := range map[string]func(*testing.T) *providertest.Backend{"awssim": providertest.Sim, "moto": providertest.Moto, "ministack": providertest.Ministack} {
		t.Run(name, func(t *testing.T) {
			b := start(t)
			p, ok := catalog.Provider(b.Session, typ)
			if !ok {
				t.Fatalf("there is no %s", typ)
			}
			all := cases(t, b)
			for i, c := range all {
				c.Name, c.Provider, c.Log, c.Break = b.Name+" "+c.Name, p, b.Log(), b.Break()
				c.CreateOp, c.DeleteOp = p.Schema().Create, p.Schema().Delete
				c.Lacks, c.Disagrees = without[b.Name], both(c.Disagrees, both(disagrees[""], disagrees[b.Name]))
				all[i] = c
			}
			providertest.Run(t, all...)
		})
	}
}

// params are the pairs of a map.
func params(kv ...any) value.Map {
	m := value.Map{}
	for i := 0; i < len(kv); i += 2 {
		m[kv[i].(string)] = value.Of(kv[i+1])
	}
	return m
}

func object(kv ...any) value.Value { return value.OfMap(params(kv...)) }

func list(v ...value.Value) value.Value { return value.ListOf(v...) }

func tag(name, text string) value.Value { return object("Key", name, "Value", text) }

// both are the entries of a and b.
func both[M ~map[string]V, V any](a, b M) M {
	out := M{}
	maps.Copy(out, a)
	maps.Copy(out, b)
	return out
}

// makeOne creates an object that others refer to, and returns its outputs.
func makeOne(t *testing.T, b *providertest.Backend, typ string, params value.Map) value.Map {
	t.Helper()
	p, ok := catalog.Provider(b.Session, typ)
	if !ok {
		t.Fatalf("there is no %s", typ)
	}
	made, err := p.Create(t.Context(), resource.Create{Params: params})
	if err != nil {
		t.Fatalf("create %s: %v", typ, err)
	}
	o, err := p.Read(t.Context(), made.Key)
	if err != nil {
		t.Fatalf("read %s: %v", typ, err)
	}
	return o.Output
}

func TestEveryTypeHasASchemaOfItsOwn(t *testing.T) {
	for _, name := range catalog.Names() {
		s, ok := catalog.Schema(name)
		if !ok || s.Type != name || len(s.Params) == 0 || len(s.Key) == 0 || s.Create == "" || (s.Delete == "") != s.Undeletable {
			t.Errorf("%s: %+v", name, s)
		}
		if s.Identity == resource.Assigned && !s.Taggable() && len(s.Parent) == 0 {
			t.Errorf("%s: nothing finds a create whose answer was lost", name)
		}
	}
}
