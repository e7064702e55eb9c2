package plan

import (
	"context"
	"slices"
	"time"

	"reclaim/engine/input/template"
	"reclaim/engine/model/resource"
	"reclaim/engine/support/schedule"
)

// Prefetched is a read that was made before Observe needs it.
type Prefetched struct {
	Key   resource.Key
	Look  Look
	Began time.Time
}

// prefetch reads all objects with a known key in parallel. Decisions follow the dependency order, but reads need not.
func (m *maker) prefetch(ctx context.Context) map[string]*Prefetched {
	resources := m.graph.Resources
	if !slices.ContainsFunc(resources, func(r *template.Resource) bool { return len(r.DependsOn) > 0 }) {
		return nil
	}
	reads := map[string]*Prefetched{}
	schedule.Each(ctx, len(resources), m.parallel(), func(i int) {
		r := resources[i]
		p, supported := m.env.Cloud.Provider(r.Type)
		key := m.knownKey(r)
		if !supported || key == nil {
			return
		}
		read := &Prefetched{Key: key, Began: m.env.Now()}
		read.Look = At(ctx, m.env.Cloud, p, m.stack.Scope, key)
		m.mu.Lock()
		defer m.mu.Unlock()
		reads[r.ID] = read
	})
	return reads
}

// knownKey returns the key of a cloud object if its record or the template alone gives it.
func (m *maker) knownKey(r *template.Resource) resource.Key {
	switch rec := m.index.Current(r.ID); {
	case r.Schema.Local, resource.IsCustom(r.Type), NeedsVerdict(rec, r.Schema), rec != nil && rec.Type != r.Type:
		return nil
	case rec != nil:
		return recordedKey(rec)
	}
	params, err := r.Resolve(m.known.Facts) // the decision reports an error
	if key, ok := r.Schema.KeyOf(params, m.env.Cloud.Machine()); ok && err == nil {
		return key
	}
	return nil
}

// read reads the object at key, unless that was prefetched. A prefetched read serves once.
func (s *Subject) read(ctx context.Context, env Env, p resource.Provider, key resource.Key) Look {
	ahead := s.Prefetched
	if s.Prefetched = nil; ahead == nil || !ahead.Key.Equal(key) {
		return At(ctx, env.Cloud, p, s.Stack.Scope, key)
	}
	//seed:read-time
	s.Now = ahead.Began // "not found" counts only if the window had passed at the read (S45)
	return ahead.Look
}
