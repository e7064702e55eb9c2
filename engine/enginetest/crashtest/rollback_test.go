//go:build crash

package crashtest

import (
	"os"
	"time"

	"reclaim/engine/model/record"
	"reclaim/providers/awssim"
)

func (w *world) lastDeploy() (id string) {
	w.t.Helper()
	var last time.Time
	w.reads(func(v record.View, of record.StackID) error {
		list, err := v.Runs(of)
		for _, run := range list {
			if run.Verb == "deploy" && run.Began.After(last) {
				id, last = run.ID, run.Began
			}
		}
		return err
	})
	if id == "" {
		w.t.Fatal("no deploy was recorded")
	}
	return id
}

// rollbackArgs are the arguments of a rollback, with every approval that it needs.
func (w *world) rollbackArgs(runID string) []string {
	w.t.Helper()
	args := append([]string{"rollback", runID}, append(w.consent(), "--allow-delete", "*")...)
	for _, r := range w.records() {
		if (r.ID == "OrdersLogs" || r.ID == "OrdersTable") && r.CreatedBy == runID {
			args = append(args, "--allow-data-loss", r.ID)
		}
	}
	if !w.undoUpdates {
		args = append(args, "--undo-updates=false")
	}
	return args
}

// shareStore gives the world a team's store. Its bucket is a folder of the world, so that it is saved and restored with it.
func (w *world) shareStore() {
	w.t.Helper()
	must(w.t, os.Mkdir(w.path("bucket"), 0o700))
	w.team = "file://" + w.path("bucket")
	w.exits(0, "store", "init", "--yes")
}

// stick replaces the role while the function's update fails, so the old role stays.
func (w *simWorld) stick(name string) {
	w.t.Helper()
	w.sim.AddFault(awssim.Fault{Operation: "UpdateFunctionConfiguration", Kind: awssim.Denied})
	w.exits(1, w.verb(name)...)
	if got := w.cloud.objects(w.t); len(got) != len(w.cloud.whole())+2 {
		w.t.Fatalf("the cloud holds %v, want two roles and two attachments", got)
	}
}

// finishRollback reruns the rollback and checks that the earlier state is back.
func (w *world) finishRollback(sc scenario) {
	w.t.Helper()
	w.rerun("rollback")
	if sc.failed != "" {
		w.wantAsDeployed(sc.before[len(sc.before)-1])
		return
	}
	if sc.stuck == "" {
		w.wantEnd("rollback")
		return
	}
	w.finish(sc.before[len(sc.before)-1]) // the function's update, which was refused, is still on its record
}

// wantAsDeployed checks that a template has nothing to change, not even an output, and that each resource exists once.
func (w *world) wantAsDeployed(name string) {
	w.t.Helper()
	w.use(name)
	w.exits(0, "plan", "orders.yaml", "--detailed-exitcode")
	w.wantOnce()
}
