package store

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"time"

	bolt "go.etcd.io/bbolt"

	"reclaim/engine/model/record"
)

// create creates the folder, the key and the file, each atomically. It returns false if another process was first.
func create(dir string, keys keyring, identify func(*tx) error) (created bool, err error) {
	defer func() {
		if err != nil {
			err = fmt.Errorf("create store in %s: %w: %w", dir, record.ErrWrite, err)
		}
	}()
	if err := os.MkdirAll(dir, 0o700); err != nil {
		return false, err
	}
	if err := hideFromGit(dir); err != nil {
		return false, err
	}
	if keys != nil {
		if err := writeIfMissing(filepath.Join(dir, keyName), keys.encode()); err != nil {
			return false, err
		}
	}
	created, err = createAtomically(filepath.Join(dir, fileName), func(tmp string) error { return createFile(tmp, identify) })
	if err != nil {
		return false, err
	}
	if err := syncDir(dir); err != nil {
		return false, err
	}
	return created, syncDir(filepath.Dir(dir))
}

// createFile creates an empty store.
func createFile(path string, identify func(*tx) error) error {
	db, err := bolt.Open(path, 0o600, &bolt.Options{PageSize: pageSize})
	if err != nil {
		return err
	}
	err = db.Update(func(btx *bolt.Tx) error {
		for _, name := range buckets {
			if _, err := btx.CreateBucket([]byte(name)); err != nil {
				return err
			}
		}
		t := newTx(btx, path)
		return errors.Join(identify(t), t.put(bucketMeta, metaCreated, time.Now().UTC()))
	})
	return errors.Join(err, db.Close())
}
