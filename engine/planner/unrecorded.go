package planner

import (
	"context"
	"maps"
	"slices"
	"strings"
	"sync"

	"reclaim/engine/decide"
	"reclaim/engine/model/action"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/verdict"
	"reclaim/engine/plan"
	"reclaim/engine/state"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// This file prevents a duplicate of a resource with a generated name (S5). For example, a deploy created the queue Jobs
// with a random suffix, and the store was then restored from an older backup. The next plan has no record, and picks a
// new name, at which a read finds nothing. So search.decide also looks in the inventory, AWS's listing of the account's
// resources, for an object with this resource's ownership tags.

// search looks for unrecorded objects in the cloud's inventory, and collects warnings for the plan.
type search struct {
	inventory    resource.Inventory // nil if the search is unavailable or skipped
	ownStoreOnly bool               // ignore objects that other stores have tagged

	mu                 sync.Mutex
	failures           map[string]bool // the errors of searches
	possibleDuplicates []string        // IDs whose create may duplicate an existing object
}

func newSearch(ctx context.Context, cloud resource.Cloud, records *state.Stack) *search {
	se := &search{failures: map[string]bool{}}
	// Skip the search if a record is unusable. That record may own what the search finds, and stops a deploy anyway.
	if l, ok := cloud.(resource.Lister); ok && len(records.Bad) == 0 {
		se.inventory = l.Inventory(ctx, records.ID.String())
	}
	return se
}

// decide calls decide.Decide. Before accepting a create with a generated name, it searches for an object that an
// unrecorded run created for the same resource under another name (S5).
func (se *search) decide(ctx context.Context, s *decide.Subject) (plan.Item, error) {
	s.TakeFoundName()
	it := decide.Decide(s)
	schema := s.Provider.Schema()
	creates := it.Action == action.Create || it.Action == action.Replace || it.Action == action.Wait
	switch {
	case !creates || !s.Generated || se.inventory == nil:
		return it, nil
	case !schema.HasTags() && schema.IsJob() && s.Record == nil:
		err := se.findNamesakes(ctx, s)
		return decide.Decide(s), err
	case !schema.HasTags():
		return it, nil
	}
	found, err := se.findUnrecorded(ctx, s)
	switch {
	case err != nil:
		return it, err
	case found.Err != nil:
		s.Look.Err = found.Err
		s.BlockUnread(&it)
	case len(found.Ours) == 0:
		// The decision stands.
	case s.Record != nil:
		it.Block(verdict.Foreign, words.NewerTagged.With(decide.Physicals(schema, found.Ours), s.Record.Physical, s.ForgetCommand()))
	default:
		s.Look = found
		if len(found.Ours) == 1 && found.Obs != nil {
			s.Look.Ours = nil // The deploy will read it by name, and must compute the same input hash.
		}
		s.TakeFoundName()
		it = decide.Decide(s)
	}
	return it, nil
}

// findUnrecorded reads the candidate names from the inventory. found.Ours lists this resource's objects that have
// neither a record nor a tombstone.
func (se *search) findUnrecorded(ctx context.Context, s *decide.Subject) (found decide.Look, err error) {
	generated, guessed := se.listedNames(s)
	for i, name := range slices.Concat(generated, guessed) {
		at, err := decide.Observe(ctx, s.AsNamed(s.Provider.Schema().Name.Param, name))
		if err != nil || (at.Look.Err != nil && i < len(generated)) {
			return at.Look, err
		}
		if !resource.Is(at.Look.Err, resource.Rejected) { // A guessed name may be invalid.
			se.noteFailure(at.Look.Err)
		}
		obs := at.Look.Object()
		if obs == nil {
			continue
		}
		anyOwner := s.Record == nil && !se.ownStoreOnly // This store may have replaced a lost one.
		mayBeOurs := s.OwnTags(obs.Owner) || (anyOwner && s.TaggedByAStore(obs.Owner))
		if !mayBeOurs {
			continue
		}
		known, err := s.Explained(ctx, obs)
		if err != nil {
			return found, err
		}
		if !known && !slices.ContainsFunc(decide.KeysOf(found.Ours), obs.Key.Equal) {
			at.Look.Ours = append(found.Ours, resource.Candidate{Observation: *obs, ByTags: true})
			found = at.Look
		}
	}
	return found, nil
}

// findNamesakes adds to a subject's lookalikes the unrecorded objects with a name that was generated for this resource.
// It is for a job without tags, such as a schedule, which nothing else would find before it runs twice.
func (se *search) findNamesakes(ctx context.Context, s *decide.Subject) error {
	schema := s.Provider.Schema()
	generated, _ := se.listedNames(s)
	for _, name := range generated {
		at, err := decide.Observe(ctx, s.AsNamed(schema.Name.Param, name))
		if err != nil {
			return err
		}
		se.noteFailure(at.Look.Err)
		obs := at.Look.Obs
		if obs == nil {
			continue
		}
		isKnown, err := s.Explained(ctx, obs)
		if err != nil {
			return err
		}
		if !isKnown {
			s.Look.Others = append(s.Look.Others, resource.Candidate{Observation: *obs})
			s.Lookalikes = append(s.Lookalikes, schema.Physical(obs.Key))
		}
	}
	return nil
}

// blockIfUnrecorded blocks the create of a resource whose object a run may have made that the store lacks, as after
// the restore of an old backup. Objects with tags prove that themselves, so this is about those that only resemble the
// resource. The user takes the object over, or asks for a second one with --allow-unguarded.
func (m *maker) blockIfUnrecorded(ctx context.Context, it *plan.Item, s *decide.Subject) error {
	schema := s.Provider.Schema()
	isDeploy := m.restoration == nil && !m.Request.Importing
	mayBeNewStage := m.State.Empty() && !s.Generated // Another stage has equal properties, but other generated names.
	if it.Action != action.Create || !s.MayCreateDuplicate(it) || schema.HasTags() || !isDeploy || mayBeNewStage {
		return nil
	}
	isAccountedFor, err := m.accountsFor(ctx, s)
	if isAccountedFor || err != nil {
		return err
	}
	table := plan.TemplateNames(m.Graph)
	if slices.Contains(slices.Concat(lists.Map(m.Env.Unguarded, table.Lookup)...), it.ID) {
		it.Marks.AllowsDuplicate = true
		return nil
	}
	s.BlockAsUnrecorded(it, table.Typed(it.ID))
	return nil
}

// accountsFor reports whether the store has the history of a resource, or a tombstone for one of its lookalikes.
func (m *maker) accountsFor(ctx context.Context, s *decide.Subject) (isKnown bool, _ error) {
	schema := s.Provider.Schema()
	isOfLookalike := func(t record.Tombstone) bool {
		return t.Type == schema.Type && slices.Contains(s.Lookalikes, schema.Physical(t.Key))
	}
	if slices.ContainsFunc(slices.Concat(m.State.Tombstones(), m.State.Unconfirmed, m.State.OthersRetained), isOfLookalike) {
		return true, nil
	}
	err := m.Env.Store.Read(ctx, func(v record.View) error {
		steps, err := v.Steps(m.Stack, 0, 0)
		isKnown = slices.ContainsFunc(steps, func(step record.Step) bool { return step.ID == s.ID })
		return record.SkipDamaged(err)
	})
	return isKnown, err
}

// listedNames returns the other names in the inventory that the subject's object may have: names that Reclaim
// generated, and guesses at a name from before an import.
func (se *search) listedNames(s *decide.Subject) (generated, guessed []string) {
	schema := s.Provider.Schema()
	listed, err := se.inventory(schema.Type)
	se.noteFailure(err)
	head, end := decide.NameParts(s.Stack.Name, s.ID, schema.Name.For(s.Desired))
	for _, l := range listed {
		if l.Resource != "" && l.Resource != resource.TagValueOf(s.ID) {
			continue
		}
		for part := range strings.FieldsFuncSeq(l.ARN, func(r rune) bool { return r == ':' || r == '/' }) {
			fitsPattern := len(part) == len(head)+decide.NameDigits+len(end) && strings.HasPrefix(part, head) && strings.HasSuffix(part, end)
			if fitsPattern && part != s.Name {
				generated = append(generated, part)
			}
		}
	}
	if len(generated) == 0 && s.Record == nil && !se.ownStoreOnly { // A survey has made these guesses already.
		guessed = namesIn(s, listed, namedByCloudFormation)
	}
	slices.Sort(generated)
	return slices.Compact(generated), guessed
}

// noteFailure saves a search error, which the plan later reports.
func (se *search) noteFailure(err error) {
	se.mu.Lock()
	defer se.mu.Unlock()
	if err != nil {
		se.failures[err.Error()] = true
	}
}

func (se *search) notePossibleDuplicate(id string) {
	se.mu.Lock()
	defer se.mu.Unlock()
	se.possibleDuplicates = append(se.possibleDuplicates, id)
}

// notes warns of creates that may duplicate an existing object.
func (se *search) notes() (notes words.Messages) {
	if len(se.possibleDuplicates) > 0 {
		slices.Sort(se.possibleDuplicates)
		notes = append(notes, words.SecondOne.With(strings.Join(se.possibleDuplicates, ", ")))
	}
	if len(se.failures) > 0 {
		notes = append(notes, words.SearchFailed.With(strings.Join(slices.Sorted(maps.Keys(se.failures)), "; ")))
	}
	return notes
}
