package recovery

import (
	"context"
	"slices"
	"testing"
	"time"

	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
)

// fakeProvider is a read-only fake. Unset functions must not be called.
type fakeProvider struct {
	resource.Provider
	schema *resource.Schema
	read   func(resource.Key) (*resource.Observation, error)
}

func (p fakeProvider) Schema() *resource.Schema { return p.schema }
func (p fakeProvider) Read(_ context.Context, k resource.Key) (*resource.Observation, error) {
	return p.read(k)
}

// fakeFinder can search as well.
type fakeFinder struct {
	fakeProvider
	find func(resource.Query) ([]resource.Candidate, error)
}

func (p fakeFinder) Find(_ context.Context, q resource.Query) ([]resource.Candidate, error) {
	return p.find(q)
}

// fakeCloud has one provider.
type fakeCloud struct {
	provider resource.Provider
	verify   func() (resource.Scope, error)
}

func (c fakeCloud) Provider(typ string) (resource.Provider, bool) {
	return c.provider, typ == c.provider.Schema().Type
}
func (c fakeCloud) Verify(context.Context) (resource.Scope, error) {
	if c.verify == nil {
		return scope, nil
	}
	return c.verify()
}
func (c fakeCloud) Machine() string { return "machine-1" }

// memory is a store that can only be read.
type memory struct {
	record.Store
	view memoryView
	err  error
}

func (m memory) Read(_ context.Context, f func(record.View) error) error {
	if m.err != nil {
		return m.err
	}
	return f(m.view)
}

type memoryView struct {
	record.View
	records    []record.Record
	tombstones []record.Tombstone
	evidence   []record.Evidence
	steps      []record.Step
}

func (memoryView) StoreID() string                   { return store }
func (memoryView) Ancestors() []string               { return nil }
func (memoryView) Stacks() ([]record.StackID, error) { return []record.StackID{stack}, nil }
func (v memoryView) Records(record.StackID) ([]record.Record, []record.BadRecord, error) {
	return slices.Clone(v.records), nil, nil
}
func (v memoryView) Record(_ record.StackID, id string, gen int) (record.Record, bool, error) {
	for _, r := range v.records {
		if r.ID == id && r.Gen == gen {
			return r, true, nil
		}
	}
	return record.Record{}, false, nil
}
func (v memoryView) Claimant(claim string) (record.Record, bool, error) {
	for _, r := range v.records {
		if r.Claim != "" && r.Claim == claim {
			return r, true, nil
		}
	}
	return record.Record{}, false, nil
}
func (v memoryView) Tombstones(record.StackID) ([]record.Tombstone, error) {
	return slices.Clone(v.tombstones), nil
}
func (v memoryView) Evidence(record.StackID) ([]record.Evidence, error) {
	return slices.Clone(v.evidence), nil
}
func (v memoryView) Steps(record.StackID, uint64, int) ([]record.Step, error) { return v.steps, nil }

// rig is a Gatherer with what it reads.
type rig struct {
	schema *resource.Schema
	view   memoryView
	there  []resource.Candidate // readable at their keys
	finds  []resource.Query
	reads  []resource.Key
	err    error // of reads and searches
	verify func() (resource.Scope, error)
	store  error
}

func (r *rig) gatherer(t *testing.T) *Gatherer {
	p := fakeProvider{schema: r.schema, read: func(k resource.Key) (*resource.Observation, error) {
		r.reads = append(r.reads, k)
		if r.err != nil {
			return nil, r.err
		}
		for _, c := range r.there {
			if c.Key.Equal(k) {
				return &c.Observation, nil
			}
		}
		return nil, &resource.Error{Kind: resource.NotFound, Op: "GetThing", ServedAt: hourLater}
	}}
	var provider resource.Provider = p
	if !r.schema.KeyByParams() {
		provider = fakeFinder{fakeProvider: p, find: func(q resource.Query) ([]resource.Candidate, error) {
			r.finds = append(r.finds, q)
			var out []resource.Candidate
			for _, c := range r.there {
				c.ByNonce, c.ByName = q.Nonce != "" && c.Owner[resource.TagNonce] == q.Nonce, q.Like != nil
				if c.ByNonce || c.ByName {
					out = append(out, c)
				}
			}
			return out, r.err
		}}
	}
	return &Gatherer{Store: memory{view: r.view, err: r.store}, Cloud: fakeCloud{provider: provider, verify: r.verify}, Sealer: sealer(t),
		Now: func() time.Time { return hourLater }}
}

func newRig(t *testing.T, class string, there ...resource.Candidate) (*rig, record.Record) {
	s := classes[class]
	rec := evidence(t, s).Record
	return &rig{schema: s, there: there, view: memoryView{records: []record.Record{rec}}}, rec
}

func judged(t *testing.T, r *rig, rec record.Record) Finding {
	t.Helper()
	e, err := r.gatherer(t).Gather(t.Context(), rec, true)
	if err != nil {
		t.Fatal(err)
	}
	return Judge(e)
}
