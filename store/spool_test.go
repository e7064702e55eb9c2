package store_test

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"reclaim/store"
)

// writeSpool writes a spool of a given size and age in hours.
func writeSpool(t *testing.T, s *store.Store, name string, size int64, hours int) {
	t.Helper()
	dir := filepath.Join(s.Dir(), "events")
	must(t, os.MkdirAll(dir, 0o700))
	path := filepath.Join(dir, name)
	must(t, os.WriteFile(path, nil, 0o600))
	must(t, os.Truncate(path, size)) // sparse
	at := time.Now().Add(-time.Duration(hours) * time.Hour)
	must(t, os.Chtimes(path, at, at))
}

func spools(t *testing.T, s *store.Store) []string {
	t.Helper()
	files, err := os.ReadDir(filepath.Join(s.Dir(), "events"))
	must(t, err)
	var out []string
	for _, f := range files {
		out = append(out, f.Name())
	}
	return out
}

// startSpool opens a new run's spool, which prunes old ones.
func startSpool(t *testing.T, s *store.Store, runID string) {
	t.Helper()
	w, err := s.SpoolWriter(runID)
	must(t, err)
	w.Close()
}

func TestOldSpoolsArePruned(t *testing.T) {
	t.Parallel()
	s := newStore(t)
	lockStack(t, s) // of run x1, which may be watched
	writeSpool(t, s, "x1.ndjson", 100, 1000)
	writeSpool(t, s, "notes.txt", 100, 2000) // not ours
	for i := range 80 {
		writeSpool(t, s, fmt.Sprintf("e-%02d.ndjson", i), 100, i+1)
	}
	startSpool(t, s, "new")
	got := spools(t, s)
	want := []string{"new.ndjson", "notes.txt", "x1.ndjson"}
	for i := range 49 {
		want = append(want, fmt.Sprintf("e-%02d.ndjson", i))
	}
	slices.Sort(want)
	if d := cmp.Diff(want, got); d != "" {
		t.Error(d)
	}
}

func TestLargeSpoolsArePrunedUnlessLocked(t *testing.T) {
	t.Parallel()
	s := newStore(t)
	lockStack(t, s)
	writeSpool(t, s, "x1.ndjson", 200<<20, 500)
	writeSpool(t, s, "e-1.ndjson", 40<<20, 1)
	writeSpool(t, s, "e-2.ndjson", 20<<20, 2)
	writeSpool(t, s, "e-3.ndjson", 20<<20, 3)
	startSpool(t, s, "new")
	if d := cmp.Diff([]string{"e-1.ndjson", "e-2.ndjson", "new.ndjson", "x1.ndjson"}, spools(t, s)); d != "" {
		t.Error(d)
	}
}

func TestASpoolIsReadInWholeLines(t *testing.T) {
	t.Parallel()
	s := newStore(t)
	var offset int64
	wantLines := func(want ...string) {
		t.Helper()
		var got []string
		next, err := s.ReadSpool("x1", offset, func(b []byte) { got = append(got, string(b)) })
		if offset = next; err != nil || !slices.Equal(got, want) {
			t.Errorf("got %.20q, %v; want %.20q", got, err, want)
		}
	}
	wantLines() // there is no file yet
	w, err := s.SpoolWriter("x1")
	must(t, err)
	defer w.Close()
	fmt.Fprint(w, "one\ntwo\nthr")
	wantLines("one", "two")
	long := strings.Repeat("x", 200_000)
	fmt.Fprint(w, "ee\n"+long+"\nunfinished")
	wantLines("three", long)
	info, err := os.Stat(filepath.Join(s.Dir(), "events", "x1.ndjson"))
	if must(t, err); info.Mode().Perm() != 0o600 {
		t.Errorf("mode %v", info.Mode())
	}
}

func TestAnotherProcessSeesEachLineWithoutAFlush(t *testing.T) {
	t.Parallel()
	s := newStore(t)
	c := start(t, "follow", s.Dir())
	w, err := s.SpoolWriter("x1")
	must(t, err)
	defer w.Close()
	for range 3 {
		fmt.Fprintln(w, time.Now().UnixNano())
		if !c.next() {
			t.Fatal("the follower ended")
		}
	}
}

// follow reads a spool piece by piece through a handle of its own, until ctx ends.
func follow(ctx context.Context, dir, run string, line func([]byte)) error {
	s, err := store.Open(dir, store.Options{ReadOnly: true})
	if err != nil {
		return err
	}
	defer s.Close()
	for offset := int64(0); err == nil && ctx.Err() == nil; time.Sleep(100 * time.Millisecond) {
		offset, err = s.ReadSpool(run, offset, line)
	}
	return errors.Join(err, ctx.Err())
}

func TestASpoolStaysInItsFolder(t *testing.T) {
	t.Parallel()
	s := newStore(t)
	for _, name := range []string{"", ".", "..", "../store", "a/b", ".hidden"} {
		if w, err := s.SpoolWriter(name); err == nil {
			w.Close()
			t.Errorf("%q was opened", name)
		}
		if err := follow(ctx, s.Dir(), name, func([]byte) {}); err == nil {
			t.Errorf("%q was followed", name)
		}
	}
}
