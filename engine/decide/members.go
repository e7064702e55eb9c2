package decide

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"reclaim/engine/model/action"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/verdict"
	"reclaim/engine/plan"
	"reclaim/engine/state"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// Route 53 knows one DNS record by its zone, name, type and set identifier. A template can declare it in a RecordSet or
// in a RecordSetGroup, and can give the zone's name or its ID, so the claims of two such resources differ. For example,
// a template moves www.example.com from a RecordSet into a group, and the user takes it over. The delete of the
// RecordSet must then leave it alone (S96).
//
// This file compares the "members" of resources with one Schema.MemberKind. Start at alignMembers.

// members is what alignMembers has found.
type members struct {
	readErr error // the place of the members could not be looked up
	// isRealigned is set if Subject.Record has another key than the stored record, so that even an unedited resource must be stored.
	isRealigned bool
	takenBy     *record.Record  // another resource keeps a member that the subject asks for
	givers      []record.Record // resources of the stack that give such a member up
	heirs       []string        // resources of the template that take a member which the subject gives up
	leftTo      []string        // the labels of the resources that have all of the recorded members
}

// alignMembers gives the template's params and the record one spelling of their place. It then takes out of the record
// the members that are to be removed, and that another resource has.
func (s *Subject) alignMembers(ctx context.Context) error {
	aligner, isAligner := s.Provider.(resource.Aligner)
	if !isAligner || s.probing {
		return nil
	}
	var want resource.Key
	if s.Wanted {
		s.alignPlace(ctx, aligner)
		want, _ = s.Provider.Schema().KeyOf(s.Desired, "")
		if want == nil {
			return nil
		}
		if err := s.findTaken(ctx, aligner, want); err != nil {
			return err
		}
	}
	if !s.hasOwnMembers() {
		return nil
	}
	return s.spareMembers(ctx, aligner, want)
}

// hasOwnMembers reports whether the subject has a record of its type whose key is settled.
func (s *Subject) hasOwnMembers() bool {
	return s.Record != nil && s.Record.Type == s.Provider.Schema().Type && len(s.Record.Key) > 0 && !s.needsVerdict()
}

func (s *Subject) alignPlace(ctx context.Context, aligner resource.Aligner) {
	key := s.keyToAlignWith()
	recorded := s.Desired
	if s.Record != nil {
		recorded = state.SentParams(s.Record)
	}
	aligned, desired, err := aligner.Align(ctx, key, recorded, s.Desired)
	s.members.readErr = err
	s.Desired = desired
	if s.hasOwnMembers() && !aligned.Equal(key) {
		s.rekey(aligner, aligned)
	}
}

// keyToAlignWith returns the key whose spelling a resource should keep: its own, the one typed for a take-over, or that of
// the resource whose members it asks for, which may only have been renamed. It returns nil if there is none.
func (s *Subject) keyToAlignWith() resource.Key {
	schema := s.Provider.Schema()
	if s.Record != nil {
		return state.RecordedKey(s.Record)
	}
	if s.adopt != nil && *s.adopt != "" {
		if typed, err := schema.ParsePhysical(*s.adopt, ""); err == nil { // keyToRead reports the error.
			return typed
		}
	}
	want, _ := schema.KeyOf(s.Desired, "")
	records := s.shared.records.Records()
	if at := slices.IndexFunc(records, func(r record.Record) bool { return s.hasAnyOf(&r, want) }); at >= 0 {
		return records[at].Key
	}
	return nil
}

// rekey replaces the subject's record by one with the place and the members of key.
func (s *Subject) rekey(aligner resource.Aligner, key resource.Key) {
	r := s.Record.Clone()
	r.SetKey(s.Provider.Schema(), key)
	r.Params = aligner.Within(r.Params, key)
	r.Pending = aligner.Within(r.Pending, key)
	r.Echo = nil
	s.Record = r
	s.members.isRealigned = true
}

// findTaken finds the resources that have a member which the subject asks for and lacks.
func (s *Subject) findTaken(ctx context.Context, aligner resource.Aligner, want resource.Key) error {
	schema := s.Provider.Schema()
	asked := want
	if s.hasOwnMembers() && schema.HasPlaceOf(want, s.Record.Key) {
		asked, _ = schema.Beyond(want, s.Record.Key)
	}
	holders, err := s.holdersOf(ctx, aligner, asked)
	for _, r := range holders {
		keepsIt := r.Stack != s.Stack || (r.ID != s.ID && r.Current() && s.mayDeclareAnyOf(r.ID, schema.Among(asked, r.Key)))
		if keepsIt {
			s.members.takenBy = &r
		} else {
			s.members.givers = append(s.members.givers, r)
		}
	}
	return err
}

// spareMembers handles the recorded members that want lacks. In a plan, an update also spares those that another resource
// of the template is about to get, and then runs after that resource.
func (s *Subject) spareMembers(ctx context.Context, aligner resource.Aligner, want resource.Key) error {
	schema := s.Provider.Schema()
	leaving, _ := schema.Beyond(s.Record.Key, want)
	holders, err := s.holdersOf(ctx, aligner, leaving)
	own := s.Record.Key
	for _, r := range holders {
		own, _ = schema.Beyond(own, schema.Among(leaving, r.Key))
	}
	if schema.CountMembers(own) == 0 {
		s.members.leftTo = lists.Map(holders, func(r record.Record) string { return s.Label(&r) })
		return err
	}
	if s.Wanted && s.run == nil && schema.CountMembers(leaving) > 0 {
		own = s.leaveToHeirs(own, leaving)
	}
	if !own.Equal(s.Record.Key) {
		s.rekey(aligner, own)
	}
	return err
}

// leaveToHeirs returns own without the leaving members that other resources of the template declare. It passes over a
// resource that cannot go first.
func (s *Subject) leaveToHeirs(own, leaving resource.Key) resource.Key {
	schema := s.Provider.Schema()
	for _, r := range s.shared.graph.Resources {
		isGiver := slices.ContainsFunc(s.members.givers, func(giver record.Record) bool { return giver.ID == r.ID })
		if r.ID == s.ID || r.Schema.MemberKind != schema.MemberKind || isGiver || s.shared.graph.Precedes(s.ID, r.ID) {
			continue
		}
		rest, hasRest := schema.Beyond(own, schema.Among(leaving, s.declaredMembers(r.ID)))
		if hasRest && !rest.Equal(own) {
			own = rest
			s.members.heirs = append(s.members.heirs, r.ID)
		}
	}
	return own
}

// declaredMembers returns the members that the template gives a resource, as a key, or nil if they are not known yet.
func (s *Subject) declaredMembers(id string) resource.Key {
	r := s.shared.graph.Resource(id)
	if r.Schema.MemberKind == "" {
		return resource.Key{}
	}
	key, _ := r.Schema.KeyOf(r.Schema.DeriveKey(r.Sketch(s.shared.deployedAttribute)), "")
	return key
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

// holdersOf returns the other records, in any stack and Region of the account, that have one of the members of key.
func (s *Subject) holdersOf(ctx context.Context, aligner resource.Aligner, key resource.Key) ([]record.Record, error) {
	if s.Provider.Schema().CountMembers(key) == 0 {
		return nil, nil
	}
	isHolder := func(r *record.Record) bool {
		isOwn := s.Record != nil && s.isOwn(r)
		return !isOwn && s.hasAnyOf(r, key)
	}
	holders := s.shared.records.Find(isHolder)
	slices.SortFunc(holders, func(a, b record.Record) int { return strings.Compare(a.ID, b.ID) })
	elsewhere, err := s.shared.recordsElsewhere(ctx)
	for _, r := range lists.Where(elsewhere, isHolder) {
		holders = append(holders, *r)
	}
	return lists.Filter(holders, func(r record.Record) bool { return aligner.MayBeSamePlace(ctx, key, r.Key) }), err
}

// hasAnyOf reports whether a record has a member with the name of one in key, in whichever place.
func (s *Subject) hasAnyOf(r *record.Record, key resource.Key) bool {
	schema := s.Provider.Schema()
	if schema.CountMembers(schema.Among(key, r.Key)) == 0 || r.Uncertain() || r.DeleteBegun() {
		return false
	}
	p, isKnown := s.shared.env.Cloud.Provider(r.Type)
	return isKnown && p.Schema().MemberKind == schema.MemberKind
}

// recordsElsewhere returns the records of the account's other stacks, in every Region. It reads them once.
func (sh *Shared) recordsElsewhere(ctx context.Context) ([]record.Record, error) {
	sh.elsewhere.once.Do(func() {
		sh.elsewhere.records, sh.elsewhere.err = state.ReadAccount(ctx, sh.env.Store, sh.records.ID)
	})
	if err := sh.elsewhere.err; err != nil {
		return nil, fmt.Errorf("read the stacks beside %s: %w", sh.records.ID, err)
	}
	return sh.elsewhere.records, nil
}

// checkMembers blocks an item that would get a member of another resource, and makes an update wait for its heirs.
func (s *Subject) checkMembers(it *plan.Item) {
	offersTakeOver := it.Action == action.Blocked && it.Reason == verdict.Foreign
	if by := s.members.takenBy; by != nil && it.Finding == nil && (it.CanRun() || offersTakeOver) {
		it.Block(verdict.ClaimedTwice, plan.InStack(s.Provider.Schema(), by.Physical, by.ID, by.Stack.Name))
	}
	if it.Action == action.Update {
		it.After = append(it.After, s.members.heirs...)
	}
}

// NotHandedOver returns those of the added members that no other resource of the stack gives up, and whether there are any.
// A resource whose claim the subject would get must be deleted first.
func (s *Subject) NotHandedOver(added, want resource.Key) (_ resource.Key, some bool) {
	schema := s.Provider.Schema()
	for _, giver := range s.members.givers {
		if giver.Claim != schema.Claim(s.Stack.Scope, want) {
			added, _ = schema.Beyond(added, giver.Key)
		}
	}
	return added, schema.CountMembers(added) > 0
}

// leaveMembers drops only the record of a resource whose members all belong to others.
func (s *Subject) leaveMembers(it *plan.Item) {
	it.Act(action.Delete, plan.GrantChange, words.MembersStay.With(strings.Join(s.members.leftTo, ", ")))
}
