package planner

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"reclaim/engine/decide"
	"reclaim/engine/enginetest/fakes"
	"reclaim/engine/input/template"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/plan"
	"reclaim/engine/support/command"
)

// memory is a read-only store.
type memory struct {
	record.Store
	view memoryView
}

func (m memory) Read(_ context.Context, f func(record.View) error) error { return f(m.view) }

type memoryView struct {
	record.View
	records []record.Record
	tombs   []record.Tombstone
	lock    *record.Lock
	others  []record.Record // of other stacks
}

func (memoryView) StoreID() string { return fakes.Store }

func (memoryView) Ancestors() []string { return []string{fakes.Ancestor} }

func (v memoryView) Records(record.StackID) ([]record.Record, []record.BadRecord, error) {
	return slices.Clone(v.records), nil, nil
}

func (v memoryView) Tombstones(record.StackID) ([]record.Tombstone, error) { return v.tombs, nil }

func (v memoryView) Lock(record.StackID) (record.Lock, bool, error) {
	if v.lock == nil {
		return record.Lock{}, false, nil
	}
	return *v.lock, true, nil
}

func (memoryView) Stacks() ([]record.StackID, error) { return nil, nil }

func (memoryView) Runs(record.StackID) ([]record.Run, error) { return nil, nil }

func (v memoryView) Claimant(claim string) (record.Record, bool, error) {
	for _, r := range slices.Concat(v.records, v.others) {
		if r.Claim == claim {
			return r, true, nil
		}
	}
	return record.Record{}, false, nil
}

// world has the objects, by type and physical ID, and the records.
type world struct {
	t      *testing.T
	there  map[string]*resource.Observation
	found  []resource.Candidate // of Assigned types
	reads  []string
	view   memoryView
	drift  command.DriftMode
	verify func() (resource.Scope, error)
}

func (w *world) env() decide.Env {
	providers := map[string]resource.Provider{}
	for _, s := range []*resource.Schema{named, withData, upsert, assigned} {
		p := fakes.Provider{Type: s, OnRead: func(k resource.Key) (*resource.Observation, error) {
			w.reads = append(w.reads, s.Physical(k))
			if o := w.there[s.Type+" "+s.Physical(k)]; o != nil {
				return o, nil
			}
			return nil, &resource.Error{Kind: resource.NotFound, Op: "GetThing", ServedAt: now}
		}}
		providers[s.Type] = fakes.Finder{Provider: p, OnFind: func(resource.Query) ([]resource.Candidate, error) { return w.found, nil }}
	}
	return decide.Env{Store: memory{view: w.view}, Cloud: fakes.Cloud{Providers: providers, OnVerify: w.verify}, Sealer: fakes.Sealer(),
		Now: func() time.Time { return now }, Parallel: 1, Drift: w.drift}
}

func (w *world) make(text string, o Options) (*plan.Plan, error) {
	w.t.Helper()
	t, err := template.Parse("/srv/orders.yaml", []byte(text))
	if err != nil {
		w.t.Fatal(err)
	}
	g, err := t.Bind(template.Binding{Stack: stack.Name, Scope: stack.Scope, Base: "/srv", Schemas: func(typ string) (*resource.Schema, bool) {
		for _, s := range []*resource.Schema{named, withData, upsert, assigned} {
			if s.Type == typ {
				return s, true
			}
		}
		return nil, false
	}})
	if err != nil {
		w.t.Fatal(err)
	}
	return Make(w.t.Context(), w.env(), g, stack, o)
}

func (w *world) plan(text string) *plan.Plan {
	w.t.Helper()
	p, err := w.make(text, Options{})
	if err != nil {
		w.t.Fatal(err)
	}
	return p
}

// summary has one line for each item.
func summary(p *plan.Plan) []string {
	var out []string
	for _, it := range p.Items {
		line := fmt.Sprintf("%s %d %s", it.ID, it.Gen, it.Action)
		if it.Reason != "" {
			line += ": " + string(it.Reason)
		}
		out = append(out, line)
	}
	return out
}

// resources builds a template with one resource on each line.
func resources(lines ...string) string { return "Resources:\n  " + strings.Join(lines, "\n  ") + "\n" }

func thing(id, typ, properties string, more ...string) string {
	return fmt.Sprintf("%s: {Type: %s, Properties: {%s}%s}", id, typ, properties, strings.Join(append([]string{""}, more...), ", "))
}

func created(id string, s *resource.Schema, name string, dependsOn ...record.Ref) record.Record {
	key := resource.Key{"Name": name}
	return record.Record{Stack: stack, ID: id, Type: s.Type, Gen: 1, Rev: 1, Status: record.Created, Key: key, Physical: name,
		Claim:    s.Claim(stack.Scope, key),
		Identity: resource.Identity{UniqueID: "U1"}, Nonce: fakes.Nonce, Params: value.Map{"Name": value.Of(name)}, Output: fakes.Observation().Output,
		DependsOn: dependsOn, TouchedAt: now.Add(-time.Hour)}
}

func object(name string) *resource.Observation {
	o := fakes.Observation()
	o.Key, o.Params = resource.Key{"Name": name}, value.Map{"Name": value.Of(name)}
	return o
}
