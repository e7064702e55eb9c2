package plan

import (
	"slices"
	"sync"

	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/words"
)

// Nests finds children that are deleted with their parent. AWS deletes an API's integrations and routes, whatever their policies say.
type Nests struct {
	provider func(typ string) (resource.Provider, bool)
	inside   map[string][]string // by type: the params that name its parent
	parents  map[string]bool     // those params, so that most objects need no search
	state    *State
	byName   func() map[string][]*record.Record
	reads    sync.Map // by *record.Record; see CheckParents
}

// NewNests returns the nests of a stack.
func NewNests(provider func(typ string) (resource.Provider, bool), s *State) *Nests {
	n := &Nests{provider: provider, inside: map[string][]string{}, parents: map[string]bool{}, state: s, byName: sync.OnceValue(s.byName)}
	for r := range s.all {
		n.addType(r.Type)
	}
	for _, t := range s.Tombs {
		n.addType(t.Type)
	}
	return n
}

func (n *Nests) addType(typ string) {
	if _, known := n.inside[typ]; known {
		return
	}
	n.inside[typ] = nil
	if p, ok := n.provider(typ); ok {
		n.inside[typ] = p.Schema().Parent
		for _, param := range n.inside[typ] {
			n.parents[param] = true
		}
	}
}

// Kept names the children of r that a policy keeps or another stack owns. wanted reports whether the template still has a resource.
func (n *Nests) Kept(r *record.Record, records func() []record.Record, tombs func() []record.Tombstone, wanted func(id string) bool) []string {
	if n == nil || r == nil || len(r.Key) != 1 || !n.mayBeParent(r.Key) {
		return nil
	}
	within := func(typ string, key resource.Key) bool {
		return slices.ContainsFunc(n.inside[typ], func(param string) bool { return r.Key[param] != "" && key[param] == r.Key[param] })
	}
	var out []string
	for _, c := range records() {
		policy := c.DeletionPolicy
		if c.Status == record.Retired || wanted(c.ID) {
			policy = c.UpdateReplacePolicy
		}
		if Keeps(policy) && !n.state.overridesPolicy(&c) && within(c.Type, c.Key) {
			out = append(out, words.InsideToKeep.With(c.ID, c.Physical).String())
		}
	}
	for _, c := range n.state.Others {
		if within(c.Type, c.Key) {
			out = append(out, words.InsideOfStack.With(c.ID, c.Physical, c.Stack.Name).String())
		}
	}
	for _, t := range tombs() {
		if t.Why == record.WhyRetained && within(t.Type, t.Key) {
			out = append(out, words.InsideKept.With(t.ID).String())
		}
	}
	slices.Sort(out)
	return slices.Compact(out)
}

// mayBeParent reports whether the key may be a parent's.
func (n *Nests) mayBeParent(key resource.Key) bool {
	for param := range key {
		if n.parents[param] {
			return true
		}
	}
	return false
}
