package store_test

import (
	"os"
	"slices"
	"testing"
	"time"

	"reclaim/store"
)

func TestRestoreReplaysUpToATime(t *testing.T) { // S4
	t.Parallel()
	team, then := newShared(t), time.Now().Add(-time.Hour)
	s := deployed(t, team.machine(t), "a")
	want := stacksOf(t, s)
	for _, entry := range team.files(t, "log/*/*") {
		must(t, os.Chtimes(entry, then, then))
	}
	must(t, lock(t, deployed(t, s, "b"), "a").drop("a"))
	for _, to := range []store.Place{emptyShared(t).place(t), {Dir: t.TempDir()}} {
		restore := func(until time.Time) error {
			_, err := store.Restore(ctx, team.place(t), to, until, t.Logf)
			return err
		}
		if restore(then.Add(-time.Minute)) == nil {
			t.Fatal("restored an empty store")
		}
		must(t, restore(then.Add(time.Minute)))
		if restore(time.Now()) == nil {
			t.Error("restored over a store")
		}
		restored := openPlace(t, to)
		wantStacks(t, restored, want)
		e := decoded(t, exported(t, restored))
		if e.Store == s.ID() || !slices.Equal(e.Ancestors, []string{s.ID()}) || hashIn(t, restored, "a") != hashIn(t, s, "a") {
			t.Errorf("ID %s, ancestors %v, or another key", e.Store, e.Ancestors)
		}
	}
}

// An entry that was put back from a backup has a new time.
func TestRestoreReadsPastARepairedEntry(t *testing.T) {
	t.Parallel()
	team, then, to := newShared(t), time.Now().Add(-time.Hour), store.Place{Dir: t.TempDir()}
	want := stacksOf(t, deployed(t, team.machine(t), "a"))
	for _, entry := range slices.Delete(team.files(t, "log/*/*"), 1, 2) {
		must(t, os.Chtimes(entry, then, then))
	}
	_, err := store.Restore(ctx, team.place(t), to, then.Add(time.Minute), t.Logf)
	must(t, err)
	wantStacks(t, openPlace(t, to), want)
}
