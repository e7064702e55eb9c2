package decide

import (
	"context"
	"slices"
	"strings"

	"reclaim/engine/model/action"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/plan"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// leavingMembers says who has or gets the recorded members that the subject no longer declares.
type leavingMembers struct {
	remaining resource.Key // the record's key without the members that others have or get; all of it if leftTo is set
	heirs     []string     // resources of the template that get such a member
	leftTo    []string     // the labels of the resources that have all of the recorded members
}

// findLeaving looks at the recorded members that want lacks. In a plan, an update also leaves alone those that another
// resource of the template is about to get, and then runs after that resource.
func (s *Subject) findLeaving(ctx context.Context, aligner resource.Aligner, want resource.Key) (leavingMembers, error) {
	schema := s.Provider.Schema()
	leaving, _ := schema.Beyond(s.Record.Key, want)
	holders, err := s.holdersOf(ctx, aligner, leaving)
	own := s.Record.Key
	for _, r := range holders {
		own, _ = schema.Beyond(own, schema.Among(leaving, r.Key))
	}
	if schema.CountMembers(own) == 0 {
		labels := lists.Map(holders, func(r record.Record) string { return s.Label(&r) })
		return leavingMembers{remaining: s.Record.Key, leftTo: labels}, err
	}
	if s.Wanted && s.run == nil && schema.CountMembers(leaving) > 0 {
		return s.findHeirs(own, leaving), err
	}
	return leavingMembers{remaining: own}, err
}

// findHeirs takes out of own the leaving members that other resources of the template declare. It passes over a resource
// that cannot go first.
func (s *Subject) findHeirs(own, leaving resource.Key) leavingMembers {
	schema := s.Provider.Schema()
	found := leavingMembers{remaining: own}
	for _, r := range s.shared.graph.Resources {
		isGiver := slices.ContainsFunc(s.members.arriving.givers, func(giver record.Record) bool { return giver.ID == r.ID })
		isPeer := r.ID != s.ID && r.Schema.MemberKind == schema.MemberKind
		if !isPeer || isGiver || s.shared.graph.Precedes(s.ID, r.ID) {
			continue
		}
		rest, hasRest := schema.Beyond(found.remaining, schema.Among(leaving, s.declaredMembers(r.ID)))
		if hasRest && !rest.Equal(found.remaining) {
			found.remaining = rest
			found.heirs = append(found.heirs, r.ID)
		}
	}
	return found
}

// leaveMembers drops only the record of a resource whose members all belong to others.
func (s *Subject) leaveMembers(it *plan.Item) {
	it.Act(action.Delete, plan.ApprovalChange, words.MembersStay.With(strings.Join(s.members.leaving.leftTo, ", ")))
}
