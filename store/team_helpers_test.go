package store_test

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"testing"

	"github.com/google/go-cmp/cmp"

	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/store"
	"reclaim/store/bucket"
)

// shared is a team store in a folder. before sees every request and may fail it.
type shared struct {
	bucket.Folder
	before func(write bool, key string) error
}

func (s shared) hook(write bool, key string) error {
	if s.before == nil {
		return nil
	}
	return s.before(write, key)
}

func (s shared) Create(ctx context.Context, key string, body []byte) error {
	if err := s.hook(true, key); err != nil {
		return err
	}
	return s.Folder.Create(ctx, key, body)
}

func (s shared) Swap(ctx context.Context, key, tag string, body []byte) error {
	if err := s.hook(true, key); err != nil {
		return err
	}
	return s.Folder.Swap(ctx, key, tag, body)
}

func (s shared) Get(ctx context.Context, key string) (bucket.Object, error) {
	if err := s.hook(false, key); err != nil {
		return bucket.Object{}, err
	}
	return s.Folder.Get(ctx, key)
}

func emptyShared(t *testing.T) shared { return shared{Folder: bucket.Folder(t.TempDir())} }

func newShared(t *testing.T) shared {
	s := emptyShared(t)
	must(t, s.Create(ctx, "hash.key", []byte(strings.Repeat("ab", 32))))
	s.setManifest(t, "team", schema)
	return s
}

// schema is the one that this version writes.
const schema = 9

func (s shared) setManifest(t *testing.T, id string, schema int) {
	must(t, os.WriteFile(string(s.Folder)+"/store.json", fmt.Appendf(nil, `{"reclaimStore": 1, "schema": %d, "id": %q}`, schema, id), 0o600))
}

// place is the store as a new machine sees it.
func (s shared) place(t *testing.T) store.Place {
	return store.Place{Dir: t.TempDir(), Team: &store.Team{URL: "file://" + string(s.Folder), Bucket: s, Wait: patience}}
}

func (s shared) machine(t *testing.T) *store.Store { t.Helper(); return openPlace(t, s.place(t)) }

func (s shared) files(t *testing.T, pattern string) []string {
	files, err := filepath.Glob(filepath.Join(string(s.Folder), pattern))
	must(t, err)
	return files
}

func openPlace(t *testing.T, p store.Place) *store.Store {
	t.Helper()
	return openStore(t, p.Dir, store.Options{Team: p.Team})
}

func openError(p store.Place) error {
	s, err := store.Open(p.Dir, store.Options{Team: p.Team})
	if err == nil {
		s.Close()
	}
	return err
}

func wantClaimed(t *testing.T, err error, by string) {
	t.Helper()
	if claimed, ok := errors.AsType[*record.ClaimedError](err); !ok || claimed.By.Name != by {
		t.Fatalf("got %v, want a claim of %s", err, by)
	}
}

// locked is a run that has locked a stack.
type locked struct {
	*store.Store
	record.Fence
}

func lock(t *testing.T, s *store.Store, name string) locked {
	t.Helper()
	h, err := s.Acquire(ctx, record.Lock{Stack: named(name), RunID: "x1", Owner: store.Owner()})
	must(t, err)
	return locked{s, record.Fence{Stack: h.Stack, RunID: h.RunID, Epoch: h.Epoch}}
}

func (l locked) put(id string) error {
	r := record.Record{Stack: l.Stack, ID: id, Gen: 1, Type: "T", Status: record.Created, Key: resource.Key{"Name": id}, Claim: id}
	return l.Write(ctx, l.Fence, func(tx record.Tx) error { return tx.PutRecord(&r, record.Step{Name: "put"}) })
}

func (l locked) drop(id string) error {
	r := record.Record{Stack: l.Stack, ID: id, Gen: 1, Rev: 1}
	return l.Write(ctx, l.Fence, func(tx record.Tx) error { return tx.DropRecord(&r, nil, record.Step{Name: "drop"}) })
}

func (l locked) release() error {
	return l.Release(ctx, l.Fence, record.Run{Stack: l.Stack, ID: l.RunID})
}

// stacksOf refreshes and checks a store, and returns its content.
func stacksOf(t *testing.T, s *store.Store) []record.StackExport {
	t.Helper()
	must(t, s.Refresh(ctx))
	if flaws, err := s.Check(ctx, nil); err != nil || len(flaws) > 0 {
		t.Errorf("check: %v, %+v", err, flaws)
	}
	stacks := decoded(t, exported(t, s)).Stacks
	for i := range stacks {
		stacks[i].KeyID = ""
	}
	return stacks
}

func wantStacks(t *testing.T, s *store.Store, want []record.StackExport) {
	t.Helper()
	if d := cmp.Diff(want, stacksOf(t, s)); d != "" {
		t.Error(d)
	}
}

func tryLock(s *store.Store, name string) error {
	_, err := s.Acquire(ctx, record.Lock{Stack: named(name), RunID: "x2"})
	return err
}

func (s shared) wantEntries(t *testing.T, want int) {
	t.Helper()
	if got := len(s.files(t, "log/*/*")); got != want {
		t.Errorf("the logs have %d entries, want %d", got, want)
	}
}

// beforeAppend returns the store with a hook that runs once, before entry n of a log is written.
func (s shared) beforeAppend(n int, hook func()) shared {
	hook = sync.OnceFunc(hook)
	return shared{s.Folder, func(write bool, key string) error {
		if write && strings.HasSuffix(key, fmt.Sprintf("/%016x", n)) {
			hook()
		}
		return nil
	}}
}

// deployed gives each named stack a plan and a record of the same name.
func deployed(t *testing.T, s *store.Store, names ...string) *store.Store {
	t.Helper()
	for _, name := range names {
		run := lock(t, s, name)
		must(t, s.SavePlan(ctx, run.Stack, "plan-"+name, []byte("{}")), run.put(name), run.release())
	}
	return s
}

func folder(s *store.Store) store.Place { return store.Place{Dir: s.Dir()} }

func move(t *testing.T, from, to store.Place) error {
	_, err := store.Move(ctx, from, to, t.Logf)
	return err
}
