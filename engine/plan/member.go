package plan

import (
	"slices"

	"reclaim/engine/action"
	"reclaim/engine/resource"
	"reclaim/engine/value"
	"reclaim/engine/verdict"
	"reclaim/engine/words"
)

// blockDoubleMembers blocks an object that the template names both as a resource and as a member of another, such as a role's policy. The two
// would overwrite each other, and deleting one would take it from the other (S26).
func (m *maker) blockDoubleMembers(items []Item) {
	for i := range items {
		it := &items[i]
		p, ok := m.env.Cloud.Provider(it.Type)
		if !ok || p.Schema().MemberOf == nil || len(it.Key) == 0 {
			continue
		}
		schema := p.Schema()
		j := slices.IndexFunc(items, func(o Item) bool { return !o.Removal && m.hasMember(&o, schema, it.Key) })
		if j < 0 {
			continue
		}
		owner, param := &items[j], schema.MemberOf.Param
		if it.Removal {
			if it.Action == action.Delete && len(it.Calls) > 0 {
				forget := m.env.Flags.Line("state", "forget", m.stack.String(), it.ID)
				it.block(verdict.ClaimedTwice, words.NowInList.With(it.Physical, owner.ID, param, forget))
			}
			continue
		}
		for _, o := range []*Item{it, owner} {
			if o.CanRun() {
				o.block(verdict.ClaimedTwice, words.AlsoInList.With(schema.Physical(it.Key), it.ID, param, owner.ID))
			}
		}
	}
}

// holders returns the types that can list one of this stack's resources as a member.
func (m *maker) holders() map[string]bool {
	out := map[string]bool{}
	add := func(s *resource.Schema) {
		if s.MemberOf != nil {
			out[s.MemberOf.Type] = true
		}
	}
	for _, r := range m.graph.Resources {
		add(r.Schema)
	}
	for i := range m.state.Records {
		if p, ok := m.env.Cloud.Provider(m.state.Records[i].Type); ok {
			add(p.Schema())
		}
	}
	return out
}

// hasMember reports whether o lists the object at key as a member. s is that object's schema.
func (m *maker) hasMember(o *Item, s *resource.Schema, key resource.Key) bool {
	p, ok := m.env.Cloud.Provider(o.Type)
	if !ok || o.Type != s.MemberOf.Type || len(o.Key) == 0 {
		return false
	}
	param, claim := p.Schema().Param(s.MemberOf.Param), s.Claim(m.stack.Scope, key)
	return slices.ContainsFunc(m.desired[o.ID][param.Name].Items(), func(member value.Value) bool {
		if param.ItemKey != "" {
			member = member.Get(param.ItemKey)
		}
		name, ok := member.Str()
		return ok && s.Claim(m.stack.Scope, resource.Key{s.Key[0]: o.Key[p.Schema().Key[0]], s.Key[1]: name}) == claim
	})
}
