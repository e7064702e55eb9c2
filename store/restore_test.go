package store_test

import (
	"os"
	"slices"
	"testing"
	"time"

	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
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
	must(t, lock(t, s, "a").drop("a"))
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

// S59: what later runs recorded and did not delete gets a note, also in a stack that began later.
func TestRestoreNotesLaterResources(t *testing.T) {
	t.Parallel()
	team, then, to := newShared(t), time.Now().Add(-time.Hour), store.Place{Dir: t.TempDir()}
	s := deployed(t, team.machine(t), "a")
	for _, entry := range team.files(t, "log/*/*") {
		must(t, os.Chtimes(entry, then, then))
	}
	run := lock(t, deployed(t, s, "b"), "a")
	write := func(id, name string, gen int, status record.Status, dropped bool) {
		r := record.Record{Stack: run.Stack, ID: id, Gen: gen, Type: "T", Status: status, Key: resource.Key{"Name": name}}
		must(t, run.Write(ctx, run.Fence, func(tx record.Tx) error { return tx.PutRecord(&r, record.Step{Name: "put"}) }))
		if dropped {
			must(t, run.Write(ctx, run.Fence, func(tx record.Tx) error { return tx.DropRecord(&r, nil, record.Step{Name: "drop"}) }))
		}
	}
	write("a", "a", 2, record.Created, false) // the same object
	write("a", "replacement", 3, record.Created, false)
	write("deleted", "deleted", 1, record.Deleting, true)
	write("forgotten", "forgotten", 1, record.Created, true)
	_, err := store.Restore(ctx, team.place(t), to, then.Add(time.Minute), t.Logf)
	must(t, err)
	var noted []string
	for _, stack := range stacksOf(t, openPlace(t, to)) {
		for _, tombstone := range stack.Tombstones {
			if tombstone.Lost() {
				noted = append(noted, tombstone.Key["Name"])
			}
		}
	}
	if want := []string{"replacement", "forgotten", "b"}; !slices.Equal(noted, want) {
		t.Errorf("noted %v, want %v", noted, want)
	}
}

// Damage may be the reason for a restore.
func TestRestoreWarnsOfLaterDamage(t *testing.T) {
	t.Parallel()
	team, then, warned := newShared(t), time.Now().Add(-time.Hour), false
	deployed(t, team.machine(t), "a")
	entries := team.files(t, "log/*/*")
	must(t, os.Chtimes(entries[0], then, then), os.WriteFile(entries[len(entries)-1], []byte("damaged"), 0o600))
	_, err := store.Restore(ctx, team.place(t), store.Place{Dir: t.TempDir()}, then.Add(time.Minute), func(string, ...any) { warned = true })
	if err != nil || !warned {
		t.Errorf("error %v, warned %v", err, warned)
	}
}
