package repair

import (
	"cmp"
	"context"
	"fmt"
	"slices"

	"reclaim/engine/model/record"
	"reclaim/engine/model/verdict"
	"reclaim/engine/plan"
	"reclaim/engine/recovery"
	"reclaim/engine/state"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// This file finds the reasons not to delete an orphan. For example, a deploy publishes a new Lambda version, and then
// fails to update the alias Live. The template no longer has the old version, but the alias still serves it, so no
// delete is suggested (S22).
//
// dependentsInOwnStack finds that case. whyStays checks other stacks, unfinished replacements and guards.

// whyStays returns the kind of block and the reasons why an orphan must not be deleted. The reasons are nil if the delete
// is allowed. search may be nil.
func (rp *Repair) whyStays(ctx context.Context, o *recovery.Orphan, search *useSearch) (verdict.Kind, words.Messages, error) {
	used, err := rp.whyUsed(ctx, o, search)
	switch {
	case err != nil:
		return "", nil, err
	case used != nil:
		return verdict.StillUsed, used, nil
	}
	found, err := rp.Records(ctx, o.Stack)
	switch {
	case err != nil:
		return "", nil, err
	case o.Record != nil && record.AwaitsSuccessor(found.Records, o.Record.Ref()):
		return verdict.StillUsed, words.Messages{words.SuccessorNotReady.With()}, nil
	}
	guards, err := rp.guardsOfOrphan(ctx, o)
	if len(guards) == 0 {
		return "", nil, err
	}
	return verdict.Forbidden, words.Messages{plan.WhyForbidden(guards[0]), words.LiftAndDeploy.With()}, err
}

// dependentsInOwnStack returns the IDs of the resources that depend on an orphan, by the orphan's record.
func (rp *Repair) dependentsInOwnStack(ctx context.Context, orphans []Orphan) (map[*record.Record][]string, error) {
	users := map[*record.Record][]string{}
	recorded := lists.Filter(orphans, func(o Orphan) bool { return o.Record != nil })
	for _, ofStack := range lists.GroupBy(recorded, func(o Orphan) record.StackID { return o.Stack }) {
		found, err := rp.Records(ctx, ofStack[0].Stack)
		if err != nil {
			return nil, fmt.Errorf("read the records of %s: %w", ofStack[0].Stack, err)
		}
		byRef := map[record.Ref]*record.Record{}
		for _, o := range ofStack {
			byRef[o.Record.Ref()] = o.Record
		}
		for ref, ids := range plan.UsersOfOrphans(byRef, found.Records) {
			users[byRef[ref]] = ids
		}
	}
	return users, nil
}

// guardsOfOrphan returns the guards that forbid deleting an orphan. Guards do not apply to an unfinished create.
func (rp *Repair) guardsOfOrphan(ctx context.Context, o *recovery.Orphan) (record.Guards, error) {
	if o.Kind == recovery.OrphanUnfinished {
		return nil, nil
	}
	given, listErr := rp.ListedGuards(o.Stack)
	runs, runsErr := rp.Runs(ctx, o.Stack)
	found, err := rp.Records(ctx, o.Stack)
	key := guardOfRemoval(found.Records, o.ID, o.Gen)
	guards := record.StoredGuards(runs).And(given.Guards...).Under(key)
	return guards.Fitting(record.Names(found.Records))(o.ID, o.Type), cmp.Or(listErr, runsErr, err)
}

// A useSearch has the uses of some orphans of one stack. A search reads the records of all stacks, so a list of orphans
// shares one.
type useSearch struct {
	physicals map[*recovery.Orphan]string // as they were when the search ran
	uses      state.Uses
}

// searchUses finds the uses of orphans, which must be of one stack.
func (rp *Repair) searchUses(ctx context.Context, orphans ...*recovery.Orphan) (*useSearch, error) {
	search := &useSearch{physicals: map[*recovery.Orphan]string{}}
	var endings []state.Ending
	for _, o := range orphans {
		search.physicals[o] = o.Physical
		isNamed := func(typed string) bool {
			return typed == o.ID || (o.Names != nil && slices.Contains(o.Names.Lookup(typed), o.ID))
		}
		if r := recordOf(o); r != nil && !slices.ContainsFunc(rp.Asked.Unguarded, isNamed) {
			endings = append(endings, state.Ending{Record: r})
		}
	}
	uses, err := rp.Read(ctx, func(v record.View) (state.Uses, error) {
		return state.UsesOfEndings(v, rp.Types.Lookup, orphans[0].Stack, endings)
	})
	search.uses = slices.DeleteFunc(uses, func(u state.Use) bool { return u.Reader != nil && u.Reader.IsDependent })
	return search, err
}

// covers reports whether a search, which may be nil, was for an orphan's object. A check may have found a duplicate since.
func (s *useSearch) covers(o *recovery.Orphan) bool {
	if s == nil {
		return false
	}
	physical, isSearched := s.physicals[o]
	return isSearched && physical == o.Physical
}

// recordOf returns an orphan's record, or makes one from its tombstone. It returns nil if the orphan has neither.
func recordOf(o *recovery.Orphan) *record.Record {
	t := o.Tombstone
	if t == nil {
		return o.Record
	}
	r := &record.Record{Stack: t.Stack, ID: t.ID, Type: t.Type, Gen: t.Gen, Physical: o.Physical, Params: t.Params}
	r.Inherit(t)
	return r
}

// whyUsed names what still uses an orphan, or returns nil. dependentsInOwnStack finds the orphan's dependents.
func (rp *Repair) whyUsed(ctx context.Context, o *recovery.Orphan, search *useSearch) (_ words.Messages, err error) {
	r := recordOf(o)
	if r == nil {
		return nil, nil
	}
	if !search.covers(o) {
		search, err = rp.searchUses(ctx, o)
	}
	isOfOtherObject := func(u state.Use) bool { return u.Ending != nil && u.Ending.Record.Physical != r.Physical }
	uses := slices.DeleteFunc(slices.Clone(search.uses), isOfOtherObject)
	use, isUsed := uses.Keep([]*record.Record{r})[r.Ref()]
	if o.Tombstone != nil {
		use, isUsed = uses.OfTombstone(r)
	}
	if !isUsed {
		return nil, err
	}
	return use.WhyKept(), err
}
