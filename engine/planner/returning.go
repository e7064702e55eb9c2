package planner

import (
	"slices"

	"reclaim/engine/decide"
	"reclaim/engine/input/template"
	"reclaim/engine/model/record"
	"reclaim/engine/model/value"
	"reclaim/engine/planner/pass"
	"reclaim/engine/state"
	"reclaim/engine/support/lists"
)

// This file brings retained resources back together with their data (S73). For example, a destroy retained a bucket and
// its KMS key. The bucket is the "data" of a state.Group, and the key is a "member". The user deploys the stack again,
// and takes the bucket over. With a new key, the app could not read the bucket's objects. So the old key returns too
// (expectMembers), but only once the bucket's return is approved (order.AwaitReturningData).

// offerRolledBack tells the decisions to take back the data, keys and jobs that a rollback has retained. Nobody removed
// those resources from the template, so the corrected release means the same objects. An object whose name is in the
// template needs no offer, because a read finds it.
func (m *maker) offerRolledBack() {
	if m.Request.Importing || m.Request.Stored != nil {
		return
	}
	for _, tombstone := range m.History.Retained() {
		declared := m.Graph.Resource(tombstone.ID)
		if tombstone.Stack != m.Stack || declared == nil {
			continue
		}
		fate := m.History.Fate(declared.ID, declared.Type)
		isRolledBack := fate.Tombstone == tombstone && m.History.KeptByRollback(fate)
		if isRolledBack && declared.Schema.MustNotBeDoubled() && !m.hasNameOf(declared, tombstone) {
			m.History.Offer(tombstone)
		}
	}
}

// declaredGroups returns the template's groups, those with the highest reason first.
func (m *maker) declaredGroups() (groups []pass.DeclaredGroup) {
	if m.Request.Importing { // CloudFormation's stack says which objects the resources have.
		return nil
	}
	for _, group := range m.State.Groups(state.SchemasOf(m.Env.Cloud)) {
		group.Members = lists.Filter(group.Members, func(member *record.Tombstone) bool {
			declared := m.Graph.Resource(member.ID)
			return declared != nil && declared.Type == member.Type && m.State.Peek(member.ID) == nil
		})
		if data := m.Graph.Resource(group.Data.ID); data != nil && len(group.Members) > 0 {
			groups = append(groups, pass.DeclaredGroup{Group: group, Reason: m.whyReturns(data, group)})
		}
	}
	slices.SortStableFunc(groups, func(a, b pass.DeclaredGroup) int { return int(b.Reason - a.Reason) })
	return groups
}

// whyReturns says why the template's resource means the data of a group. A logical ID that merely reappears is no reason.
func (m *maker) whyReturns(declared *template.Resource, group state.Group) pass.ReturnReason {
	tombstone := group.Tombstone
	if tombstone == nil {
		return pass.ByRecord
	}
	physical, takesOver := m.opts.Adopt[declared.ID]
	fate := m.History.Fate(declared.ID, declared.Type)
	isOfEarlierDeploy := fate.Undone && fate.Tombstone != nil && fate.Tombstone.Key.Equal(tombstone.Key)
	switch {
	case declared.Type != tombstone.Type:
		return pass.StaysAway
	case takesOver && physical != "":
		key, err := declared.Schema.ParsePhysical(physical, m.Env.Cloud.Machine())
		if err != nil || !key.Equal(tombstone.Key) { // The data's own decision reports the error.
			return pass.StaysAway
		}
		return pass.ByFlag
	case takesOver && !declared.Schema.KeyByParams(): // A search by tags finds the data.
		return pass.ByFlag
	case !isOfEarlierDeploy && !m.hasNameOf(declared, tombstone):
		return pass.StaysAway
	case takesOver, slices.Contains(m.opts.Reclaim, declared.ID):
		return pass.ByFlag
	}
	return pass.ByTemplate
}

// hasNameOf reports whether the template gives a resource the name of a retained object.
func (m *maker) hasNameOf(declared *template.Resource, tombstone *record.Tombstone) bool {
	params := declared.Sketch(func(id, attribute string) (value.Value, bool) {
		return decide.RecordedAttribute(m.Env.Cloud, m.State.Peek(id), attribute)
	})
	schema := declared.Schema
	return schema.Addresses(params, m.Env.Cloud.Machine(), tombstone.Key) || schema.Contested(params, tombstone.Params) != ""
}

// expectMembers tells the decisions to take back the members of returning data. Each decision still needs proof that the
// object is the retained one.
func (m *maker) expectMembers(groups []pass.DeclaredGroup) {
	for _, group := range groups {
		if group.Reason == pass.StaysAway {
			continue
		}
		for _, member := range group.Members {
			// Data that the template names keeps its own approval, as a named dead-letter queue does.
			declared := m.Graph.Resource(member.ID)
			if !declared.Schema.ContainsAppData() || !m.hasNameOf(declared, member) {
				m.History.Expect(member)
			}
		}
	}
}
