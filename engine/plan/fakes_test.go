package plan

import (
	"context"

	"reclaim/engine/model/resource"
)

// fakeProvider is a fake provider. Sync sends Size and Label in one call and each other field separately.
type fakeProvider struct {
	schema *resource.Schema
	read   func(resource.Key) (*resource.Observation, error)
	sync   func(resource.Change) ([]resource.Call, error)
	unmake func() ([]resource.Call, error)
}

func (p fakeProvider) Schema() *resource.Schema { return p.schema }
func (p fakeProvider) Read(_ context.Context, k resource.Key) (*resource.Observation, error) {
	return p.read(k)
}
func (p fakeProvider) Create(context.Context, resource.Create) (resource.Created, error) {
	panic("a plan creates nothing")
}
func (p fakeProvider) Delete(context.Context, resource.Delete) error {
	panic("a plan deletes nothing")
}

func (p fakeProvider) Sync(c resource.Change) ([]resource.Call, error) {
	if p.sync != nil {
		return p.sync(c)
	}
	var calls []resource.Call
	both := false
	for _, w := range c.Write {
		if w != "Size" && w != "Label" {
			calls = append(calls, resource.Call{Name: "Put" + w, Params: []string{w}})
			continue
		}
		if !both {
			calls = append(calls, resource.Call{Name: "Update", Detail: "size and label", Params: []string{"Size", "Label"}})
		}
		both = true
	}
	return calls, nil
}

func (p fakeProvider) Unmake(resource.Delete, *resource.Observation) ([]resource.Call, error) {
	if p.unmake != nil {
		return p.unmake()
	}
	return nil, nil
}

// fakeFinder can be searched too.
type fakeFinder struct {
	fakeProvider
	find func(resource.Query) ([]resource.Candidate, error)
}

func (p fakeFinder) Find(_ context.Context, q resource.Query) ([]resource.Candidate, error) {
	return p.find(q)
}

type fakeCloud struct {
	providers map[string]resource.Provider
	verify    func() (resource.Scope, error)
}

func (c fakeCloud) Provider(typ string) (resource.Provider, bool) {
	p, ok := c.providers[typ]
	return p, ok
}
func (c fakeCloud) Machine() string { return "m1" }
func (c fakeCloud) Verify(context.Context) (resource.Scope, error) {
	if c.verify != nil {
		return c.verify()
	}
	return stack.Scope, nil
}
