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
)

// Route 53 knows one DNS record by its zone, name, type and set identifier. A template can declare it in a RecordSet or
// in a RecordSetGroup, and can give the zone's name or its ID, so the claims of two such resources differ. For example,
// a template moves www.example.com from a RecordSet into a group, and the user takes it over. The delete of the
// RecordSet must then leave it alone (S96).
//
// This file compares the "members" of resources with one Schema.MemberKind. Start at alignMembers. Its steps are in
// members_place.go, members_arriving.go and members_leaving.go, and only alignMembers changes the record.

// members is what alignMembers has found.
type members struct {
	readErr error // the place of the members could not be looked up
	// isRealigned is set if Subject.Record has another key than the stored record, so that even an unedited resource must be stored.
	isRealigned bool
	arriving    arrivingMembers
	leaving     leavingMembers
}

// alignMembers gives the template's params and the record one spelling of their place. It then takes out of the record
// the members that are to be removed, and that another resource has.
func (s *Subject) alignMembers(ctx context.Context) (err error) {
	aligner, isAligner := s.Provider.(resource.Aligner)
	if !isAligner || s.probing {
		return nil
	}
	var want resource.Key
	if s.Wanted {
		var aligned resource.Key
		aligned, s.Desired, s.members.readErr = s.alignedPlace(ctx, aligner)
		if s.hasOwnMembers() {
			s.rekey(aligner, aligned)
		}
		want, _ = s.Provider.Schema().KeyOf(s.Desired, "")
		if want == nil {
			return nil
		}
		s.members.arriving, err = s.findArriving(ctx, aligner, want)
		if err != nil {
			return err
		}
	}
	if !s.hasOwnMembers() {
		return nil
	}
	s.members.leaving, err = s.findLeaving(ctx, aligner, want)
	s.rekey(aligner, s.members.leaving.remaining)
	return err
}

// hasOwnMembers reports whether the subject has a record of its type whose key is settled.
func (s *Subject) hasOwnMembers() bool {
	return s.Record != nil && s.Record.Type == s.Provider.Schema().Type && len(s.Record.Key) > 0 && !s.needsVerdict()
}

// rekey replaces the subject's record by one with the place and the members of key, if it has another key.
func (s *Subject) rekey(aligner resource.Aligner, key resource.Key) {
	if key.Equal(s.Record.Key) {
		return
	}
	r := s.Record.Clone()
	r.SetKey(s.Provider.Schema(), key)
	r.Params = aligner.Within(r.Params, key)
	r.Pending = aligner.Within(r.Pending, key)
	r.Echo = nil
	s.Record = r
	s.members.isRealigned = true
}

// checkMembers blocks an item that would get a member of another resource, and makes an update wait for its heirs.
func (s *Subject) checkMembers(it *plan.Item) {
	offersTakeOver := it.Action == action.Blocked && it.Reason == verdict.Foreign
	mayGetMembers := it.Finding == nil && (it.CanRun() || offersTakeOver)
	if by := s.members.arriving.takenBy; by != nil && mayGetMembers {
		it.Block(verdict.ClaimedTwice, plan.InStack(s.Provider.Schema(), by.Physical, by.ID, by.Stack.Name))
	}
	if it.Action == action.Update {
		it.After = append(it.After, s.members.leaving.heirs...)
	}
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
