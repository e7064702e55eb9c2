package plan

import (
	"context"
	"fmt"
	"slices"

	"reclaim/engine/action"
	"reclaim/engine/diff"
	"reclaim/engine/record"
	"reclaim/engine/schedule"
	"reclaim/engine/template"
	"reclaim/engine/value"
	"reclaim/engine/verdict"
	"reclaim/engine/words"
)

// templateItems decides about the template's resources in dependency order.
func (m *maker) templateItems(ctx context.Context) []Item {
	g := m.graph
	nodes := make([]schedule.Node, 0, len(g.Resources))
	m.items, m.writes = make(map[string]*Item, len(g.Resources)), make(map[string]bool, len(g.Resources))
	for _, r := range g.Resources {
		nodes = append(nodes, schedule.Node{Name: r.ID, After: slices.Concat(r.DependsOn, m.siblings(r.ID))})
	}
	m.holder, m.desired = m.holders(), map[string]value.Map{}
	m.prefetched = m.prefetch(ctx)
	schedule.Run(ctx, nodes, m.parallel(), func(ctx context.Context, id string) {
		m.keep(m.wanted(ctx, g.Resource(id)))
	})
	items := make([]Item, 0, len(g.Resources))
	for _, r := range g.Resources {
		if it := m.items[r.ID]; it != nil {
			items = append(items, *it)
		}
	}
	return items
}

// wanted decides about one resource of the template.
func (m *maker) wanted(ctx context.Context, r *template.Resource) (*Item, error) {
	p, ok := m.env.Cloud.Provider(r.Type)
	if !ok {
		return nil, fmt.Errorf("%s (line %d): type %s is not supported", r.ID, r.Line, r.Type)
	}
	rec := m.index.Current(r.ID)
	res, err := Resolve(ctx, p, r, m.known.Facts, m.stack.Name, PinnedName(rec, r.Schema), m.writers(r.DependsOn))
	if err != nil {
		return nil, err
	}
	s := Subject{
		ID: r.ID, Provider: p, Stores: m.state.Stores, Sealer: m.env.Sealer, Now: m.env.Now(), Stack: m.stack, Flags: m.env.Flags,
		Wanted: true, Desired: res.Desired, Generated: res.Generated, Name: res.Name, DependsOn: r.DependsOn,
		Policies: [2]string{r.DeletionPolicy, r.UpdateReplacePolicy}, InPlace: r.KeptInPlace(),
		Record: rec, LastGen: m.index.Last(r.ID), Retired: m.index.retired[r.ID],
		Refs: m.refs(r.DependsOn), AbsentDeps: m.absent(r.DependsOn), Prefetched: m.prefetched[r.ID], Template: m.graph.Path,
	}
	if res.Generated {
		s.NewName = NewName(m.stack.Name, r.ID, r.Schema.Name.For(res.Desired))
	}
	if physical, ok := m.opts.Adopt[r.ID]; ok {
		s.Adopt = &physical
	}
	s.Inside, s.State = m.kept(s.Record), &m.state
	if err := Observe(ctx, m.env, &s); err != nil {
		return nil, err
	}
	if s.Void != nil && s.Record != nil {
		s.Inside = m.kept(s.Record)
		m.mu.Lock()
		m.back[s.Record.Ref()] = true
		m.mu.Unlock()
	}
	it, err := m.decide(ctx, &s)
	if err != nil {
		return nil, err
	}
	m.explain(s.Record, p.Schema(), it.Fields)
	m.after(&it, p.Schema())
	m.dependOn(&it)
	m.hideSecrets(it.Fields)
	m.publish(&it, s)
	if m.opts.survey != nil {
		return &it, m.survey(&s)
	}
	if it.Action == action.Create && len(s.Beside) > 0 {
		m.mu.Lock()
		m.twins = append(m.twins, it.ID)
		m.mu.Unlock()
	}
	return &it, nil
}

// writers returns the dependencies that may still write local files, directly or through their own dependencies.
func (m *maker) writers(ids []string) []string {
	m.mu.Lock()
	defer m.mu.Unlock()
	var out []string
	for _, id := range ids {
		if m.writes[id] {
			out = append(out, id)
		}
	}
	return out
}

// refs returns dependencies with the generation that they will have.
func (m *maker) refs(ids []string) []record.Ref {
	var out []record.Ref
	for _, id := range ids {
		if it := m.item(id); it != nil {
			out = append(out, record.Ref{ID: id, Gen: it.Gen})
		}
	}
	return out
}

// absent returns the dependencies that are not there and were never recorded.
func (m *maker) absent(ids []string) []string {
	var out []string
	for _, id := range ids {
		if it := m.item(id); it != nil && it.Action == action.Create && m.index.Current(id) == nil {
			out = append(out, id)
		}
	}
	return out
}

// dependOn blocks a change whose dependency is blocked.
func (m *maker) dependOn(it *Item) {
	if it.Action == action.Noop || it.Action == action.Blocked {
		return
	}
	for _, id := range it.DependsOn {
		if d := m.item(id); d != nil && d.Action == action.Blocked {
			it.block(verdict.DependencyBlocked, words.WaitsForBlocked.With(id))
			return
		}
	}
}

// blockDependents passes late blocks on to dependents; items are in dependency order. It also keeps an old generation whose successor must
// itself be replaced, until a plan shows that.
func blockDependents(items []Item) {
	blocked, replacedNext := map[string]bool{}, map[string]bool{}
	for i := range items {
		it := &items[i]
		if it.Removal && replacedNext[it.ID] && it.CanRun() {
			it.block(verdict.DependencyBlocked, words.WaitsForReplacement.With(it.ID))
		}
		replacedNext[it.ID] = replacedNext[it.ID] || len(it.Cause) > 0 && (it.Action == action.Reclaim || it.Action == action.Adopt)
		if j := slices.IndexFunc(it.DependsOn, func(id string) bool { return blocked[id] }); j >= 0 && it.CanRun() {
			it.block(verdict.DependencyBlocked, words.WaitsForBlocked.With(it.DependsOn[j]))
		}
		if it.Action == action.Blocked {
			blocked[it.ID] = true
		}
	}
}

// trim keeps plans small. A create keeps Desired, other items keep Fields, and unchanged items only the notable ones.
func trim(it *Item) {
	if it.Action == action.Create {
		it.Fields = nil
		return
	}
	it.Desired = nil
	if it.Action != action.Noop {
		return
	}
	it.Seen = nil // needs no approval
	var worth []diff.Field
	for _, f := range it.Fields {
		if f.Verdict != diff.Match && !f.Folded {
			worth = append(worth, f)
		}
	}
	it.Fields = worth
}
