package store

import (
	"context"
	"errors"
	"maps"
	"slices"

	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/store/teamlog"
)

// noteLater leaves a note of each resource that the log records after a position, so that no plan creates it again unasked (S59).
func (t *team) noteLater(ctx context.Context, id record.StackID, at teamlog.Position, log Logf) error {
	later, err := t.recordsAfter(ctx, id, at)
	if errors.Is(err, teamlog.ErrCorrupt) || errors.Is(err, teamlog.ErrDiverged) { // damage may be the reason for the restore
		log("warning: cannot read all later runs of %s, so check its plans for resources that already exist: %v", id, err)
	} else if err != nil {
		return err
	}
	return t.store.live.update(func(tx *tx) error { return tx.noteUnknown(id, later) })
}

// recordsAfter returns the last state of each record that was written after a position, unless a delete ended it.
func (t *team) recordsAfter(ctx context.Context, id record.StackID, at teamlog.Position) (map[string]record.Record, error) {
	later := map[string]record.Record{}
	for {
		entries, err := t.log.Read(ctx, id, at, largeBatch)
		for _, e := range entries {
			for _, c := range e.Changes {
				switch was := later[c.Key]; {
				case c.Table != bucketRecords:
				case !c.Delete:
					r, err := decodeRecord(stackKey(id)+c.Key, string(c.Value))
					if err != nil {
						return later, errors.Join(teamlog.ErrCorrupt, err)
					}
					later[c.Key] = r
				case was.Status == record.Deleting && !was.DeleteRefused: // what was retained or forgotten still exists
					delete(later, c.Key)
				}
			}
			at = e.At
		}
		if err != nil || len(entries) == 0 {
			return later, err
		}
	}
}

// noteUnknown writes a note for each record whose object the stack does not know.
func (t *tx) noteUnknown(id record.StackID, later map[string]record.Record) error {
	records, _, recordErr := t.Records(id)
	notes, noteErr := t.Tombstones(id)
	if err := errors.Join(recordErr, noteErr); err != nil {
		return err
	}
	last, versions := map[string]int{}, map[string][]record.Record{}
	for _, r := range records {
		last[r.ID], versions[r.ID] = max(last[r.ID], r.Gen), append(versions[r.ID], r)
	}
	for _, n := range notes {
		last[n.ID] = max(last[n.ID], n.Gen)
	}
	for _, key := range slices.Sorted(maps.Keys(later)) {
		r := later[key]
		if len(r.Key) == 0 && r.Intent != nil {
			r.Key = r.Intent.Key
		}
		known := slices.ContainsFunc(versions[r.ID], func(old record.Record) bool {
			return len(r.Key) > 0 && old.Key.Equal(r.Key) || old.Gen == r.Gen && old.Uncertain() && len(old.Key) == 0 // a recovery judges that one
		})
		if known || r.Refused() || r.Custom != nil && resource.Native(r.Params) {
			continue
		}
		last[r.ID]++
		// It gets no proof of ownership. The source may still manage the object, so only a take-over may touch it.
		note := record.Tombstone{Stack: id, ID: r.ID, Type: r.Type, Gen: last[r.ID], Key: r.Key, Why: record.WhyAfterRestore, At: r.UpdatedAt}
		if err := t.put(bucketTombstones, tombstoneKey(note), note); err != nil {
			return err
		}
	}
	return nil
}
