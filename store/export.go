package store

import (
	"cmp"
	"context"
	"fmt"
	"slices"

	"reclaim/engine/model/record"
)

// leftOut tells the reader of an export what it lacks.
var leftOut = []string{
	"hash.key: without it, sensitive values are treated as changed, and no rollback can read the sources",
	"plans: they name the store that made them; plan again",
	"event files, emergency files and backups",
}

// Export returns a consistent copy of everything except plans. bad counts the unreadable records, which LeftOut names.
func (s *Store) Export(ctx context.Context) (e record.Export, bad int, err error) {
	e = record.Export{Format: record.ExportFormat, Store: s.id, LeftOut: slices.Clone(leftOut), Stacks: []record.StackExport{}}
	keys, _ := s.keyFile() // an export must work without them
	err = s.readSnapshot(ctx, func(v *view) error {
		e.Ancestors = emptyNotNil(v.Ancestors())
		for bucket, into := range map[string]*uint64{bucketJournal: &e.JournalSeq, bucketEvidence: &e.EvidenceSeq} {
			b, err := v.bucket(bucket)
			if err != nil {
				return err
			}
			*into = b.Sequence()
		}
		stacks, err := v.stacksIn(usedBuckets...)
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
			// The first key is the default, so an export need not name it.
			if len(keys) > 0 && one.KeyID == keyID(keys[0]) {
				one.KeyID = ""
			}
			bad += len(unusable)
			e.Stacks = append(e.Stacks, one)
		}
		return nil
	})
	if err == nil {
		e.UnknownRuns, err = s.exportUnknownRuns(ctx)
	}
	if err != nil {
		return e, bad, fmt.Errorf("export store: %w", err)
	}
	return e, bad, nil
}

// exportStack returns one stack and its unreadable records.
func (v *view) exportStack(id record.StackID) (record.StackExport, []record.BadRecord, error) {
	var epoch uint64
	_, epochErr := v.read(bucketEpochs, stackKey(id), &epoch)
	key, keyErr := v.keyOf(id)
	lock, locked, lockErr := v.Lock(id)
	records, bad, recordErr := v.Records(id)
	tombstones, tombstoneErr := v.Tombstones(id)
	steps, stepErr := v.Steps(id, 0, 0)
	runs, runErr := v.Runs(id)
	decisions, decisionErr := v.Decisions(id)
	evidence, evidenceErr := v.Evidence(id)
	sources, sourceErr := v.readableSources(id)
	out := record.StackExport{Stack: id, Epoch: epoch, KeyID: key, Records: emptyNotNil(records), Tombstones: emptyNotNil(tombstones),
		Journal: emptyNotNil(steps), Runs: emptyNotNil(runs), Decisions: emptyNotNil(decisions), Evidence: emptyNotNil(evidence),
		Sources: sources}
	if locked {
		out.Lock = &lock
	}
	return out, bad, cmp.Or(epochErr, keyErr, lockErr, recordErr, tombstoneErr, stepErr, runErr, decisionErr, evidenceErr, sourceErr)
}

// emptyNotNil makes JSON show [] instead of null.
func emptyNotNil[T any](list []T) []T {
	if list == nil {
		return []T{}
	}
	return list
}
