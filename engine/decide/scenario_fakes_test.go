package decide_test

import (
	"context"
	"errors"
	"slices"

	"reclaim/engine/enginetest/fakes"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
)

var otherStack = record.StackID{Name: "billing", Scope: fakes.Stack.Scope}

// store is a read-only store with the records and tombstones of a world's fixtures.
type store struct {
	record.Store
	w *world
}

func (s store) Read(_ context.Context, read func(record.View) error) error {
	if s.w.storeErr != nil {
		return s.w.storeErr
	}
	return read(view{w: s.w})
}

type view struct {
	record.View
	w *world
}

func (view) StoreID() string { return fakes.Store }

func (view) Ancestors() []string { return []string{fakes.Ancestor} }

func (view) Stacks() ([]record.StackID, error) { return []record.StackID{fakes.Stack, otherStack}, nil }

func (view) Lock(record.StackID) (record.Lock, bool, error) { return record.Lock{}, false, nil }

func (view) Steps(record.StackID, uint64, int) ([]record.Step, error) { return nil, nil }

func (view) Evidence(record.StackID) ([]record.Evidence, error) { return nil, nil }

func (view) Plan(string) ([]byte, bool, error) { return nil, false, nil }

func (v view) Runs(stack record.StackID) ([]record.Run, error) {
	if stack != fakes.Stack {
		return nil, nil
	}
	return v.w.runs, v.w.runsErr
}

func (v view) Records(stack record.StackID) (records []record.Record, bad []record.BadRecord, _ error) {
	for _, f := range v.w.fixtures {
		if f.isRecorded && f.record.Stack == stack {
			records = append(records, *f.record.Clone())
		}
	}
	if v.w.hasBadRecords {
		bad = []record.BadRecord{{ID: "Damaged"}}
	}
	return records, bad, nil
}

func (v view) Record(stack record.StackID, id string, gen int) (record.Record, bool, error) {
	return v.find(func(r record.Record) bool { return r.Stack == stack && r.ID == id && r.Gen == gen })
}

func (v view) Claimant(claim string) (record.Record, bool, error) {
	return v.find(func(r record.Record) bool { return r.Claim == claim })
}

func (v view) find(matches func(record.Record) bool) (record.Record, bool, error) {
	for _, f := range v.w.fixtures {
		if f.isRecorded && matches(f.record) {
			return f.record, true, nil
		}
	}
	return record.Record{}, false, nil
}

func (v view) Tombstones(stack record.StackID) (tombstones []record.Tombstone, _ error) {
	for _, f := range v.w.fixtures {
		if r := &f.record; f.tombstone != nil && r.Stack == stack {
			tombstone := record.Tombstone{
				Stack: stack, ID: r.ID, Type: r.Type, Gen: r.Gen, Key: r.Key, Identity: r.Identity, Nonce: r.Nonce,
				Nonces: r.Nonces(), Params: r.Params, Output: r.Output, DependsOn: r.DependsOn,
				Why: f.tombstone.Why, At: f.tombstone.At,
			}
			tombstone.Inherit(r, lastRun)
			tombstones = append(tombstones, tombstone)
		}
	}
	return tombstones, nil
}

// cloud has the objects of a world's fixtures.
type cloud struct {
	fakes.Cloud
	w *world
}

func (c cloud) Provider(typ string) (resource.Provider, bool) {
	schema, ok := c.w.schemaOf(typ)
	if !ok {
		return nil, false
	}
	p := provider{fakes.Provider{Type: schema}, c.w}
	if extend := c.w.extensions[schema]; extend != nil {
		return extend(p), true
	}
	return p, true
}

// InCloudFormation knows the stacks "live" and "deleted".
func (cloud) InCloudFormation(_ context.Context, stack string) (bool, error) {
	if stack == "unreadable" {
		return false, errors.New("access denied")
	}
	return stack == "live", nil
}

type provider struct {
	fakes.Provider
	w *world
}

func (p provider) log(read string) {
	p.w.mu.Lock()
	defer p.w.mu.Unlock()
	p.w.reads = append(p.w.reads, read)
}

// Read returns obstacles and on-demand params only if the caller needs them.
func (p provider) Read(ctx context.Context, key resource.Key) (*resource.Observation, error) {
	p.log(p.Type.Physical(key))
	i := slices.IndexFunc(p.w.fixtures, func(f *fixture) bool {
		return f.schema.Type == p.Type.Type && f.exists && f.object.Key.Equal(key)
	})
	if i < 0 {
		return nil, &resource.Error{Kind: resource.NotFound, Op: "Get", ServedAt: fakes.Now}
	}
	object := p.w.fixtures[i].object
	need := resource.NeedOf(ctx)
	if !need.Obstacles {
		object.Obstacles = nil
	}
	for _, param := range p.Type.Params {
		if param.OnDemand && !need.Param(param.Name) {
			object.Params = object.Params.Without(param.Name)
		}
	}
	return &object, p.w.fixtures[i].readErr
}

// Find lists every object of the type.
func (p provider) Find(_ context.Context, q resource.Query) (found []resource.Candidate, _ error) {
	p.log("search")
	for _, f := range p.w.fixtures {
		if f.schema.Type != p.Type.Type || !f.exists {
			continue
		}
		if f.readErr != nil {
			return nil, f.readErr
		}
		tags := f.object.Owner
		found = append(found, resource.Candidate{
			Observation: f.object,
			ByNonce:     q.Nonce != "" && tags[resource.TagNonce] == q.Nonce,
			ByTags:      q.Stack != "" && tags[resource.TagStack] == q.Stack && tags[resource.TagResource] == q.Resource,
			ByKey:       len(p.Type.Natural) > 0 && p.Type.Place(f.object.Params).Equal(q.Key),
		})
	}
	return found, nil
}

// Sync has one call for each param, such as PutSize. It refuses the value "refused", and has no call for "ignored".
// PutLabel also sends Note.
func (p provider) Sync(c resource.Change) (calls []resource.Call, _ error) {
	for _, name := range c.Write {
		call := resource.Call{Name: "Put" + name, Params: []string{name}, Omitted: c.Omit}
		switch {
		case c.Desired[name].Equal(value.Of("refused")):
			return nil, errors.New("the service does not accept that value")
		case c.Desired[name].Equal(value.Of("ignored")):
			continue
		case name == "Label":
			call.Params = append(call.Params, "Note")
		}
		calls = append(calls, call)
	}
	if len(c.Own) > 0 {
		calls = append(calls, resource.Call{Name: "Tag"})
	}
	if c.ForceDeployment {
		calls = append(calls, resource.Call{Name: "Redeploy"})
	}
	return calls, nil
}
