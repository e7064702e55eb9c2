package deploy_test

import (
	"os"
	"path/filepath"
	"testing"

	"reclaim/engine/deploy"
	"reclaim/engine/model/action"
	"reclaim/engine/model/event"
	"reclaim/engine/model/record"
	"reclaim/engine/planner"
	"reclaim/providers"
)

func note(text string) string {
	return stack("  Note: {Type: Std::FS::File, Properties: {Path: out/note, Content: " + text + "}}\n")
}

// switchTo continues with the same store in a checkout on a machine.
func (w *world) switchTo(machine, dir string) {
	cloud := w.connect(providers.Config{Machine: machine})
	w.cloud, w.dir = cloud, dir
}

// deployNote deploys with --yes alone, and checks the planned action.
func deployNote(t *testing.T, w *world, text string, want action.Kind) {
	t.Helper()
	g := w.graph(note(text))
	p := w.plan(g)
	if len(p.Items) != 1 || p.Items[0].Action != want {
		t.Fatalf("want one %s, got %+v", want, p.Items)
	}
	if want != action.Blocked {
		wantDone(t, w.run(deploy.Request{Plan: p, Graph: g, Approvals: yes(p)}))
		w.wantNoop(note(text))
	}
}

func wantNote(t *testing.T, dir, want string) {
	t.Helper()
	if got, err := os.ReadFile(filepath.Join(dir, "out/note")); string(got) != want {
		t.Errorf("the file has %q (%v), want %q", got, err, want)
	}
}

// S58
func TestEachCheckoutWritesItsOwnFiles(t *testing.T) {
	for _, machine := range []string{"laptop", "runner"} {
		t.Run(machine, func(t *testing.T) {
			w, first, second := newWorld(t), t.TempDir(), t.TempDir()
			w.switchTo("laptop", first)
			deployNote(t, w, "one", action.Create)
			w.switchTo(machine, second)
			deployNote(t, w, "two", action.Create)
			wantNote(t, first, "one")
			w.switchTo("laptop", first)
			deployNote(t, w, "three", action.Reclaim)
			wantNote(t, first, "three")
			wantNote(t, second, "two")

			must(t, os.WriteFile(filepath.Join(second, "out/note"), []byte("edited"), 0o644))
			w.switchTo(machine, second)
			deployNote(t, w, "three", action.Blocked)
		})
	}
}

// S58
func TestAMovedCheckoutKeepsItsFiles(t *testing.T) {
	w, before, after := newWorld(t), t.TempDir(), filepath.Join(t.TempDir(), "moved")
	w.switchTo("laptop", before)
	deployNote(t, w, "one", action.Create)
	must(t, os.Rename(before, after))
	w.switchTo("laptop", after)
	deployNote(t, w, "one", action.Reclaim)
	wantDone(t, w.destroy())
	wantNote(t, after, "")
}

// S58
func TestAnotherMachinesFileStopsNeitherDriftNorDestroy(t *testing.T) {
	w := newWorld(t)
	deployNote(t, w, "one", action.Create)
	w.switchTo("runner", w.dir)
	d, err := planner.FindDrift(t.Context(), w.planEnv(), w.stack)
	if must(t, err); len(d.Items) != 0 || len(d.Notes) != 1 {
		t.Errorf("drift: %+v", d)
	}
	if o := w.destroy(); result(o, "Note") != event.Kept {
		t.Errorf("destroy: %s", problems(o))
	}
	wantNote(t, w.dir, "one")
}

// S58
func TestRecoverLeavesAnUnfinishedFileThatIsOutOfReach(t *testing.T) {
	for _, machine := range []string{"runner", "laptop"} {
		t.Run(machine, func(t *testing.T) {
			w, lost := newWorld(t), t.TempDir()
			w.switchTo("runner", lost)
			deployNote(t, w, "one", action.Create)
			lock, err := w.store.Acquire(t.Context(), record.Lock{Stack: w.stack, RunID: "e-dead"})
			must(t, err)
			must(t, w.store.Write(t.Context(), record.Fence{Stack: w.stack, RunID: "e-dead", Epoch: lock.Epoch}, func(tx record.Tx) error {
				r, _, _ := tx.Record(w.stack, "Note", 1)
				r.Status = record.Creating
				return tx.PutRecord(&r, record.Step{Name: record.StepCreating("Note", 1)})
			}))
			must(t, os.RemoveAll(lost))
			w.switchTo(machine, t.TempDir())
			o, err := deploy.Recover(t.Context(), w.env(), deploy.RecoverRequest{Stack: w.stack, TakeLock: "e-dead", Auto: true})
			must(t, err)
			wantDone(t, o)
			wantNote(t, lost, "")
			deployNote(t, w, "one", action.Create)
		})
	}
}
