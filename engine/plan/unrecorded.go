package plan

import (
	"cmp"
	"context"
	"slices"
	"strings"

	"reclaim/engine/model/action"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/verdict"
	"reclaim/engine/words"
)

// decide is Decide, after a search for what an unknown run created under another generated name (S5).
func (m *maker) decide(ctx context.Context, s *Subject) (Item, error) {
	s.takeFoundName()
	it := Decide(*s)
	schema := s.Provider.Schema()
	creates := it.Action == action.Create || it.Action == action.Replace || it.Action == action.Wait
	if !creates || !s.Generated || m.inventory == nil || !schema.HasTags() {
		return it, nil
	}
	found, err := m.findUnrecorded(ctx, s)
	switch {
	case err != nil:
		return it, err
	case found.Err != nil:
		s.Look.Err = found.Err
		s.blockUnread(&it)
	case len(found.Ours) == 0:
	case s.Record != nil:
		it.block(verdict.Foreign, words.NewerTagged.With(physicals(schema, found.Ours), s.Record.Physical, s.forgetCommand()))
	default:
		if s.Look = found; len(found.Ours) == 1 && found.Obs != nil {
			s.Look.Ours = nil // as the deploy will see it, at its name
		}
		s.takeFoundName()
		it = Decide(*s)
	}
	return it, nil
}

// findUnrecorded reads the listed names. Ours of the result has this resource's objects that no record or tombstone explains.
func (m *maker) findUnrecorded(ctx context.Context, s *Subject) (found Look, err error) {
	generated, guessed := m.listedNames(s)
	for i, name := range slices.Concat(generated, guessed) {
		at := *s
		at.Record, at.Adopt, at.Preflight = nil, nil, true
		at.rename(name)
		if err := Observe(ctx, m.env, &at); err != nil || at.Look.Err != nil && i < len(generated) {
			return at.Look, err
		}
		if !resource.Is(at.Look.Err, resource.Rejected) { // a wrong guess may be no valid name
			m.noteUnsearched(at.Look.Err)
		}
		obs := at.Look.Object()
		anyOwner := s.Record == nil && !m.ownStoreOnly // the other store may be lost, and this one its successor
		if obs == nil || !s.ownTags(obs.Owner) && !(anyOwner && s.taggedByAStore(obs.Owner)) {
			continue
		}
		known, err := s.Explained(ctx, m.env, obs)
		if err != nil {
			return found, err
		}
		if !known && !slices.ContainsFunc(keysOf(found.Ours), obs.Key.Equal) {
			at.Look.Ours = append(found.Ours, resource.Candidate{Observation: *obs, ByTags: true})
			found = at.Look
		}
	}
	return found, nil
}

// listedNames are the other names in the inventory that s may have: those that Reclaim generates, and those that an import kept.
func (m *maker) listedNames(s *Subject) (generated, guessed []string) {
	schema := s.Provider.Schema()
	listed, err := m.inventory(schema.Type)
	m.noteUnsearched(err)
	head, end := nameParts(s.Stack.Name, s.ID, schema.Name.For(s.Desired))
	for _, l := range listed {
		if l.Resource != "" && l.Resource != s.ID {
			continue
		}
		for part := range strings.FieldsFuncSeq(l.ARN, func(r rune) bool { return r == ':' || r == '/' }) {
			if len(part) == len(head)+nameDigits+len(end) && strings.HasPrefix(part, head) && strings.HasSuffix(part, end) && part != s.Name {
				generated = append(generated, part)
			}
		}
	}
	if len(generated) == 0 && s.Record == nil && !m.ownStoreOnly { // a survey has made these guesses already
		guessed = s.namesIn(listed, s.namedByCloudFormation)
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

// takeFoundName gives s the name of the object that was found for it. A new name would call for a replacement.
func (s *Subject) takeFoundName() {
	if obs := s.Look.Object(); obs != nil && s.Generated && s.Record == nil {
		param := s.Provider.Schema().Name.Param
		s.rename(cmp.Or(obs.Key[param], obs.Params.Text(param), s.Name))
	}
}
