package plan

import (
	"context"
	"slices"

	"reclaim/engine/model/record"
	"reclaim/engine/model/verdict"
	"reclaim/engine/support/schedule"
	"reclaim/engine/words"
)

// MakeDestroy plans the destruction of a stack, from records alone.
func MakeDestroy(ctx context.Context, env Env, stack record.StackID) (*Plan, error) {
	return makeRemovals(ctx, env, stack, nil)
}

// MakeRemoval plans the removal of one or more generations, from records alone. Its run is limited to them too.
func MakeRemoval(ctx context.Context, env Env, stack record.StackID, refs ...record.Ref) (*Plan, error) {
	return makeRemovals(ctx, env, stack, refs)
}

// makeRemovals plans the removal of the given generations, or of all if none is given.
func makeRemovals(ctx context.Context, env Env, stack record.StackID, only []record.Ref) (*Plan, error) {
	m, err := newMaker(ctx, env, stack)
	if err != nil {
		return nil, err
	}
	m.state.Only = only
	var records []*record.Record
	for i := range m.state.Records {
		if r := &m.state.Records[i]; len(only) == 0 || slices.Contains(only, r.Ref()) {
			records = append(records, r)
		}
	}
	items := m.removals(ctx, records)
	if m.err != nil {
		return nil, m.err
	}
	blockDependents(items)
	p := m.newPlan(VerbDestroy, items)
	if p.Only = only; len(only) == 0 {
		m.noteLost(p)
		if err := m.checkExports(ctx, p); err != nil {
			return nil, err
		}
	}
	return finish(p)
}

// unwanted returns the records of removed resources and replaced generations.
func (m *maker) unwanted() []*record.Record {
	var out []*record.Record
	for i := range m.state.Records {
		r := &m.state.Records[i]
		if m.graph.Resource(r.ID) == nil || m.index.Current(r.ID) != r && !m.restored[r.Ref()] {
			out = append(out, r)
		}
	}
	return out
}

// removals decides about records to remove, dependents first.
func (m *maker) removals(ctx context.Context, records []*record.Record) []Item {
	m.users = m.usersByID()
	items := make([]*Item, len(records))
	schedule.Each(ctx, len(records), m.parallel(), func(i int) {
		it, err := m.remove(ctx, records[i])
		m.fail(err)
		items[i] = it
	})
	keepParts(records, items)
	var out []Item
	for _, it := range items {
		if it != nil {
			out = append(out, *it)
		}
	}
	return afterDependents(out, m.uses())
}

func (m *maker) remove(ctx context.Context, r *record.Record) (*Item, error) {
	it := Item{ID: r.ID, Type: r.Type, Gen: r.Gen, Rev: r.Rev, Status: r.Status, Physical: r.Physical, Removal: true, DependsOn: m.dependents(r)}
	p, ok := m.env.Cloud.Provider(r.Type)
	if !ok {
		it.block(verdict.Unsupported, words.TypeUnknown.With(r.Type))
		return &it, nil
	}
	s := NewSubject(m.env, m.stack, &m.state, r.ID, p)
	s.Record, s.Current, s.LastGen = r, m.index.Current(r.ID) == r, m.index.Last(r.ID)
	s.DependsOn, s.Inside, s.Nests = it.DependsOn, m.keptChildren(r), m.nests
	if m.undo != nil {
		s.Undo, s.DependsOn = m.undo.undoOf(&m.state, r)
	}
	if err := Observe(ctx, m.env, &s); err != nil {
		return nil, err
	}
	s.CheckParents(ctx, m.env, func(*record.Record) bool { return false })
	it = Decide(s)
	return &it, nil
}

// dependents returns the IDs that must be deleted or updated before r can go.
func (m *maker) dependents(r *record.Record) []string {
	out := slices.DeleteFunc(slices.Clone(m.users[r.ID]), func(id string) bool { return id == r.ID })
	if m.inTemplate(r.ID) {
		out = append(out, r.ID) // the generation that replaced it
	}
	slices.Sort(out)
	return slices.Compact(out)
}

// usersByID maps each ID to its dependents in records and template, possibly with repeats.
func (m *maker) usersByID() map[string][]string {
	out := map[string][]string{}
	for i := range m.state.Records {
		for _, d := range m.state.Records[i].DependsOn {
			out[d.ID] = append(out[d.ID], m.state.Records[i].ID)
		}
	}
	if m.graph != nil {
		for _, g := range m.graph.Resources {
			for _, id := range g.DependsOn {
				out[id] = append(out[id], g.ID)
			}
		}
	}
	return out
}

// uses returns State.Uses for items. It compares generations, because older ones may depend the other way round. Generations of one
// resource count as using each other.
func (m *maker) uses() func(user, used *Item) bool {
	records := make(map[record.Ref]*record.Record, len(m.state.Records))
	for i := range m.state.Records {
		records[m.state.Records[i].Ref()] = &m.state.Records[i]
	}
	return func(user, used *Item) bool {
		return user.ID == used.ID || slices.ContainsFunc(records[record.Ref{ID: user.ID, Gen: user.Gen}].DependsOn, func(d record.Ref) bool {
			return d.ID == used.ID && (d.Gen == used.Gen || records[d] == nil)
		})
	}
}

// afterDependents sorts removals so that each comes after the ones that it waits for and that use it; ties keep the newest first.
func afterDependents(items []Item, uses func(user, used *Item) bool) []Item {
	byID := map[string][]int{}
	for i, it := range items {
		byID[it.ID] = append(byID[it.ID], i)
	}
	var out []Item
	seen := make([]bool, len(items))
	var visit func(int)
	visit = func(i int) {
		if seen[i] {
			return
		}
		seen[i] = true
		for _, d := range items[i].DependsOn {
			for _, j := range byID[d] {
				if uses(&items[j], &items[i]) {
					visit(j)
				}
			}
		}
		out = append(out, items[i])
	}
	for i := len(items) - 1; i >= 0; i-- {
		visit(i)
	}
	return out
}
