package store

import (
	"fmt"

	bolt "go.etcd.io/bbolt"

	"reclaim/engine/model/record"
)

// migration brings a store from one schema to the next.
type migration func(*bolt.Tx) error

// migrations[i] leads from schema i+1 to i+2.
var migrations = []migration{addSums, addSources, keepRows, keepRows, keepRows, keepRows, keepRows, keepRows}

// newestWithSameRows is the newest schema whose readers need no migration of a store from schemaWithoutSources on.
const newestWithSameRows = 9

// keepRows is the migration to a schema that only adds members. The new number keeps out the versions that would drop them.
func keepRows(*bolt.Tx) error { return nil }

// schemaOf is the schema that a table of migrations leads to.
func schemaOf(table []migration) int { return len(table) + 1 }

// migrate backs the file up and brings it to the newest schema in one transaction.
func (s *Store) migrate(table []migration) error {
	db, err := s.live.enter()
	if err != nil {
		return fmt.Errorf("migrate store: %w", err)
	}
	defer s.live.leave()
	var version int // read again under the lock: another process may have been first
	err = viewOf(db, s.path, func(v *view) (err error) {
		version, err = v.schema()
		if err == nil && version < schemaOf(table) {
			err = s.backupSchema(v.tx, version)
		}
		return err
	})
	if err != nil {
		return fmt.Errorf("migrate store: %w", err)
	}
	err = db.Update(func(btx *bolt.Tx) error {
		for ; version < schemaOf(table); version++ {
			if err := table[version-1](btx); err != nil {
				return fmt.Errorf("from schema %d: %w", version, err)
			}
		}
		return newTx(btx, s.path).put(bucketMeta, metaSchema, version)
	})
	if err != nil {
		return fmt.Errorf("migrate store %s: %w: %w; the file is unchanged", s.path, record.ErrWrite, err)
	}
	return nil
}

// backupSchema copies the file as tx sees it into the store's folder.
func (s *Store) backupSchema(tx *bolt.Tx, version int) error {
	path := s.backupPath(fmt.Sprintf("schema-%d", version))
	if err := writeBackup(tx, path); err != nil {
		return fmt.Errorf("%w: make a backup first: %w", record.ErrWrite, err)
	}
	s.opts.Log("copied the store of schema %d to %s", version, path)
	return nil
}
