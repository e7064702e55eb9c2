package store_test

import (
	"bytes"
	"errors"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	bolt "go.etcd.io/bbolt"
	"golang.org/x/sys/unix"

	"reclaim/engine/model/record"
	"reclaim/store"
)

func TestAFileThatIsNoStoreIsRefused(t *testing.T) {
	t.Parallel()
	for name, spoil := range map[string]func(path string, b []byte) error{
		"empty":                     func(p string, _ []byte) error { return os.WriteFile(p, nil, 0o600) },
		"cut off in the header":     func(p string, _ []byte) error { return os.Truncate(p, 5000) },
		"cut off after the headers": func(p string, _ []byte) error { return os.Truncate(p, 8192) },
		"cut off in its middle":     func(p string, b []byte) error { return os.Truncate(p, int64(len(b)/2)) },
		"text":                      func(p string, _ []byte) error { return os.WriteFile(p, bytes.Repeat([]byte("no "), 9000), 0o600) },
		"zeros":                     func(p string, b []byte) error { return os.WriteFile(p, make([]byte, len(b)), 0o600) },
		"a folder":                  func(p string, _ []byte) error { return errors.Join(os.Remove(p), os.Mkdir(p, 0o700)) },
		"a pipe":                    func(p string, _ []byte) error { return errors.Join(os.Remove(p), unix.Mkfifo(p, 0o600)) },
		"a link":                    func(p string, _ []byte) error { return errors.Join(os.Rename(p, p+"2"), os.Symlink(p+"2", p)) },
		"a link to nothing":         func(p string, _ []byte) error { return errors.Join(os.Remove(p), os.Symlink("/nowhere", p)) },
		"a bbolt file of somebody else": func(p string, _ []byte) error {
			os.Remove(p)
			db, err := bolt.Open(p, 0o600, nil)
			return errors.Join(err, db.Update(func(tx *bolt.Tx) error { _, err := tx.CreateBucket([]byte("x")); return err }), db.Close())
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			dir, _ := sampleStore(t)
			path := dbFile(dir)
			b, err := os.ReadFile(path)
			must(t, err)
			must(t, spoil(path, b))
			for _, o := range []store.Options{{}, {ReadOnly: true}, {Create: true}} {
				_, err := store.Open(dir, o)
				if !errors.Is(err, record.ErrDamaged) || !strings.Contains(err.Error(), path) {
					t.Errorf("%+v: got %v, want ErrDamaged that names the file", o, err)
				}
			}
		})
	}
}

// The error for a damaged store names the newest backup, and restoring that works.
func TestADamagedStoreNamesItsNewestBackup(t *testing.T) {
	t.Parallel()
	dir, f := sampleStore(t)
	s := openStore(t, dir, store.Options{})
	old, err := s.Backup(ctx, "", "before-forget")
	must(t, err)
	must(t, os.Chtimes(old, time.Time{}, time.Now().Add(-time.Hour)))
	must(t, putFile(s, f, 500))
	newest, err := s.Backup(ctx, "", "manual")
	must(t, err)
	must(t, s.Close())
	must(t, os.WriteFile(filepath.Join(dir, "store.db.torn.backup.part"), nil, 0o600))
	must(t, os.WriteFile(dbFile(dir), []byte("no store"), 0o600))
	_, err = store.Open(dir, store.Options{})
	if !errors.Is(err, record.ErrDamaged) || !strings.Contains(err.Error(), filepath.Base(newest)) {
		t.Fatalf("open: %v, want it to name %s", err, newest)
	}
	must(t, os.Rename(newest, dbFile(dir)))
	back := openStore(t, dir, store.Options{})
	must(t, back.Read(ctx, func(v record.View) error {
		_, there, err := v.Record(stack, "File00500", 1)
		if !there {
			t.Error("the newest record is not in it")
		}
		return err
	}))
}

func TestDamageThatComesWhileTheStoreIsOpen(t *testing.T) {
	t.Parallel()
	dir, f := sampleStore(t)
	s := openStore(t, dir, store.Options{})
	must(t, putFile(s, f, 1000)) // now the handle is open and its pages are mapped
	must(t, os.Truncate(dbFile(dir), 8192))
	err := s.Read(ctx, readRecords)
	if !errors.Is(err, record.ErrDamaged) {
		t.Errorf("read: got %v, want ErrDamaged", err)
	}
	wantError(t, putFile(s, f, 1001), record.ErrDamaged)
}

func TestOneBadRecordIsToldAndDoesNotHideTheOthers(t *testing.T) { // S1
	t.Parallel()
	for name, c := range map[string]struct{ key, body string }{
		"its key and body disagree on scope": {"Bad/00000001",
			`{"stack":{"name":"site","scope":{"partition":"aws","account":"1","region":"r"}},"id":"Bad","type":"T","gen":1,"status":"created"}`},
		"its key and body disagree on the ID": {"Bad/00000001",
			ofStack + `"id":"B","type":"T","gen":1,"status":"created"}`},
		"it is cut off":            {"Bad/00000001", `{"stack":{"name":"si`},
		"it has another shape":     {"Bad/00000001", `[1]`},
		"a field has another type": {"Bad/00000001", `{"stack":7}`},
		"it is null":               {"Bad/00000001", `null`},
		"its key is no record's":   {"Bad", `{}`},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			dir, f := sampleStore(t)
			tamper(t, dir, put("records", prefix+c.key, c.body))
			s := openStore(t, dir, store.Options{})
			err := s.Read(ctx, func(v record.View) error {
				list, bad, err := v.Records(stack)
				if len(list) != 100 || len(bad) != 1 || bad[0].Key != prefix+c.key || bad[0].Reason == "" {
					t.Errorf("%d records, bad %v", len(list), bad)
				}
				return err
			})
			must(t, err)
			found, err := s.Check(ctx, nil)
			if err != nil || len(found) != 1 || !strings.Contains(found[0].Where, "Bad") || found[0].Remedy == "" {
				t.Errorf("check says %+v, %v", found, err)
			}
			bad := record.Record{Stack: stack, ID: "Bad", Type: "T", Gen: 1, Status: record.Created}
			err = s.Write(ctx, f, func(t record.Tx) error { return t.PutRecord(&bad, record.Step{Name: "s"}) })
			if strings.Contains(c.key, "/") && !errors.Is(err, record.ErrDamaged) {
				t.Errorf("it was written over: %v", err)
			}
		})
	}
}

// A damaged counter must not overwrite an existing step.
func TestAStepIsNeverWrittenOver(t *testing.T) {
	t.Parallel()
	dir, f := sampleStore(t)
	tamper(t, dir, both(setSequence("journal", 7), setSequence("evidence", 0)))
	s := openStore(t, dir, store.Options{})
	wantError(t, putFile(s, f, 1000), record.ErrDamaged)
	wantError(t, s.AddEvidence(ctx, record.Evidence{Stack: stack, ID: "B", Gen: 1}), record.ErrDamaged)
}

// S1: a stack reports its record under a damaged key. Otherwise the resource would be created again.
func TestAStackReportsItsRowsUnderDamagedKeys(t *testing.T) {
	t.Parallel()
	dir, _ := sampleStore(t)
	wrong := "sitf" + prefix[4:]
	tamper(t, dir, func(tx *bolt.Tx) error {
		return errors.Join(moveTo("records", prefix+"File00001/00000001", wrong+"File00001/00000001")(tx), moveTo("holds", prefix, wrong)(tx))
	})
	s := openStore(t, dir, store.Options{})
	err := s.Read(ctx, func(v record.View) error {
		list, bad, err := v.Records(stack)
		if len(list) != 99 || len(bad) != 1 || bad[0].Key != wrong+"File00001/00000001" || bad[0].ID != "File00001" {
			t.Errorf("%d records, bad %+v", len(list), bad)
		}
		return err
	})
	must(t, err)
	if _, err := s.Acquire(ctx, record.Lock{Stack: stack, RunID: "x2", Owner: store.Owner()}); !errors.Is(err, record.ErrDamaged) {
		t.Errorf("a stack whose lock is under another key was given away: %v", err)
	}
}
