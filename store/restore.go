package store

import (
	"context"
	"errors"
	"fmt"
	"os"
	"time"

	"reclaim/engine/model/record"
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
	if x.origin, err = past.manifest(ctx); err != nil {
		return record.Transfer{}, err
	}
	if x.keys, err = past.keys(ctx); err != nil {
		return record.Transfer{}, err
	}
	if err := to.prepare(ctx, log); err != nil {
		return record.Transfer{}, err
	}
	return x.copy(ctx, newManifest())
}

// openAt fills a new copy with the entries up to a time, and counts them. Of later entries it keeps only notes.
func (t *team) openAt(ctx context.Context, until time.Time, log Logf) (entries uint64, err error) {
	if err := t.openCopy(); err != nil {
		return 0, err
	}
	stacks, err := t.log.Stacks(ctx)
	for _, id := range stacks {
		at, err := t.replayUntil(ctx, id, until)
		if err == nil {
			err = t.noteLater(ctx, id, at, log)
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
