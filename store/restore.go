package store

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"os"
	"slices"
	"time"

	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/store/teamlog"
)

// Restore creates a new store with what a team store had at a time, by the bucket's clock. The source stays as it is.
// The new store has its own ID, with the source's as an ancestor (S4).
func Restore(ctx context.Context, from, to Place, until time.Time, log Logf) (record.Transfer, error) {
	if from.Team == nil {
		return record.Transfer{}, errors.New("only a team store keeps its history. To restore a local store, replace its store.db with a backup")
	}
	dir, err := os.MkdirTemp("", "reclaim-restore-")
	if err != nil {
		return record.Transfer{}, err
	}
	defer os.RemoveAll(dir)
	past := newStore(dir, Options{Team: from.Team, Log: log, transfer: true})
	defer past.Close()
	entries, err := past.team.openAt(ctx, until, log)
	if err != nil {
		return record.Transfer{}, err
	}
	x := transfer{id: hashID("restore", fmt.Sprint(past.id, entries)), source: past, to: to, onlyNew: true, log: log}
	x.origin, err = past.manifest(ctx)
	if err != nil {
		return record.Transfer{}, err
	}
	x.keys, err = past.keys(ctx)
	if err != nil {
		return record.Transfer{}, err
	}
	if err := to.prepare(ctx, log); err != nil {
		return record.Transfer{}, err
	}
	return x.copy(ctx, newManifest())
}

// openAt fills a new copy of the store with the log entries up to a time, and counts them. Resources that only later
// entries record get tombstones.
func (t *team) openAt(ctx context.Context, until time.Time, log Logf) (entries uint64, err error) {
	if err := t.openCopy(); err != nil {
		return 0, err
	}
	stacks, err := t.log.Stacks(ctx)
	for _, id := range stacks {
		at, err := t.replayUntil(ctx, id, until)
		if err == nil {
			err = t.addTombstonesAfter(ctx, id, at, log)
		}
		if err != nil {
			return 0, err
		}
		entries += at.Number
	}
	if err == nil && entries == 0 {
		err = fmt.Errorf("%s was still empty at %s. Choose a later time", t.URL, until.Format(time.RFC3339))
	}
	return entries, err
}

// replayUntil applies a log up to its last entry from before a time. An earlier one that was put back from a backup looks newer.
func (t *team) replayUntil(ctx context.Context, id record.StackID, until time.Time) (at teamlog.Position, err error) {
	for {
		entries, err := t.log.Read(ctx, id, at, largeBatch)
		n := len(entries)
		for n > 0 && entries[n-1].Modified.After(until) {
			n--
		}
		if n == 0 {
			if len(entries) > 0 && (errors.Is(err, teamlog.ErrCorrupt) || errors.Is(err, teamlog.ErrDiverged)) {
				return at, nil // later damage does not matter
			}
			return at, err
		}
		if err := t.apply(id, entries[:n]...); err != nil {
			return at, err
		}
		at = entries[n-1].At
	}
}

// addTombstonesAfter writes a tombstone for each new resource that the log records after a position, so that no plan
// silently creates the resource again (S59).
func (t *team) addTombstonesAfter(ctx context.Context, id record.StackID, at teamlog.Position, log Logf) error {
	later, err := t.recordsAfter(ctx, id, at)
	if errors.Is(err, teamlog.ErrCorrupt) || errors.Is(err, teamlog.ErrDiverged) { // damage may be the reason for the restore
		log("warning: cannot read all later runs of %s, so check its plans for resources that already exist: %v", id, err)
	} else if err != nil {
		return err
	}
	return t.store.live.update(func(tx *tx) error { return tx.addTombstonesOfUnknown(id, later) })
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
					r, err := decodeRecord(stackKey(id)+c.Key, c.Value)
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

// addTombstonesOfUnknown writes a tombstone for each record whose object the stack does not know.
func (t *tx) addTombstonesOfUnknown(id record.StackID, later map[string]record.Record) error {
	records, _, recordErr := t.Records(id)
	tombstones, noteErr := t.Tombstones(id)
	if err := errors.Join(recordErr, noteErr); err != nil {
		return err
	}
	last := map[string]int{}
	versions := map[string][]record.Record{}
	for _, r := range records {
		last[r.ID] = max(last[r.ID], r.Gen)
		versions[r.ID] = append(versions[r.ID], r)
	}
	for _, n := range tombstones {
		last[n.ID] = max(last[n.ID], n.Gen)
	}
	for _, key := range slices.Sorted(maps.Keys(later)) {
		r := later[key]
		if len(r.Key) == 0 && r.Intent != nil {
			r.Key = r.Intent.Key
		}
		known := slices.ContainsFunc(versions[r.ID], func(old record.Record) bool {
			sameObject := len(r.Key) > 0 && old.Key.Equal(r.Key)
			// The restored store has the unfinished create itself, so a recovery will look for its object.
			leftToRecovery := old.Gen == r.Gen && old.Uncertain() && len(old.Key) == 0
			return sameObject || leftToRecovery
		})
		hasNoObject := r.Refused() || (r.Custom != nil && resource.HandledByReclaim(r.Params))
		if known || hasNoObject {
			continue
		}
		last[r.ID]++
		// It gets no proof of ownership. The source may still manage the object, so only a take-over may touch it.
		tombstone := record.Tombstone{Stack: id, ID: r.ID, Type: r.Type, Gen: last[r.ID], Key: r.Key, Why: record.WhyAfterRestore, At: r.UpdatedAt}
		if err := t.put(bucketTombstones, tombstoneKey(tombstone), tombstone); err != nil {
			return err
		}
	}
	return nil
}
