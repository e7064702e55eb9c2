package store

import (
	"context"
	"errors"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"testing"
	"time"

	bolt "go.etcd.io/bbolt"

	"reclaim/engine/model/record"
	"reclaim/store/bucket"
	"reclaim/store/teamlog"
)

// openWith opens the store with a future version's migrations.
func openWith(dir string, o Options, table []migration) error {
	s, err := Open(dir, o)
	if err != nil {
		return err
	}
	defer s.Close()
	return s.identify(table)
}

// after returns this version's migrations plus more.
func after(more ...migration) []migration {
	return append(migrations[:len(migrations):len(migrations)], more...)
}

func TestMigrationsRunInOrderOnceAndLeaveABackup(t *testing.T) {
	dir := filepath.Join(t.TempDir(), folder)
	var ran []string
	step := func(name string, err error) migration {
		return func(tx *bolt.Tx) error {
			ran = append(ran, name)
			return errors.Join(tx.Bucket([]byte(bucketMeta)).Put([]byte(name), []byte("true")), err)
		}
	}
	full := errors.New("full")
	if err := openWith(dir, Options{Create: true}, after(step("one", nil), step("two", full))); !errors.Is(err, full) ||
		!errors.Is(err, record.ErrWrite) {
		t.Fatalf("got %v, want an error that says why", err)
	}
	if version, marks := schemaAndMarks(t, filepath.Join(dir, fileName)); version != "9" || marks != 0 {
		t.Errorf("a migration that failed left schema %s and %d marks", version, marks)
	}
	ran = nil
	if err := openWith(dir, Options{ReadOnly: true}, after(step("one", nil))); err == nil || ran != nil {
		t.Errorf("opened for reading, it ran %v: %v", ran, err)
	}
	if err := openWith(dir, Options{AsItIs: true}, after(step("one", nil))); !errors.Is(err, record.ErrOlder) || ran != nil {
		t.Errorf("to be taken as it is, it ran %v: %v", ran, err)
	}
	if err := openWith(dir, Options{}, after(step("one", nil), step("two", nil))); err != nil {
		t.Fatal(err)
	}
	if strings.Join(ran, " ") != "one two" {
		t.Errorf("ran %v", ran)
	}
	if version, marks := schemaAndMarks(t, filepath.Join(dir, fileName)); version != "11" || marks != 2 {
		t.Errorf("schema %s, %d marks", version, marks)
	}
	backups, err := filepath.Glob(filepath.Join(dir, "store.db.schema-9-*.backup"))
	if err != nil || len(backups) != 2 { // the failed try made one too
		t.Fatalf("backups %v, %v", backups, err)
	}
	for _, b := range backups {
		if version, marks := schemaAndMarks(t, b); version != "9" || marks != 0 {
			t.Errorf("the backup has schema %s and %d marks", version, marks)
		}
	}
	if _, err := Open(dir, Options{}); !errors.Is(err, record.ErrNewer) {
		t.Errorf("this version opens schema 11: %v", err)
	}
}

// Migrating from schema 1 adds a checksum to every value, changes nothing else, and leaves a backup.
func TestAStoreWithoutSumsGetsThem(t *testing.T) {
	dir := filepath.Join(t.TempDir(), folder)
	s, err := Open(dir, Options{Create: true})
	if err != nil {
		t.Fatal(err)
	}
	id := record.StackID{Name: "site"}
	if err := errors.Join(s.SavePlan(context.Background(), id, "p", []byte("plan")), s.Close()); err != nil {
		t.Fatal(err)
	}
	path := filepath.Join(dir, fileName)
	before := map[string]string{}
	eachValue(t, path, func(b *bolt.Bucket, bucket, key string, stored []byte) error {
		value, err := stripSum(bucket, key, stored)
		if err != nil || len(value) == len(stored) {
			t.Errorf("%s %s: %q has no sum: %v", bucket, key, stored, err)
		}
		if bucket == bucketMeta && key == metaSchema {
			value = []byte("1")
		} else {
			before[bucket+"/"+key] = string(value)
		}
		return b.Put([]byte(key), append([]byte{}, value...))
	})
	if s, err = Open(dir, Options{}); err != nil {
		t.Fatal(err)
	}
	if err := s.Close(); err != nil {
		t.Fatal(err)
	}
	seen := 0
	eachValue(t, path, func(_ *bolt.Bucket, bucket, key string, stored []byte) error {
		value, err := stripSum(bucket, key, stored)
		was, there := before[bucket+"/"+key]
		if err != nil || len(value) == len(stored) || there && was != string(value) {
			t.Errorf("%s %s: %q, %v; was %q", bucket, key, stored, err, was)
		}
		if there {
			seen++
		}
		return nil
	})
	if seen != len(before) || seen < 4 {
		t.Errorf("%d of %d values are there", seen, len(before))
	}
	if old, err := filepath.Glob(filepath.Join(dir, "store.db.schema-1-*.backup")); err != nil || len(old) != 1 {
		t.Errorf("backups %v, %v", old, err)
	}
}

// eachValue visits every value in a file, and may write to it.
func eachValue(t *testing.T, path string, visit func(b *bolt.Bucket, bucket, key string, stored []byte) error) {
	t.Helper()
	db, err := bolt.Open(path, 0o600, nil)
	if err != nil {
		t.Fatal(err)
	}
	err = db.Update(func(tx *bolt.Tx) error {
		for _, name := range buckets {
			b, all := tx.Bucket([]byte(name)), map[string][]byte{}
			if err := b.ForEach(func(k, v []byte) error { all[string(k)] = append([]byte{}, v...); return nil }); err != nil {
				return err
			}
			for k, v := range all {
				if err := visit(b, name, k, v); err != nil {
					return err
				}
			}
		}
		return nil
	})
	if err := errors.Join(err, db.Close()); err != nil {
		t.Fatal(err)
	}
}

func TestANewStoreHasTheNewestSchema(t *testing.T) {
	s, err := Open(filepath.Join(t.TempDir(), folder), Options{Create: true})
	if err != nil {
		t.Fatal(err)
	}
	defer s.Close()
	err = s.readSnapshot(context.Background(), func(v *view) error {
		n, err := v.schema()
		if n != schemaOf(migrations) {
			t.Errorf("made with schema %d, want %d", n, schemaOf(migrations))
		}
		return err
	})
	if err != nil {
		t.Error(err)
	}
}

// schemaAndMarks returns the schema of a file and how many migrations left their mark.
func schemaAndMarks(t *testing.T, path string) (version string, marks int) {
	t.Helper()
	db, err := bolt.Open(path, 0o600, &bolt.Options{ReadOnly: true})
	if err != nil {
		t.Fatal(err)
	}
	defer db.Close()
	err = db.View(func(tx *bolt.Tx) error {
		b := tx.Bucket([]byte(bucketMeta))
		number, err := stripSum(bucketMeta, metaSchema, b.Get([]byte(metaSchema)))
		if version = string(number); err != nil {
			t.Error(err)
		}
		for _, m := range []string{"one", "two"} {
			if b.Get([]byte(m)) != nil {
				marks++
			}
		}
		return nil
	})
	if err != nil {
		t.Fatal(err)
	}
	return version, marks
}

// Until a team store is upgraded, only the older version can deploy. It shares this machine's copy, and refuses a newer schema.
func TestACopyKeepsTheSchemaOfItsTeamStore(t *testing.T) {
	shared := t.TempDir()
	older := schemaOf(migrations) - 1
	m := manifest{Format: teamlog.Format, Schema: older, ID: "team", Ancestors: []string{}}
	if err := os.WriteFile(filepath.Join(shared, manifestName), m.encode(), 0o600); err != nil {
		t.Fatal(err)
	}
	laptop := Place{Dir: t.TempDir(), Team: &Team{URL: "file://" + shared, Bucket: bucket.Folder(shared), Wait: time.Minute}}
	wantAfterRead := func(when string, want int) {
		t.Helper()
		s, err := Open(laptop.Dir, Options{Team: laptop.Team, ReadOnly: true})
		if err != nil {
			t.Fatal(err)
		}
		if err := s.Close(); err != nil {
			t.Fatal(err)
		}
		if got, _ := schemaAndMarks(t, filepath.Join(laptop.Dir, fileName)); got != strconv.Itoa(want) {
			t.Errorf("%s has schema %s, want %d", when, got, want)
		}
	}
	wantAfterRead("a new copy", older)
	wantAfterRead("an existing copy", older)
	if _, err := Upgrade(t.Context(), Place{Dir: t.TempDir(), Team: laptop.Team}, false, nil); err != nil {
		t.Fatal(err)
	}
	wantAfterRead("the copy of an upgraded store", older+1)
}
