package store

import (
	"context"
	"errors"
	"maps"
	"slices"

	"reclaim/engine/model/record"
)

// AddEvidence appends evidence. It is numbered separately from the journal.
func (s *Store) AddEvidence(ctx context.Context, e record.Evidence) error {
	if e.Stack.IsZero() {
		return errors.New("add evidence: it needs a stack")
	}
	err := s.writeUnlocked(&job{ctx: ctx, stack: e.Stack, f: func(t *tx) error { return t.addEvidence(e) }})
	if err == nil && s.team != nil {
		return s.team.checkManifest(ctx) // evidence that arrives after a move would be lost
	}
	return err
}

func (t *tx) addEvidence(e record.Evidence) (err error) {
	if e.Seq, err = t.next(bucketEvidence); err != nil {
		return err
	}
	key := numberedKey(e.Stack, e.Seq)
	if err := t.checkUnused(bucketEvidence, key); err != nil {
		return err
	}
	return t.put(bucketEvidence, key, e)
}

// importEvidence adds the evidence that the store lacks, so an import can be repeated after a crash or from another source.
func (s *Store) importEvidence(ctx context.Context, list []record.Evidence, source string) error {
	byStack := map[record.StackID][]record.Evidence{}
	for _, e := range list {
		if e.Stack.IsZero() {
			return errors.New("the evidence names no stack")
		}
		e.Source = source
		byStack[e.Stack] = append(byStack[e.Stack], e)
	}
	for id, list := range byStack {
		if err := s.commits.do(&job{ctx: ctx, stack: id, f: func(t *tx) error { return t.addNewEvidence(id, list) }}); err != nil {
			return err
		}
	}
	return nil
}

func (t *tx) addNewEvidence(id record.StackID, list []record.Evidence) error {
	known, err := t.Evidence(id)
	for _, e := range list {
		same := func(k record.Evidence) bool {
			return k.ID == e.ID && k.Gen == e.Gen && k.Nonce == e.Nonce && k.Execution == e.Execution &&
				k.At.Equal(e.At) && maps.Equal(k.Key, e.Key)
		}
		if err == nil && !slices.ContainsFunc(known, same) {
			known, err = append(known, e), t.addEvidence(e)
		}
	}
	return err
}

// Evidence returns the stack's evidence, in the order it arrived.
func (v *view) Evidence(s record.StackID) ([]record.Evidence, error) {
	return list(v, bucketEvidence, s, "", 0, func(e *record.Evidence) record.StackID { return e.Stack })
}
