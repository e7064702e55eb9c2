package planner

import (
	"context"
	"slices"

	"reclaim/engine/decide"
	"reclaim/engine/input/template"
	"reclaim/engine/model/resource"
	"reclaim/engine/recovery"
	"reclaim/engine/state"
	"reclaim/engine/support/lists"
	"reclaim/engine/support/schedule"
	"reclaim/engine/support/trace"
)

// prefetch reads the objects with a known key in parallel. Decisions follow the dependency order, but reads need not.
// It reuses the reads in Options.Early that are still valid.
func (m *maker) prefetch(ctx context.Context) map[string]*decide.Prefetched {
	reads := m.opts.Early.usable(m.Env, m.State)
	if !slices.ContainsFunc(m.Graph.Resources, func(r *template.Resource) bool { return len(r.DependsOn) > 0 }) {
		return reads
	}
	resources := lists.Filter(m.likelyReads(ctx), func(r *template.Resource) bool { return reads[r.ID] == nil })
	schedule.Each(ctx, len(resources), m.parallel(), func(i int) {
		r := resources[i]
		p, supported := m.Env.Cloud.Provider(r.Type)
		key := m.knownKey(r)
		if !supported || key == nil {
			return
		}
		read := decide.Prefetch(trace.WithResource(ctx, r.ID), m.Env, p, m.Stack.Scope, key, m.State.Peek(r.ID))
		m.mu.Lock()
		defer m.mu.Unlock()
		reads[r.ID] = read
	})
	return reads
}

// knownKey returns an object's key if the record or the template alone determines it, and otherwise nil.
func (m *maker) knownKey(r *template.Resource) resource.Key {
	switch rec := m.State.Peek(r.ID); {
	case r.Schema.Local, resource.IsCustom(r.Type), recovery.NeedsVerdict(rec, r.Schema), rec != nil && rec.Type != r.Type:
		return nil
	case rec != nil:
		return state.RecordedKey(rec)
	}
	params, err := r.Resolve(m.Known.Attribute) // An error is reported by the decision.
	if key, ok := r.Schema.KeyOf(params, m.Env.Cloud.Machine()); ok && err == nil {
		return key
	}
	return nil
}
