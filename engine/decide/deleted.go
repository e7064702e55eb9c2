package decide

import (
	"slices"

	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/support/crash"
)

// hideDeleted removes from a read what this stack has just deleted, because reads lag. It sets DeleteLags if it does (S44).
func (s *Subject) hideDeleted(l *Look) {
	//seed:hide-deleted
	if s.adopt != nil {
		return
	}
	schema := s.Provider.Schema()
	lags := func(obs *resource.Observation) bool {
		deleted := slices.ContainsFunc(s.shared.atStart.Unconfirmed, func(t record.Tombstone) bool {
			return t.Type == schema.Type && s.Now.Before(t.At.Add(crash.Scale(schema.Window))) && MayBeDeleted(&t, obs)
		})
		s.DeleteLags = s.DeleteLags || deleted
		return deleted
	}
	if l.Obs != nil && lags(l.Obs) {
		l.Obs = nil
	}
	l.Ours = slices.DeleteFunc(l.Ours, func(c resource.Candidate) bool { return lags(&c.Observation) })
}

// MayBeDeleted reports whether nothing tells an object from the one that the tombstone stands for.
func MayBeDeleted(t *record.Tombstone, obs *resource.Observation) bool {
	if same, known := t.Identity.Same(obs.Identity); known {
		return same && t.Key.Equal(obs.Key)
	}
	nonce := obs.Owner[resource.TagNonce]
	return t.Key.Equal(obs.Key) && (nonce == "" || nonce == t.Nonce)
}
