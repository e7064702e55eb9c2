package store

import (
	"context"
	"errors"
	"fmt"

	"reclaim/engine/model/record"
)

// Upgrade raises a store to this version's schema. A team store is never upgraded by itself: one laptop would lock out the team.
// despiteLocks is for the lock of a dead run, which this version can take only after the upgrade.
func Upgrade(ctx context.Context, p Place, despiteLocks bool, log Logf) (upgraded bool, err error) {
	s, err := Open(p.Dir, Options{Team: p.Team, Log: log, AsItIs: true})
	if err == nil {
		if s.team != nil {
			err = s.team.checkUpgraded(ctx)
		}
		err = errors.Join(err, s.Close())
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
