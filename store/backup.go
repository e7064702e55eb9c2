package store

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	bolt "go.etcd.io/bbolt"
)

const backupSuffix = ".backup"

// Only automatic backups are pruned, each kind by itself. Manual ones and those of a migration stay.
const (
	automaticPrefix = "before-"
	keptBackups     = 5
)

const backupStamp = "20060102T150405.000"

// Backup writes a consistent copy of store.db to a new private file and returns its path. It never blocks a run.
// The copy keeps the store's ID and does not include hash.key or other files.
// With an empty path it goes into the store's folder, named after why. If why starts with "before-", older ones are pruned.
func (s *Store) Backup(ctx context.Context, path, why string) (string, error) {
	automatic := path == "" && strings.HasPrefix(why, automaticPrefix)
	if path == "" {
		path = s.backupPath(why)
	}
	snap, err := s.newestCopy(ctx)
	if err != nil {
		return "", fmt.Errorf("back up store: %w", err)
	}
	defer s.letGo(snap)
	err = viewOf(snap.db, s.path, func(v *view) error { return writeBackup(v.tx, path) })
	if err != nil {
		return "", fmt.Errorf("back up store: %w", err)
	}
	if automatic {
		if err := s.prune(why, path); err != nil {
			s.opts.Log("older backups could not be removed: %v", err)
		}
	}
	return path, nil
}

// prune removes all but the newest automatic backups of one kind. made is the new one.
func (s *Store) prune(why, made string) error {
	entries, err := os.ReadDir(s.dir)
	if err != nil {
		return err
	}
	var old []string // the names sort by time
	for _, e := range entries {
		stamp, ok := strings.CutPrefix(e.Name(), fileName+"."+why+"-")
		if !ok || e.Name() == filepath.Base(made) || !e.Type().IsRegular() {
			continue
		}
		if stamp, ok = strings.CutSuffix(stamp, backupSuffix); !ok {
			continue
		}
		if _, err := time.Parse(backupStamp, stamp); err == nil {
			old = append(old, e.Name())
		}
	}
	slices.Sort(old)
	var failed error
	for _, name := range old[:max(0, len(old)-(keptBackups-1))] {
		failed = errors.Join(failed, os.Remove(filepath.Join(s.dir, name)))
	}
	return failed
}

// backupPath returns an unused name for a backup in the store's folder.
func (s *Store) backupPath(why string) string {
	for {
		path := fmt.Sprintf("%s.%s-%s%s", s.path, why, time.Now().UTC().Format(backupStamp), backupSuffix)
		if _, err := os.Lstat(path); err != nil {
			return path
		}
		time.Sleep(time.Millisecond) // the stamp's last digit
	}
}

// newestBackup returns a clause that names the newest backup, or "".
func newestBackup(path string) string {
	list, err := os.ReadDir(filepath.Dir(path))
	if err != nil {
		return ""
	}
	var name string
	var made time.Time
	for _, e := range list {
		if !strings.HasPrefix(e.Name(), filepath.Base(path)+".") || !strings.HasSuffix(e.Name(), backupSuffix) || !e.Type().IsRegular() {
			continue
		}
		if info, err := e.Info(); err == nil && info.ModTime().After(made) {
			name, made = e.Name(), info.ModTime()
		}
	}
	if name == "" {
		return ""
	}
	return fmt.Sprintf("; the newest is %s from %s", name, made.UTC().Format(time.RFC3339))
}

// writeBackup writes the file as tx sees it. The backup gets its name only after it is synced and checked.
func writeBackup(tx *bolt.Tx, path string) error {
	made, err := place(path, func(tmp string) error {
		f, err := os.OpenFile(tmp, os.O_RDWR|os.O_CREATE|os.O_EXCL, 0o600)
		if err != nil {
			return err
		}
		_, err = tx.WriteTo(f)
		if err = errors.Join(err, f.Sync()); err == nil {
			err = checkFile(f)
		}
		return errors.Join(err, f.Close())
	})
	switch {
	case err != nil:
		return err
	case !made:
		return fmt.Errorf("%s already exists; choose another file", path)
	}
	return syncDir(filepath.Dir(path))
}
