package planner

import (
	"cmp"
	"slices"
	"strings"

	"reclaim/engine/model/action"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/model/verdict"
	"reclaim/engine/plan"
	"reclaim/engine/state"
	"reclaim/engine/words"
)

// This file handles an object that a template can declare in two ways (S26). For example, a subscription (the "member")
// can be an AWS::SNS::Subscription, or an item in the Subscription list of its topic (the "owner"). If the user moves
// it from the resource into the list, the deploy would find it in the list, and then delete it with the old resource.

// blockDoubleMembers blocks an object that is declared in both forms, or that switches between them.
func (m *maker) blockDoubleMembers() {
	items := m.plan.Items
	owners := map[string][]*plan.Item{} // by physical ID in lower case
	for i := range items {
		if it := &items[i]; !it.Removal && m.memberTypes[it.Type] {
			name := strings.ToLower(it.Physical)
			owners[name] = append(owners[name], it)
		}
	}
	for i := range items {
		it := &items[i]
		p, ok := m.env.Cloud.Provider(it.Type)
		if !ok || p.Schema().MemberOf == nil || p.Schema().Sharing != nil {
			continue
		}
		of := p.Schema().MemberOf
		names := slices.Concat(state.Scalars(m.desired[it.ID][of.Owner]), state.Scalars(m.recordedParams(it)[of.Owner]))
		slices.Sort(names)
		for _, name := range slices.Compact(names) {
			for _, owner := range owners[strings.ToLower(name)] {
				if owner.Type == of.Type {
					m.blockDoubleMember(it, owner, p.Schema())
				}
			}
		}
	}
}

// blockDoubleMember blocks a resource that is also in the owner's inline list, is moving into that list, or is moving
// out of it.
func (m *maker) blockDoubleMember(it, owner *plan.Item, schema *resource.Schema) {
	param := schema.MemberOf.Param
	listed := func(params, ownerParams value.Map) bool {
		return m.hasMember(owner, ownerParams[param], schema, params)
	}
	creates := it.Action == action.Create || it.Action == action.Replace
	keepsObject := !it.Removal && !creates
	ownerChanges := owner.CanRun() && owner.Action != action.Create
	switch {
	case !it.Removal && listed(m.desired[it.ID], m.desired[owner.ID]):
		// The template has both forms.
		for _, o := range []*plan.Item{it, owner} {
			if o.CanRun() {
				o.Block(verdict.ClaimedTwice, words.AlsoInList.With(it.ExistingID(), it.ID, param, owner.ID))
			}
		}
	case len(it.Calls) > 0 && it.Action != action.Create && listed(m.recordedParams(it), m.desired[owner.ID]):
		// The object moves into the list, so the resource's calls would remove what the list declares.
		forget := m.env.Flags.Line("state", "forget", m.stack.String(), it.ID)
		it.Block(verdict.ClaimedTwice, words.NowInList.With(it.ExistingID(), owner.ID, param, forget))
	case keepsObject && ownerChanges && listed(m.desired[it.ID], m.recordedParams(owner)):
		// The object moves out of the list, so the owner's update would remove what the resource declares.
		for _, o := range []*plan.Item{it, owner} {
			o.Block(verdict.ClaimedTwice, words.LeavesList.With(it.ID, owner.ID, param))
		}
	}
}

// recordedParams returns what was sent for an item's existing object.
func (m *maker) recordedParams(it *plan.Item) value.Map {
	r := cmp.Or(m.state.Generation(record.Ref{ID: it.ID, Gen: it.Gen}), m.state.Current(it.ID))
	if r == nil {
		return nil
	}
	return state.SentParams(r)
}

// findMemberTypes returns the stack's types that can also be declared inline, such as policies, and the types that can
// contain them, such as roles.
func (m *maker) findMemberTypes() map[string]bool {
	out := map[string]bool{}
	add := func(s *resource.Schema) {
		if s.MemberOf != nil {
			out[s.Type] = true
			out[s.MemberOf.Type] = true
		}
	}
	for _, r := range m.graph.Resources {
		add(r.Schema)
	}
	for i := range m.state.Records() {
		if p, ok := m.env.Cloud.Provider(m.state.Records()[i].Type); ok {
			add(p.Schema())
		}
	}
	return out
}

// hasMember reports whether one of the owner's inline lists contains the object with the given schema and params.
func (m *maker) hasMember(owner *plan.Item, list value.Value, s *resource.Schema, params value.Map) bool {
	same := func(a, b value.Value) bool {
		x, isText := a.Str()
		y, _ := b.Str()
		if isText && s.FoldKey && strings.EqualFold(x, y) {
			return true
		}
		return !a.HasUnknown() && m.env.Sealer.Seal(a).Equal(m.env.Sealer.Seal(b))
	}
	if !slices.ContainsFunc(params[s.MemberOf.Owner].AsList(), func(v value.Value) bool { return same(v, value.Of(owner.Physical)) }) {
		return false
	}
	return slices.ContainsFunc(list.Items(), func(member value.Value) bool {
		return !slices.ContainsFunc(s.MemberOf.By, func(name string) bool {
			v := member
			if member.Kind() == value.Object {
				v = member.Get(name)
			}
			return !same(params[name], v)
		})
	})
}
