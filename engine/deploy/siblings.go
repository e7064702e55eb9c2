package deploy

import (
	"maps"
	"slices"
	"strings"
	"sync"

	"reclaim/engine/plan"
	"reclaim/engine/resource"
	"reclaim/engine/value"
)

// siblings serializes creates of children that differ only in their params (S13). The zero value is ready to use.
type siblings struct {
	mu      sync.Mutex
	parents map[string]*parent
}

type parent struct {
	turn sync.Mutex
	sent bool // this run has created a child
}

// lock waits for a create's turn, and reports whether it is this run's first under that parent.
func (s *siblings) lock(schema *resource.Schema, params value.Map) (first bool, unlock func()) {
	if !plan.Alike(schema) {
		return true, func() {}
	}
	p := s.parent(schema, params)
	p.turn.Lock()
	first, p.sent = !p.sent, true
	return first, p.turn.Unlock
}

func (s *siblings) parent(schema *resource.Schema, params value.Map) *parent {
	place := schema.Place(params)
	parts := []string{schema.Type}
	for _, name := range slices.Sorted(maps.Keys(place)) {
		parts = append(parts, place[name])
	}
	key := strings.Join(parts, "\x1f")
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.parents[key] == nil {
		if s.parents == nil {
			s.parents = map[string]*parent{}
		}
		s.parents[key] = &parent{}
	}
	return s.parents[key]
}
