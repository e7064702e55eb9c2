package store

import (
	"context"
	"errors"
	"fmt"

	"reclaim/engine/model/record"
)

var errNotUpgraded = fmt.Errorf("%w, so %w. When the whole team has this version, run reclaim store upgrade",
	record.ErrOlder, record.ErrReadOnly)

// copyMayKeep reports whether the copy of a team store can have a schema without a migration. The copy then has the schema of
// its store. All versions on a machine share the copy, and until the upgrade only the older one can deploy or roll back.
func copyMayKeep(schema int) bool {
	current := schemaOf(migrations)
	return schema > schemaWithoutSources && schema <= current && current <= newestWithSameRows
}

// followUpgrade raises a copy to the schema of its store, which keeps out the versions that would misread the new entries.
func (t *tx) followUpgrade(m manifest) error {
	version, err := t.schema()
	if err != nil || version >= m.Schema {
		return err
	}
	return t.put(bucketMeta, metaSchema, m.Schema)
}

// checkUpgraded returns an error unless the bucket's store has this version's schema.
func (t *team) checkUpgraded(ctx context.Context) error {
	if _, err := t.manifest(ctx); err != nil {
		return err
	}
	return t.checkMayWrite()
}

// checkMayWrite refuses to write to a store that was last seen with an older schema, because one entry in the new schema would
// lock out everyone who has not updated. A transfer may open such a store, since it changes only the manifest.
func (t *team) checkMayWrite() error {
	if t.awaitsUpgrade.Load() && !t.store.opts.transfer {
		return errNotUpgraded
	}
	return nil
}

// CheckUpgraded returns record.ErrOlder if a team store awaits its upgrade. It asks the bucket only if the store was last seen
// with an older schema.
func (s *Store) CheckUpgraded(ctx context.Context) error {
	if s.team == nil || !s.team.awaitsUpgrade.Load() {
		return nil
	}
	if err := s.team.await(ctx, s.team.checkUpgraded); err != nil {
		return fmt.Errorf("%s: %w", s.Name(), err)
	}
	return nil
}

// Upgrade raises a store to this version's schema. A team store is never upgraded by itself: one laptop would lock out the team.
// despiteLocks is for the lock of a dead run, which this version can take only after the upgrade.
func Upgrade(ctx context.Context, p Place, despiteLocks bool, log Logf) (upgraded bool, err error) {
	s, err := Open(p.Dir, Options{Team: p.Team, Log: log, AsItIs: true})
	if err == nil {
		err = s.Close()
	}
	if !errors.Is(err, record.ErrOlder) {
		return false, err
	}
	s, err = p.openSealed(log)
	if err != nil { // opening migrates the file
		return false, err
	}
	defer s.Close()
	if p.Team == nil {
		return true, nil
	}
	err = s.checkUnlocked(ctx)
	_, locked := errors.AsType[*record.LockedError](err)
	switch {
	case locked && !despiteLocks:
		return false, fmt.Errorf("%w with the older version. If you know that it has ended, add --force", err)
	case err != nil && !locked:
		return false, err
	}
	err = s.editManifest(ctx, func(m *manifest) error { m.Schema = schemaOf(migrations); return nil })
	return err == nil, err
}
