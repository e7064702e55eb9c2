package store_test

import (
	"bytes"
	"encoding/json"
	"os"
	"path/filepath"
	"testing"

	"reclaim/engine/model/record"
	"reclaim/engine/model/value"
	"reclaim/store"
)

func TestNoFileHoldsTheTextOfASensitiveValue(t *testing.T) { // S32
	t.Parallel()
	const secret = "hunter2hunter2"
	s := newStore(t)
	f := lockStack(t, s)
	sealer, err := s.SealerOf(ctx, stack)
	must(t, err)
	plain := value.Map{"Password": value.Of(secret).AsSensitive(), "Users": value.Of([]any{
		value.Of(map[string]any{"Token": value.Of("token-" + secret).AsSensitive()})})}
	for i, params := range []value.Map{plain, sealer.SealMap(plain)} {
		r := fileRecord(stack, i)
		r.Params, r.Pending, r.Output, r.Intent.Params = params, params, params, params
		r.Former = []record.Intent{*r.Intent}
		must(t, s.Write(ctx, f, func(t record.Tx) error { return t.PutRecord(&r, record.Step{Name: "s"}) }))
	}
	plan, err := json.Marshal(plain)
	must(t, err)
	must(t, s.SavePlan(ctx, stack, "p", plan), s.Close())
	all := 0
	err = filepath.WalkDir(s.Dir(), func(path string, d os.DirEntry, err error) error {
		if err != nil || d.IsDir() {
			return err
		}
		b, err := os.ReadFile(path)
		all += bytes.Count(b, []byte("Password"))
		if bytes.Contains(b, []byte(secret)) {
			t.Errorf("%s holds it", path)
		}
		return err
	})
	if err != nil || all == 0 {
		t.Errorf("%v; the records were found %d times", err, all)
	}
}

func TestTheHashKeyPersistsAndItsLossIsReported(t *testing.T) { // S32
	t.Parallel()
	s := newStore(t)
	one, err := s.SealerOf(ctx, stack)
	if err != nil || !one.HasKey() {
		t.Fatalf("key %v, error %v", one.HasKey(), err)
	}
	secret := value.Of("hunter2hunter2").AsSensitive()
	two, err := openStore(t, s.Dir(), store.Options{}).SealerOf(ctx, stack)
	must(t, err)
	if equal, ok := two.Matches(one.Seal(secret), secret); !equal || !ok {
		t.Errorf("equal %v, comparable %v", equal, ok)
	}
	key := filepath.Join(s.Dir(), "hash.key")
	must(t, os.WriteFile(key, []byte("short"), 0o600))
	if _, err := s.SealerOf(ctx, stack); err == nil {
		t.Error("half a key was taken")
	}
	must(t, os.Remove(key))
	notes := 0
	none, err := openStore(t, s.Dir(), store.Options{Create: true, Log: func(string, ...any) { notes++ }}).SealerOf(ctx, stack)
	if err != nil || none.HasKey() || notes != 1 {
		t.Errorf("key %v, error %v, notes %d", none.HasKey(), err, notes)
	}
}

// hashIn returns the hash of one secret under a stack's key, or "" without the key.
func hashIn(t *testing.T, s *store.Store, name string) string {
	t.Helper()
	sealer, err := s.SealerOf(ctx, named(name))
	must(t, err)
	return sealer.Sum([]byte("hunter2"))
}

func TestCopiedStoreNeverUsesAnotherKey(t *testing.T) { // S32
	t.Parallel()
	original, other := deployed(t, newStore(t), "a"), newStore(t)
	must(t, other.Close(), os.Remove(dbFile(other.Dir())))
	_, err := original.Backup(ctx, dbFile(other.Dir()), "")
	must(t, err)
	copied := openPlace(t, folder(other))
	if hashIn(t, copied, "a") != "" {
		t.Error("it compares secrets with the folder's key")
	}
	own, ownErr := copied.ExportKeys(ctx)
	right, rightErr := original.ExportKeys(ctx)
	must(t, ownErr, rightErr, os.WriteFile(filepath.Join(other.Dir(), "hash.key"), append(own, right...), 0o600))
	if hashIn(t, copied, "a") != hashIn(t, original, "a") {
		t.Error("it ignores the appended key")
	}
}
