package decide

import (
	"context"

	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
)

// arrivingMembers has the resources with a member that the subject asks for and lacks.
type arrivingMembers struct {
	takenBy *record.Record  // a resource that keeps such a member
	givers  []record.Record // resources of the stack that give such a member up
}

func (s *Subject) findArriving(ctx context.Context, aligner resource.Aligner, want resource.Key) (arrivingMembers, error) {
	schema := s.Provider.Schema()
	asked := want
	if s.hasOwnMembers() && schema.HasPlaceOf(want, s.Record.Key) {
		asked, _ = schema.Beyond(want, s.Record.Key)
	}
	holders, err := s.holdersOf(ctx, aligner, asked)
	var found arrivingMembers
	for _, r := range holders {
		keepsIt := r.Stack != s.Stack || (r.ID != s.ID && r.Current() && s.mayDeclareAnyOf(r.ID, schema.Among(asked, r.Key)))
		if keepsIt {
			found.takenBy = &r
		} else {
			found.givers = append(found.givers, r)
		}
	}
	return found, err
}

func (s *Subject) mayDeclareAnyOf(id string, key resource.Key) bool {
	if s.shared.graph == nil {
		return true
	}
	if !s.shared.inTemplate(id) {
		return false
	}
	schema := s.Provider.Schema()
	declared := s.declaredMembers(id)
	return declared == nil || schema.CountMembers(schema.Among(key, declared)) > 0
}

// NotHandedOver returns those of the added members that no other resource of the stack gives up, and whether there are any.
// A resource whose claim the subject would get must be deleted first.
func (s *Subject) NotHandedOver(added, want resource.Key) (_ resource.Key, some bool) {
	schema := s.Provider.Schema()
	for _, giver := range s.members.arriving.givers {
		if giver.Claim != schema.Claim(s.Stack.Scope, want) {
			added, _ = schema.Beyond(added, giver.Key)
		}
	}
	return added, schema.CountMembers(added) > 0
}
