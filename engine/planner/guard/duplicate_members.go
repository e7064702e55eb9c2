package guard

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
	"reclaim/engine/planner/pass"
	"reclaim/engine/state"
	"reclaim/engine/words"
)

// This file handles an object that a template can declare in two ways (S26). For example, a subscription (the "member")
// can be an AWS::SNS::Subscription, or an item in the Subscription list of its topic (the "owner"). If the user moves
// it from the resource into the list, the deploy would find it in the list, and then delete it with the old resource.

// BlockDoubleMembers blocks an object that is declared in both forms, or that switches between them.
func BlockDoubleMembers(d *pass.Draft) {
	items := d.Plan.Items
	owners := map[string][]*plan.Item{} // by physical ID in lower case
	for i := range items {
		if it := &items[i]; !it.Removal && d.MemberTypes[it.Type] {
			name := strings.ToLower(it.Physical)
			owners[name] = append(owners[name], it)
		}
	}
	for i := range items {
		it := &items[i]
		p, ok := d.Env.Cloud.Provider(it.Type)
		if !ok || p.Schema().MemberOf == nil || p.Schema().Sharing != nil {
			continue
		}
		of := p.Schema().MemberOf
		names := slices.Concat(state.Scalars(d.Desired[it.ID][of.Owner]), state.Scalars(recordedParams(d, it)[of.Owner]))
		slices.Sort(names)
		for _, name := range slices.Compact(names) {
			for _, owner := range owners[strings.ToLower(name)] {
				if owner.Type == of.Type {
					blockDoubleMember(d, it, owner, p.Schema())
				}
			}
		}
	}
}

// blockDoubleMember blocks a resource that is also in the owner's inline list, is moving into that list, or is moving
// out of it.
func blockDoubleMember(d *pass.Draft, it, owner *plan.Item, schema *resource.Schema) {
	param := schema.MemberOf.Param
	listed := func(params, ownerParams value.Map) bool {
		return hasMember(d, owner, ownerParams[param], schema, params)
	}
	creates := it.Action == action.Create || it.Action == action.Replace
	keepsObject := !it.Removal && !creates
	ownerChanges := owner.CanRun() && owner.Action != action.Create
	switch {
	case !it.Removal && listed(d.Desired[it.ID], d.Desired[owner.ID]):
		// The template has both forms.
		for _, o := range []*plan.Item{it, owner} {
			if o.CanRun() {
				o.Block(verdict.ClaimedTwice, words.AlsoInList.With(it.ExistingID(), it.ID, param, owner.ID))
			}
		}
	case len(it.Calls) > 0 && it.Action != action.Create && listed(recordedParams(d, it), d.Desired[owner.ID]):
		// The object moves into the list, so the resource's calls would remove what the list declares.
		forget := d.Env.Flags.Line("state", "forget", d.Stack.String(), it.ID)
		it.Block(verdict.ClaimedTwice, words.NowInList.With(it.ExistingID(), owner.ID, param, forget))
	case keepsObject && ownerChanges && listed(d.Desired[it.ID], recordedParams(d, owner)):
		// The object moves out of the list, so the owner's update would remove what the resource declares.
		for _, o := range []*plan.Item{it, owner} {
			o.Block(verdict.ClaimedTwice, words.LeavesList.With(it.ID, owner.ID, param))
		}
	}
}

// recordedParams returns what was sent for an item's existing object.
func recordedParams(d *pass.Draft, it *plan.Item) value.Map {
	r := cmp.Or(d.State.Generation(record.Ref{ID: it.ID, Gen: it.Gen}), d.State.Current(it.ID))
	if r == nil {
		return nil
	}
	return state.SentParams(r)
}

// hasMember reports whether one of the owner's inline lists contains the object with the given schema and params.
func hasMember(d *pass.Draft, owner *plan.Item, list value.Value, s *resource.Schema, params value.Map) bool {
	same := func(a, b value.Value) bool {
		x, isText := a.Str()
		y, _ := b.Str()
		if isText && s.FoldKey && strings.EqualFold(x, y) {
			return true
		}
		return !a.HasUnknown() && d.Env.Sealer.Seal(a).Equal(d.Env.Sealer.Seal(b))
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
