//go:build long

package bench

import (
	"os"
	"path/filepath"
	"runtime"
	"runtime/debug"
	"testing"

	"reclaim/engine/app/prepare"
	"reclaim/engine/deploy"
	"reclaim/engine/enginetest/rig"
)

// planBudget is how many bytes an unchanged file may add to a plan. It is a little above what was measured.
// If a change exceeds the budget, profile the plan and remove waste, instead of raising the budget.
const planBudget = 34_000

// The time of a large plan follows what it allocates. Unlike the time, that can be checked on a busy machine.
func TestAnUnchangedResourceAllocatesWithinItsBudget(t *testing.T) {
	const few, many = 200, 700
	each := (allocatedByPlan(t, many) - allocatedByPlan(t, few)) / (many - few)
	t.Logf("%d bytes for each file", each)
	if each > planBudget {
		t.Errorf("that is over the budget of %d", planBudget)
	}
}

// allocatedByPlan deploys n files, and returns the bytes that planning them again allocates.
func allocatedByPlan(t *testing.T, n int) uint64 {
	dir := t.TempDir()
	request := rig.Request{Target: filepath.Join(dir, "files.yaml")}
	if err := os.WriteFile(request.Target, filesTemplate(n), 0o644); err != nil {
		t.Fatal(err)
	}
	deployAll(t, dir, request)

	a := rig.NewApp(dir, nil)
	defer a.Close()
	restore := makePoolsPredictable()
	defer restore()
	before := allocatedSoFar()
	change, err := rig.Plan(t.Context(), a, request)
	if err != nil || change.Plan.HasChanges() {
		t.Fatalf("want a plan without changes: %v", err)
	}
	return allocatedSoFar() - before
}

// makePoolsPredictable empties every sync.Pool, stops the garbage collector, and limits the process to one processor.
// Otherwise the reuse of a large pooled buffer depends on when a collection runs, and on which processor asks for it.
func makePoolsPredictable() (restore func()) {
	processors := runtime.GOMAXPROCS(1)
	percent := debug.SetGCPercent(-1)
	runtime.GC()
	runtime.GC() // A pool keeps its items for one collection.
	return func() {
		debug.SetGCPercent(percent)
		runtime.GOMAXPROCS(processors)
	}
}

func deployAll(t *testing.T, dir string, request rig.Request) {
	a := rig.NewApp(dir, nil)
	defer a.Close()
	change, err := rig.Plan(t.Context(), a, request)
	if err != nil {
		t.Fatal(err)
	}
	result, err := rig.Apply(t.Context(), a, change, rig.Approved(change), prepare.Control{})
	if err != nil || result.Exit != deploy.ExitDone {
		t.Fatalf("%v: %s", err, result.Summary)
	}
}

func allocatedSoFar() uint64 {
	var stats runtime.MemStats
	runtime.ReadMemStats(&stats)
	return stats.TotalAlloc
}
