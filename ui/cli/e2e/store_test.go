package e2e

import (
	"errors"
	"os"
	"path/filepath"
	"strings"
	"testing"
)

// S36: the run stops, writes an emergency file and exits 6. Recovery reads that file.
func TestAStoreThatCannotBeWrittenStopsTheRun(t *testing.T) {
	t.Parallel()
	for _, form := range []string{"text", "json"} {
		t.Run(form, func(t *testing.T) {
			t.Parallel()
			w := newSlowWorld(t)
			var more []string
			if form == "json" {
				more = []string{"--json"}
			}
			p, release := w.waiting(more...)
			db := w.path(".reclaim/store.db")
			must(t, hideStore(db))
			release()
			r := p.result()
			if r.code != 6 {
				t.Fatalf("exit %d, want 6\nstdout: %s\nstderr: %s", r.code, r.stdout, r.stderr)
			}
			if w.sent("CreateRole") != 1 || w.sent("PutRolePolicy") != 0 || w.sent("CreateApi") > w.before("CreateApi", "CreateRole") {
				t.Errorf("changing calls were sent after the store was lost: %d in all", w.changes())
			}
			path := w.emergency(r, form)
			b, err := os.ReadFile(path)
			must(t, err)
			role := w.sim.State().Roles[0]
			wants(t, "the emergency file", string(b), role.Name, role.ID, role.Tags["reclaim:nonce"], role.Tags["reclaim:store"])
			if info, err := os.Stat(path); err != nil || info.Mode().Perm() != 0o600 {
				t.Errorf("the emergency file's mode is %v, %v; want 0600", info.Mode(), err)
			}

			must(t, restoreStore(db))
			out := w.exits(0, "status")
			wants(t, "the next command's stderr", out.stderr, filepath.Base(path))
			left := w.status()
			if left.Lock == nil || left.Lock.Alive != "no" || len(left.Uncertain) != 1 {
				t.Fatalf("the store holds %+v, want the lock of the dead run and one uncertain create", left)
			}
			wants(t, "recover", w.wantsOurs(), "--take-lock "+left.Lock.RunID)
			w.exits(0, "recover", "checkout", "--take-lock", left.Lock.RunID, "--yes", "--scope", scope)
			if exists(path) || !exists(path+".imported") {
				t.Errorf("the emergency file waits still: %v; imported: %v", exists(path), exists(path+".imported"))
			}
			if after := w.status(); after.Lock != nil || len(after.Uncertain) > 0 || w.sent("CreateRole") != 1 {
				t.Errorf("after recover: %+v, CreateRole sent %d times", after, w.sent("CreateRole"))
			}
			if out := w.exits(0, "status"); strings.Contains(out.stderr, "emergency") {
				t.Errorf("an imported file is announced again: %s", out.stderr)
			}
		})
	}
}

// hideStore replaces the store's file with a folder, until restoreStore.
func hideStore(db string) error { return errors.Join(os.Rename(db, db+".kept"), os.Mkdir(db, 0o700)) }

func restoreStore(db string) error { return errors.Join(os.Remove(db), os.Rename(db+".kept", db)) }

// before counts the requests of an operation that came before the first of another.
func (w *world) before(operation, first string) int {
	n := 0
	for _, r := range w.sim.Log() {
		switch r.Operation {
		case first:
			return n
		case operation:
			n++
		}
	}
	return n
}

// emergency returns the emergency file's path from the end of the output.
func (w *world) emergency(r result, form string) string {
	w.t.Helper()
	if form == "json" {
		var o struct{ Emergency string }
		r.decode(w.t, &o)
		return o.Emergency
	}
	lines := strings.Split(strings.TrimRight(r.stdout, "\n"), "\n")
	return strings.TrimSpace(lines[len(lines)-1])
}
