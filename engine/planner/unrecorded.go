package planner

import (
	"context"
	"slices"
	"strings"

	"reclaim/engine/decide"
	"reclaim/engine/model/action"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/verdict"
	"reclaim/engine/plan"
	"reclaim/engine/words"
)

// decide is Decide, after a search for what an unknown run created under another generated name (S5).
func (m *maker) decide(ctx context.Context, s *decide.Subject) (plan.Item, error) {
	s.TakeFoundName()
	it := decide.Decide(s)
	schema := s.Provider.Schema()
	creates := it.Action == action.Create || it.Action == action.Replace || it.Action == action.Wait
	searchable := m.inventory != nil && schema.HasTags()
	if !creates || !s.Generated || !searchable {
		return it, nil
	}
	found, err := m.findUnrecorded(ctx, s)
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
			s.Look.Ours = nil // The deploy will see it at its name, and must find the same facts.
		}
		s.TakeFoundName()
		it = decide.Decide(s)
	}
	return it, nil
}

// findUnrecorded reads the listed names. Ours of the result has this resource's objects that no record or tombstone explains.
func (m *maker) findUnrecorded(ctx context.Context, s *decide.Subject) (found decide.Look, err error) {
	generated, guessed := m.listedNames(s)
	for i, name := range slices.Concat(generated, guessed) {
		at, err := decide.Observe(ctx, s.AsNamed(s.Provider.Schema().Name.Param, name))
		if err != nil || (at.Look.Err != nil && i < len(generated)) {
			return at.Look, err
		}
		if !resource.Is(at.Look.Err, resource.Rejected) { // A wrong guess may be no valid name.
			m.noteUnsearched(at.Look.Err)
		}
		obs := at.Look.Object()
		if obs == nil {
			continue
		}
		anyOwner := s.Record == nil && !m.ownStoreOnly // The other store may be lost, and this one its successor.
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

// listedNames are the other names in the inventory that s may have: those that Reclaim generates, and those that an import kept.
func (m *maker) listedNames(s *decide.Subject) (generated, guessed []string) {
	schema := s.Provider.Schema()
	listed, err := m.inventory(schema.Type)
	m.noteUnsearched(err)
	head, end := decide.NameParts(s.Stack.Name, s.ID, schema.Name.For(s.Desired))
	for _, l := range listed {
		if l.Resource != "" && l.Resource != s.ID {
			continue
		}
		for part := range strings.FieldsFuncSeq(l.ARN, func(r rune) bool { return r == ':' || r == '/' }) {
			fitsPattern := len(part) == len(head)+decide.NameDigits+len(end) && strings.HasPrefix(part, head) && strings.HasSuffix(part, end)
			if fitsPattern && part != s.Name {
				generated = append(generated, part)
			}
		}
	}
	if len(generated) == 0 && s.Record == nil && !m.ownStoreOnly { // A survey has made these guesses already.
		guessed = namesIn(s, listed, namedByCloudFormation)
	}
	slices.Sort(generated)
	return slices.Compact(generated), guessed
}

// noteUnsearched turns a failed search into a note.
func (m *maker) noteUnsearched(err error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	if err != nil {
		m.unsearched[err.Error()] = true
	}
}
