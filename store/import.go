package store

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"time"

	"reclaim/engine/model/record"
)

// Import fills an empty store from an export in one transaction. keyFile is the export's hash.key, or nil.
// It must be empty, because two journals cannot be joined without renumbering history.
// The store gets a new ID, so that no two stores share one; the earlier IDs become ancestors (S4).
// Even an epoch makes a store non-empty, so no old lock can become valid again (S33). Nothing else may use s meanwhile.
func (s *Store) Import(ctx context.Context, e *record.Export, keyFile []byte) error {
	if s.team != nil {
		return errors.New("this needs a local store; reclaim store move can then merge that into the team store")
	}
	keys, err := s.keysAfter(keyFile)
	if err != nil {
		return err
	}
	next := randomID()
	err = s.commits.do(&job{ctx: ctx, f: func(t *tx) error {
		if err := t.checkEmpty(); err != nil {
			return err
		}
		if err := t.importMeta(e, next, s.created); err != nil {
			return err
		}
		for i := range e.Stacks {
			if err := t.importStack(&e.Stacks[i], keys); err != nil {
				return fmt.Errorf("stack %s: %w", e.Stacks[i].Stack, err)
			}
		}
		if err := s.importUnknownRuns(e.UnknownRuns); err != nil || keyFile == nil {
			return err
		}
		return s.writeKeyFile(keys) // the store is empty, so this does no harm if the commit fails
	}})
	if err != nil {
		return fmt.Errorf("import into store %s: %w; nothing was imported", s.path, err)
	}
	s.id = next
	s.created = false
	return nil
}

// keysAfter returns the keys that the store has after an import. The export's come first, so that its hashes stay comparable.
func (s *Store) keysAfter(keyFile []byte) (keyring, error) {
	own, err := s.keyFile()
	if err != nil || keyFile == nil {
		return own, err
	}
	keys, err := parseKeyring(keyFile)
	if err != nil {
		return nil, fmt.Errorf("read the export's key file: %w", err)
	}
	if s.created {
		return keys, nil
	}
	return union(keys, own), nil
}

// ErrNotEmpty refuses an import into a store that has stacks.
var ErrNotEmpty = errors.New("it already has stacks")

func (v *view) checkEmpty() error {
	stacks, err := v.stacksIn(usedBuckets...)
	if err != nil || len(stacks) == 0 {
		return err
	}
	var names []string
	for _, id := range stacks {
		names = append(names, id.String())
	}
	return fmt.Errorf("%w (%s), whose records could claim the same resources", ErrNotEmpty, strings.Join(names, ", "))
}

// importMeta sets the ID, ancestors and counters. A fresh store's own ID is on no resource, so it is not an ancestor.
func (t *tx) importMeta(e *record.Export, id string, fresh bool) error {
	own, err := t.storeID()
	if err != nil {
		return err
	}
	ancestors := append([]string{e.Store}, e.Ancestors...)
	if !fresh && own != e.Store {
		ancestors = append(append(ancestors, own), t.Ancestors()...)
	}
	for bucket, n := range map[string]uint64{bucketJournal: e.JournalSeq, bucketEvidence: e.EvidenceSeq} {
		if err := t.raiseSequence(bucket, n); err != nil {
			return err
		}
	}
	return errors.Join(t.put(bucketMeta, metaID, id), t.put(bucketMeta, metaAncestors, ancestors),
		t.put(bucketMeta, metaCreated, time.Now().UTC()))
}

// importStack writes one stack and rebuilds its claims. It refuses two records with the same claim.
func (t *tx) importStack(e *record.StackExport, keys keyring) error {
	if _, found := keys.find(e.KeyID); found && e.KeyID != "" {
		if err := t.put(bucketMeta, stackKey(e.Stack)+metaKeyID, e.KeyID); err != nil {
			return err
		}
	}
	if e.Epoch > 0 {
		if err := t.put(bucketEpochs, stackKey(e.Stack), e.Epoch); err != nil {
			return err
		}
	}
	if e.Lock != nil {
		if err := t.put(bucketLocks, stackKey(e.Stack), e.Lock); err != nil {
			return err
		}
	}
	for i := range e.Records {
		r := &e.Records[i]
		key := recordKey(r.Stack, r.ID, r.Gen)
		if err := t.claim(r, key, ""); err != nil {
			return fmt.Errorf("record %s generation %d: %w", r.ID, r.Gen, err)
		}
		if err := t.put(bucketRecords, key, r); err != nil {
			return err
		}
	}
	for _, source := range e.Sources {
		if err := t.putRaw(bucketSources, sourceKey(e.Stack, source.Digest), source.Packed); err != nil {
			return err
		}
	}
	return errors.Join(
		putAll(t, bucketTombstones, e.Tombstones, tombstoneKey),
		putAll(t, bucketJournal, e.Journal, func(s record.Step) string { return numberedKey(s.Stack, s.Seq) }),
		putAll(t, bucketRuns, e.Runs, func(x record.Run) string { return runKey(x.Stack, x.ID) }),
		putAll(t, bucketDecisions, e.Decisions, decisionKey),
		putAll(t, bucketEvidence, e.Evidence, func(x record.Evidence) string { return numberedKey(x.Stack, x.Seq) }))
}

// putAll writes a list and refuses duplicate keys.
func putAll[T any](t *tx, bucket string, list []T, key func(T) string) error {
	for _, one := range list {
		at := key(one)
		if was, err := t.get(bucket, at); err != nil {
			return err
		} else if was != nil {
			return fmt.Errorf("%q in bucket %q appears twice", at, bucket)
		}
		if err := t.put(bucket, at, one); err != nil {
			return err
		}
	}
	return nil
}
