package store

import (
	"context"
	"crypto/rand"
	"encoding/hex"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"reclaim/engine/model/record"
	"reclaim/engine/model/value"
	"reclaim/store/bucket"
)

const keyBytes = 32

// keyring is the content of hash.key: one key a line, in hexadecimal. New stacks use the first.
// A stack that moved in keeps the key of its old store, because hashes cannot be converted.
type keyring []string

func newKeyring() keyring {
	key := make([]byte, keyBytes)
	rand.Read(key) // never fails
	return keyring{hex.EncodeToString(key)}
}

func parseKeyring(text []byte) (keyring, error) {
	// The key files of backups can be copied or appended to hash.key.
	withoutHeaders := strings.ReplaceAll(string(text), strings.TrimSpace(record.KeyFileHeader), "")
	keys := strings.Fields(strings.ToLower(withoutHeaders))
	invalid := func(key string) bool {
		b, err := hex.DecodeString(key)
		return err != nil || len(b) != keyBytes
	}
	if len(keys) == 0 || slices.ContainsFunc(keys, invalid) {
		return nil, fmt.Errorf("each line must be a key of %d bytes in hexadecimal", keyBytes)
	}
	return keys, nil
}

func (k keyring) encode() []byte { return []byte(strings.Join(k, "\n") + "\n") }

// keyID names a key without revealing it.
func keyID(key string) string { return hashID("hash key", key) }

// find returns the key with an ID, or the first for "".
func (k keyring) find(id string) (key string, found bool) {
	for _, key := range k {
		if id == "" || keyID(key) == id {
			return key, true
		}
	}
	return "", false
}

// union returns a followed by what only b has.
func union[S ~[]string](a, b S) S {
	for _, item := range b {
		if !slices.Contains(a, item) {
			a = append(slices.Clip(a), item)
		}
	}
	return a
}

// keyFile reads the keys in the store's folder. A missing file has none.
func (s *Store) keyFile() (keyring, error) {
	path := filepath.Join(s.dir, keyName)
	text, err := os.ReadFile(path)
	if errors.Is(err, fs.ErrNotExist) {
		return nil, nil
	}
	if err != nil {
		return nil, fmt.Errorf("read hash key: %w", err)
	}
	keys, err := parseKeyring(text)
	if err != nil {
		return nil, fmt.Errorf("read %s: %w. Restore it from a backup, or move it away to leave sensitive values unverified", path, err)
	}
	return keys, nil
}

// keys returns the store's keys. A team's key is never kept on this machine, so withdrawing access to it takes effect.
func (s *Store) keys(ctx context.Context) (keyring, error) {
	if s.team == nil {
		return s.keyFile()
	}
	if s.team.Offline {
		return nil, nil
	}
	o, err := s.team.bucket.Get(ctx, keyName)
	// A reader may lack access to the key. A transfer may not, because it would leave the key behind.
	withheld := errors.Is(err, bucket.ErrDenied) && !s.opts.transfer
	if errors.Is(err, bucket.ErrNotFound) || withheld {
		return nil, nil
	}
	var keys keyring
	if err == nil {
		keys, err = parseKeyring(o.Body)
	}
	if err != nil {
		return nil, fmt.Errorf("read %s/%s: %w", s.Name(), keyName, err)
	}
	return keys, nil
}

// addKeys appends keys that the store lacks.
func (s *Store) addKeys(ctx context.Context, keys keyring) error {
	if len(keys) == 0 {
		return nil
	}
	if s.team == nil {
		own, err := s.keyFile()
		if err != nil {
			return err
		}
		return s.writeKeyFile(union(own, keys))
	}
	return bucket.Update(ctx, s.team.bucket, keyName, func(old []byte) ([]byte, error) {
		own, err := parseKeyring(old)
		return union(own, keys).encode(), err
	})
}

func (s *Store) writeKeyFile(keys keyring) error {
	path := filepath.Join(s.dir, keyName)
	tmp := path + tempInfix + randomID()
	if err := writeSynced(tmp, keys.encode()); err != nil {
		return err
	}
	return errors.Join(os.Rename(tmp, path), syncDir(s.dir))
}

// ExportKeys returns the content of hash.key, or nil if there is none that this user may read.
func (s *Store) ExportKeys(ctx context.Context) ([]byte, error) {
	keys, err := s.keys(ctx)
	if len(keys) == 0 {
		return nil, err
	}
	return keys.encode(), nil
}

// keyOf returns the ID of the key that a stack's hashes were made with, or "" if that is not recorded.
func (v *view) keyOf(stack record.StackID) (id string, err error) {
	_, err = v.read(bucketMeta, stackKey(stack)+metaKeyID, &id)
	return id, err
}

// pinKey records that a stack uses the first of keys, unless it has a key already.
func (t *tx) pinKey(stack record.StackID, keys keyring) error {
	if id, err := t.keyOf(stack); err != nil || id != "" || len(keys) == 0 {
		return err
	}
	return t.put(bucketMeta, stackKey(stack)+metaKeyID, keyID(keys[0]))
}

// Sealer returns the Sealer with the store's first key, or the zero Sealer if this user can read no key.
func (s *Store) Sealer(ctx context.Context) (value.Sealer, error) {
	keys, err := s.keys(ctx)
	if len(keys) == 0 {
		return value.Sealer{}, err
	}
	return sealerWith(keys[0])
}

func sealerWith(key string) (value.Sealer, error) {
	raw, _ := hex.DecodeString(key) // parseKeyring has checked it
	return value.NewSealer(raw)
}

// SealerOf returns the Sealer with a stack's key. If that key is missing it warns and returns the zero Sealer:
// sensitive fields are then unverified, where another key would show them as changed (S32).
func (s *Store) SealerOf(ctx context.Context, stack record.StackID) (value.Sealer, error) {
	var id string
	if err := s.readSnapshot(ctx, func(v *view) (err error) { id, err = v.keyOf(stack); return err }); err != nil {
		return value.Sealer{}, err
	}
	keys, err := s.keys(ctx)
	if err != nil {
		return value.Sealer{}, err
	}
	switch key, found := keys.find(id); {
	case found:
		return sealerWith(key)
	case len(keys) == 0:
		s.opts.Log("%s/%s is missing or not readable: sensitive values cannot be compared and are unverified", s.Name(), keyName)
	default:
		s.opts.Log("%s/%s lacks the key that this stack was deployed with: sensitive values are unverified. "+
			"Append the original hash.key to it. If that is lost, export the store and import it into a new one", s.Name(), keyName)
	}
	return value.Sealer{}, nil
}
