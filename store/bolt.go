package store

import (
	"errors"
	"fmt"
	"runtime/debug"

	bolt "go.etcd.io/bbolt"

	"reclaim/engine/model/record"
)

// panicOnFault turns memory faults from a truncated file into panics for guard, until the returned function is called.
func panicOnFault() func() {
	before := debug.SetPanicOnFault(true)
	return func() { debug.SetPanicOnFault(before) }
}

// guard turns a panic of bbolt into an error.
func guard(path string, err *error) {
	if p := recover(); p != nil {
		*err = damaged(path, fmt.Errorf("%v", p))
	}
}

// damaged wraps record.ErrDamaged and adds the next step.
func damaged(path string, why error) error {
	if errors.Is(why, record.ErrDamaged) {
		return why
	}
	return fmt.Errorf("%w: %s: %w. Nothing was changed. Keep a copy of the file and restore a backup%s",
		record.ErrDamaged, path, why, newestBackup(path))
}

// viewOf runs f in a read transaction of db.
func viewOf(db *bolt.DB, path string, f func(*view) error) error {
	defer panicOnFault()()
	tx, err := begin(db, false, path)
	if err != nil {
		return err
	}
	defer tx.Rollback()
	return f(&view{tx: tx, path: path, scans: new(scans)})
}

func begin(db *bolt.DB, writable bool, path string) (t *bolt.Tx, err error) {
	defer guard(path, &err)
	t, err = db.Begin(writable)
	switch {
	case err == nil:
		return t, nil
	case writable:
		return nil, fmt.Errorf("%w: %s: %w", record.ErrWrite, path, err)
	default:
		return nil, fmt.Errorf("read store: %s: %w", path, err)
	}
}

// commitTx commits. After an error the caller must treat the transaction as not written, although a failed last sync leaves that open.
func commitTx(t *bolt.Tx, path string) (err error) {
	defer guard(path, &err)
	if err := t.Commit(); err != nil {
		return fmt.Errorf("%w: %s: %w", record.ErrWrite, path, err)
	}
	return nil
}
