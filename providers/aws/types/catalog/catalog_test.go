package catalog_test

import (
	"cmp"
	"maps"
	"net/http"
	"testing"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/providers/aws/native"
	"reclaim/providers/providertest"
)

// lacks says which params a backend does not keep, by its name, with the reason.
type lacks map[string]map[string]string

// emulated are the tests of the types that moto and ministack serve too.
var emulated = map[string]func(*testing.T, *providertest.Backend){
	"Queue": testQueue, "QueuePolicy": testQueuePolicy, "Topic": testTopic, "Subscription": testSubscription, "TopicPolicy": testTopicPolicy,
}

func TestQueuesAndTopics(t *testing.T) {
	for name, test := range emulated {
		t.Run(name, func(t *testing.T) { test(t, providertest.Sim(t)) })
	}
}

func TestMoto(t *testing.T)      { runEmulated(t, providertest.Moto(t), "/moto-api/reset") }
func TestMinistack(t *testing.T) { runEmulated(t, providertest.Ministack(t), "/_ministack/reset") }

func runEmulated(t *testing.T, b *providertest.Backend, reset string) {
	for name, test := range emulated {
		resp, err := http.Post(b.URL+reset, "", nil)
		if err != nil || resp.StatusCode != http.StatusOK {
			t.Fatalf("reset %s: %v, %v", b.Name, resp, err)
		}
		resp.Body.Close()
		t.Run(name, func(t *testing.T) { test(t, b) })
	}
}

// run puts cases of a type through the conformance suite.
func run(t *testing.T, b *providertest.Backend, typ string, without, disagrees lacks, cases ...providertest.Case) {
	p := native.Open(b.Session, typ)
	for i := range cases {
		c := &cases[i]
		c.Name = cmp.Or(c.Name, b.Name)
		c.Provider = p
		c.Backend = b
		c.CreateOp = cmp.Or(c.CreateOp, p.Schema().Create)
		c.DeleteOp = p.Schema().Delete
		c.Lacks, c.Disagrees = both(c.Lacks, without[b.Name]), both(c.Disagrees, both(disagrees[""], disagrees[b.Name]))
	}
	providertest.Run(t, cases...)
}

func object(kv ...any) value.Value { return value.OfMap(params(kv...)) }

func list(v ...value.Value) value.Value { return value.ListOf(v...) }

var params, tag = providertest.Params, providertest.Tag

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
	p := native.Open(b.Session, typ)
	made, err := p.Create(t.Context(), resource.Create{Params: params})
	if err != nil {
		t.Fatalf("create %s: %v", typ, err)
	}
	return providertest.Read(t, p, made.Key).Output
}

func TestEveryTypeHasASchemaOfItsOwn(t *testing.T) {
	for name, d := range native.Types {
		s := d.Schema()
		if s.Type != name || len(s.Params) == 0 || len(s.Key) == 0 || s.Create == "" || (s.Delete == "") != s.Undeletable {
			t.Errorf("%s: %+v", name, s)
		}
		if s.Identity == resource.Assigned && !s.Taggable() && len(s.Parent) == 0 {
			t.Errorf("%s: nothing finds a create whose answer was lost", name)
		}
	}
}
