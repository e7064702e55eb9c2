package planner

import (
	"slices"

	"reclaim/engine/decide"
	"reclaim/engine/input/template"
	"reclaim/engine/model/action"
	"reclaim/engine/model/record"
	"reclaim/engine/model/value"
	"reclaim/engine/state"
	"reclaim/engine/support/lists"
)

// This file brings retained resources back together with their data (S73). For example, a destroy retained a bucket and
// its KMS key. The bucket is the "data" of a state.Group, and the key is a "member". The user deploys the stack again,
// and takes the bucket over. With a new key, the app could not read the bucket's objects. So the old key returns too
// (expectMembers), but only once the bucket's return is approved (holdMembers).

// A returnReason says why a plan uses some data. A member of several groups waits for the data with the highest reason,
// because that data is the most likely to be approved.
type returnReason int

const (
	staysAway  returnReason = iota // the template declares the logical ID, but means a new resource
	byTemplate                     // the template has the data's name, or is of an earlier deploy that had the data
	byFlag                         // --take-over or --decide names the data
	byRecord                       // the stack manages the data already
)

// A declaredGroup is a group whose data the template declares. It has only the members that the template declares under
// their logical IDs, and that have no record.
type declaredGroup struct {
	state.Group
	reason returnReason
}

// offerRolledBack tells the decisions to take back the data, keys and jobs that a rollback has retained. Nobody removed
// those resources from the template, so the corrected release means the same objects. An object whose name is in the
// template needs no offer, because a read finds it.
func (m *maker) offerRolledBack() {
	if m.opts.importing || m.opts.Stored != nil {
		return
	}
	for _, tombstone := range m.history.Retained() {
		declared := m.graph.Resource(tombstone.ID)
		if tombstone.Stack != m.stack || declared == nil {
			continue
		}
		fate := m.history.Fate(declared.ID, declared.Type)
		isRolledBack := fate.Tombstone == tombstone && m.history.KeptByRollback(fate)
		if isRolledBack && declared.Schema.MustNotBeDoubled() && !m.hasNameOf(declared, tombstone) {
			m.history.Offer(tombstone)
		}
	}
}

// declaredGroups returns the template's groups, those with the highest reason first.
func (m *maker) declaredGroups() (groups []declaredGroup) {
	if m.opts.importing { // CloudFormation's stack says which objects the resources have.
		return nil
	}
	for _, group := range m.state.Groups(state.SchemasOf(m.env.Cloud)) {
		group.Members = lists.Filter(group.Members, func(member *record.Tombstone) bool {
			declared := m.graph.Resource(member.ID)
			return declared != nil && declared.Type == member.Type && m.state.Peek(member.ID) == nil
		})
		if data := m.graph.Resource(group.Data.ID); data != nil && len(group.Members) > 0 {
			groups = append(groups, declaredGroup{group, m.whyReturns(data, group)})
		}
	}
	slices.SortStableFunc(groups, func(a, b declaredGroup) int { return int(b.reason - a.reason) })
	return groups
}

// whyReturns says why the template's resource means the data of a group. A logical ID that merely reappears is no reason.
func (m *maker) whyReturns(declared *template.Resource, group state.Group) returnReason {
	tombstone := group.Tombstone
	if tombstone == nil {
		return byRecord
	}
	physical, takesOver := m.opts.Adopt[declared.ID]
	fate := m.history.Fate(declared.ID, declared.Type)
	isOfEarlierDeploy := fate.Undone && fate.Tombstone != nil && fate.Tombstone.Key.Equal(tombstone.Key)
	switch {
	case declared.Type != tombstone.Type:
		return staysAway
	case takesOver && physical != "":
		key, err := declared.Schema.ParsePhysical(physical, m.env.Cloud.Machine())
		if err != nil || !key.Equal(tombstone.Key) { // The data's own decision reports the error.
			return staysAway
		}
		return byFlag
	case takesOver && !declared.Schema.KeyByParams(): // A search by tags finds the data.
		return byFlag
	case !isOfEarlierDeploy && !m.hasNameOf(declared, tombstone):
		return staysAway
	case takesOver, slices.Contains(m.opts.Reclaim, declared.ID):
		return byFlag
	}
	return byTemplate
}

// hasNameOf reports whether the template gives a resource the name of a retained object.
func (m *maker) hasNameOf(declared *template.Resource, tombstone *record.Tombstone) bool {
	params := declared.Sketch(func(id, attribute string) (value.Value, bool) {
		return decide.RecordedAttribute(m.env.Cloud, m.state.Peek(id), attribute)
	})
	schema := declared.Schema
	return schema.Addresses(params, m.env.Cloud.Machine(), tombstone.Key) || schema.Contested(params, tombstone.Params) != ""
}

// expectMembers tells the decisions to take back the members of returning data. Each decision still needs proof that the
// object is the retained one.
func (m *maker) expectMembers(groups []declaredGroup) {
	for _, group := range groups {
		if group.reason == staysAway {
			continue
		}
		for _, member := range group.Members {
			// Data that the template names keeps its own approval, as a named dead-letter queue does.
			declared := m.graph.Resource(member.ID)
			if !declared.Schema.HoldsAppData() || !m.hasNameOf(declared, member) {
				m.history.Expect(member)
			}
		}
	}
}

// holdMembers makes each member wait while its data is blocked or not approved (S61). A key that returned alone would be
// part of the next destroy. The create of a new member waits too, because the user may yet take the data back, and a
// new key would then be in the old key's place.
func (m *maker) holdMembers() {
	if len(m.returning) == 0 {
		return
	}
	wanted := wantedByID(m.plan.Items)
	isSettled := map[string]bool{}
	for _, group := range m.returning {
		data := wanted[group.Data.ID]
		mayWait := group.reason != byRecord && data.Action != action.Noop
		isOffered := data.Action == action.Create || data.Action == action.Blocked
		if group.reason == staysAway && !isOffered {
			continue
		}
		for _, member := range group.Members {
			it := wanted[member.ID]
			followsData := it.Action == action.Create || (it.ReclaimsRetained && it.CanRun())
			if mayWait && followsData && !isSettled[it.ID] {
				it.Serves = data.ID
			}
			isSettled[it.ID] = true
		}
	}
}
