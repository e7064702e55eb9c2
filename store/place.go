package store

import (
	"context"
	"errors"
	"fmt"
	"os"

	"reclaim/engine/model/record"
	"reclaim/store/bucket"
)

// Place is where a store is, or is to be created.
type Place struct {
	Dir  string // a local store's folder, or that of a team store's copy
	Team *Team  // nil for a local store
}

// provisioner is a bucket that must be created before its first use.
type provisioner interface {
	Provision(ctx context.Context) (notes []string, err error)
}

// String returns the URL or the folder.
func (p Place) String() string {
	if p.Team != nil {
		return p.Team.URL
	}
	return p.Dir
}

// openSealed opens the store even if it is sealed or needs an upgrade.
func (p Place) openSealed(log Logf) (*Store, error) {
	s, err := Open(p.Dir, Options{Team: p.Team, Log: log, transfer: true})
	if err != nil {
		return nil, fmt.Errorf("%s: %w", p, err)
	}
	return s, nil
}

// prepare creates the folder or bucket if it is missing, and tests the server.
func (p Place) prepare(ctx context.Context, log Logf) error {
	if p.Team == nil {
		return os.MkdirAll(p.Dir, 0o700)
	}
	if b, ok := p.Team.Bucket.(provisioner); ok {
		notes, err := b.Provision(ctx)
		if err != nil {
			return fmt.Errorf("%s: %w", p, err)
		}
		for _, note := range notes {
			log("%s", note)
		}
	}
	return bucket.Verify(ctx, p.Team.retrying())
}

// create creates an empty store unless there is one. The manifest comes last, so an interrupted create can be repeated.
func (p Place) create(ctx context.Context, m manifest, keys keyring) (created bool, err error) {
	if len(keys) == 0 {
		keys = newKeyring()
	}
	if p.Team == nil {
		return create(p.Dir, keys, func(t *tx) error { return t.putManifest(m) })
	}
	b := p.Team.retrying()
	stacks, err := b.List(ctx, "log")
	if err != nil {
		return false, err
	}
	if _, err := b.Get(ctx, manifestName); !errors.Is(err, bucket.ErrNotFound) {
		return false, err
	}
	if len(stacks) > 0 { // Under a new store ID, the stacks' resources would seem to belong to another store.
		return false, fmt.Errorf("%w: %s has logs but no %s. Restore that object, or choose another prefix", record.ErrDamaged, p, manifestName)
	}
	if err := b.Create(ctx, keyName, keys.encode()); err != nil && !errors.Is(err, bucket.ErrTaken) {
		return false, err
	}
	err = b.Create(ctx, manifestName, m.encode())
	if errors.Is(err, bucket.ErrTaken) {
		return false, nil
	}
	return err == nil, err
}

// Init tests the server and creates a team store. It leaves an existing store as it is.
func Init(ctx context.Context, p Place, log Logf) (created bool, err error) {
	if p.Team == nil {
		return false, errors.New("a local store needs no init: the first plan creates it. Specify a team store as s3://BUCKET/PREFIX")
	}
	if err := p.prepare(ctx, log); err != nil {
		return false, err
	}
	return p.create(ctx, newManifest(), nil)
}
