package store

import (
	"context"
	"fmt"
	"slices"

	"reclaim/engine/record"
)

var leftOut = []string{
	"hash.key: without it, sensitive values count as changed",
	"plans: they name the store that made them; plan again",
	"event files, emergency files and backups",
}

// Export returns a consistent copy of everything except plans. bad counts the unreadable records, which LeftOut names.
func (s *Store) Export(ctx context.Context) (e record.Export, bad int, err error) {
	e = record.Export{Format: record.ExportFormat, Store: s.id, LeftOut: slices.Clone(leftOut), Stacks: []record.StackExport{}}
	keys, _ := s.keyFile() // an export must work without them
	err = s.readCopy(ctx, func(v *view) error {
		e.Ancestors = emptyNotNil(v.Ancestors())
		for bucket, into := range map[string]*uint64{bucketJournal: &e.JournalSeq, bucketEvidence: &e.EvidenceSeq} {
			b, err := v.bucket(bucket)
			if err != nil {
				return err
			}
			*into = b.Sequence()
		}
		stacks, err := v.exported()
		if err != nil {
			return err
		}
		for _, id := range stacks {
			one, unusable, err := v.exportStack(id)
			if err != nil {
				return fmt.Errorf("stack %s: %w", id, err)
			}
			for _, u := range unusable {
				e.LeftOut = append(e.LeftOut, fmt.Sprintf("record %q, which cannot be used: %s", u.Key, u.Reason))
			}
			if len(keys) > 0 && one.KeyID == keyID(keys[0]) {
				one.KeyID = ""
			}
			bad += len(unusable)
			e.Stacks = append(e.Stacks, one)
		}
		return nil
	})
	if err != nil {
		return e, bad, fmt.Errorf("export store: %w", err)
	}
	return e, bad, nil
}

// exported returns the stacks that have more than plans. An epoch alone counts, because it must never be reused.
func (v *view) exported() ([]record.StackID, error) {
	var out []record.StackID
	for _, bucket := range []string{bucketRecords, bucketHolds, bucketExecutions, bucketTombstones, bucketEvidence, bucketJournal,
		bucketDecisions, bucketEpochs} {
		some, err := v.stacksIn(bucket)
		if err != nil {
			return nil, err
		}
		out = append(out, some...)
	}
	slices.SortFunc(out, byStackKey)
	return slices.Compact(out), nil
}

// exportStack returns one stack and its unreadable records.
func (v *view) exportStack(id record.StackID) (out record.StackExport, bad []record.BadRecord, err error) {
	out.Stack = id
	if _, err = v.read(bucketEpochs, stackKey(id), &out.Epoch); err != nil {
		return out, nil, err
	}
	if out.KeyID, err = v.keyOf(id); err != nil {
		return out, nil, err
	}
	hold, held, err := v.Hold(id)
	if err != nil {
		return out, nil, err
	}
	if held {
		out.Hold = &hold
	}
	records, bad, err := v.Records(id)
	if err != nil {
		return out, bad, err
	}
	out.Records = emptyNotNil(records)
	if out.Tombstones, err = listed(v.Tombstones(id)); err != nil {
		return out, bad, err
	}
	if out.Journal, err = listed(v.Steps(id, 0, 0)); err != nil {
		return out, bad, err
	}
	if out.Executions, err = listed(v.Executions(id)); err != nil {
		return out, bad, err
	}
	if out.Decisions, err = listed(v.Decisions(id)); err != nil {
		return out, bad, err
	}
	out.Evidence, err = listed(v.Evidence(id))
	return out, bad, err
}

func listed[T any](list []T, err error) ([]T, error) { return emptyNotNil(list), err }

// emptyNotNil makes JSON show [] instead of null.
func emptyNotNil[T any](list []T) []T {
	if list == nil {
		return []T{}
	}
	return list
}
