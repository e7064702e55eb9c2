package store

import (
	"crypto/rand"
	"encoding/hex"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"time"

	bolt "go.etcd.io/bbolt"

	"reclaim/engine/record"
)

// Keys of the meta bucket.
const (
	metaSchema    = "schema"    // number
	metaID        = "id"        // text
	metaAncestors = "ancestors" // list of text
	metaCreated   = "created"   // time
	metaSeal      = "seal"      // seal
	metaCopyOf    = "copyOf"    // URL of the team store

	// Prefixes in the copy of a team store. No stack's key begins with '#'.
	metaPosition = "#position/" // + stack: position
	metaWaiting  = "#waiting/"  // see waitingPrefix

	// These follow a stack's key, and move with the stack.
	metaKeyID    = "keyId"    // see keyOf
	metaTransfer = "transfer" // ID of the transfer that brought the stack
)

// makingInfix marks unfinished files.
const makingInfix = ".making-"

// create creates the folder, the key and the file, each atomically. It returns false if another process was first.
func create(dir string, keys keyring, identify func(*tx) error) (made bool, err error) {
	defer func() {
		if err != nil {
			err = fmt.Errorf("create store in %s: %w: %w", dir, record.ErrWrite, err)
		}
	}()
	if err := os.MkdirAll(dir, 0o700); err != nil {
		return false, err
	}
	if keys != nil {
		if _, err := place(filepath.Join(dir, keyName), func(tmp string) error { return writeSynced(tmp, keys.encode()) }); err != nil {
			return false, err
		}
	}
	if made, err = place(filepath.Join(dir, fileName), func(tmp string) error { return makeFile(tmp, identify) }); err != nil {
		return false, err
	}
	if err := syncDir(dir); err != nil {
		return false, err
	}
	return made, syncDir(filepath.Dir(dir))
}

// place writes a temporary file and links it to path, so that it is never seen unfinished. It returns false if path exists.
func place(path string, write func(tmp string) error) (bool, error) {
	if _, err := os.Lstat(path); err == nil {
		return false, nil
	}
	tmp := path + makingInfix + randomID()
	defer os.Remove(tmp)
	if err := write(tmp); err != nil {
		return false, err
	}
	err := os.Link(tmp, path)
	if errors.Is(err, fs.ErrExist) {
		return false, nil
	}
	return err == nil, err
}

// makeFile creates an empty store.
func makeFile(path string, identify func(*tx) error) error {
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
		t := &tx{view: view{tx: btx, path: path}, run: &run{btx: btx}}
		return errors.Join(identify(t), t.put(bucketMeta, metaCreated, time.Now().UTC()))
	})
	return errors.Join(err, db.Close())
}

// randomID returns 20 hexadecimal digits.
func randomID() string {
	b := make([]byte, 10)
	rand.Read(b)
	return hex.EncodeToString(b)
}

// writeSynced creates and syncs a private file. It removes the file on failure.
func writeSynced(path string, b []byte) error {
	f, err := os.OpenFile(path, os.O_WRONLY|os.O_CREATE|os.O_EXCL, 0o600)
	if err != nil {
		return err
	}
	_, err = f.Write(b)
	if err = errors.Join(err, f.Sync(), f.Close()); err != nil {
		return errors.Join(err, os.Remove(path))
	}
	return nil
}

func syncDir(dir string) error {
	d, err := os.Open(dir)
	if err != nil {
		return err
	}
	return errors.Join(d.Sync(), d.Close())
}
