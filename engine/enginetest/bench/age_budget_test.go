//go:build long

package bench

import (
	"context"
	"os"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"unsafe"

	"reclaim/engine/app/workspace"
	"reclaim/engine/enginetest/rig"
	"reclaim/engine/model/record"
	"reclaim/engine/support/invariant"
	"reclaim/providers/awssim"
	"reclaim/ui/cli"
)

// releaseBudgets say how many bytes a further release of three stacks may add to a command, with a fifth of a destroyed
// preview. They are 5% to 20% above what was measured, and include the second decoding by the store's guard.
// If a change exceeds a budget, profile the command and remove waste, instead of raising the budget.
var releaseBudgets = map[string]int64{
	"status":          77_000,
	"history":         105_000,
	"orphans":         92_000,
	"orphans --check": 315_000,
	"plan":            80_000,
	"deploy":          100_000,
	"rollback":        120_000,
}

// Copying all runs inside a loop, or decoding them again, shows in what a command allocates.
func TestAgeCostsOneDecodingAndABudgetForEachRelease(t *testing.T) {
	const few, many = 40, 160
	useCloudAt(t, "http://127.0.0.1:9")
	young := allocatedAfter(t, few)
	old := allocatedAfter(t, many)
	for command, budget := range releaseBudgets {
		each := (old[command] - young[command]) / (many - few)
		t.Logf("%s: %d bytes for each release", command, each)
		if each > budget {
			t.Errorf("%s is over its budget of %d", command, budget)
		}
	}
}

// allocatedAfter returns the bytes that each command allocates in a project of some age.
func allocatedAfter(t *testing.T, releases int) map[string]int64 {
	allocated := map[string]int64{}
	dir := t.TempDir()
	t.Chdir(dir)
	synctest.Test(t, func(t *testing.T) {
		cloud := invariant.Must(awssim.New(awssim.Config{ID: "sim-bench"}))
		p := agedProject{TB: t, dir: dir, succeed: func(args ...string) string { return runInProcess(t, dir, cloud, args) }}
		p.age(releases, releases/5)
		for _, command := range append([]string{"orphans --check"}, agedCommands...) {
			args := p.prepare(command)
			restore := makePoolsPredictable()
			before := allocatedSoFar()
			p.succeed(args...)
			allocated[command] = int64(allocatedSoFar() - before)
			restore()
		}
	})
	return allocated
}

// runInProcess runs a command that must succeed and must decode no old row twice. It returns the command's output.
func runInProcess(t *testing.T, dir string, cloud *awssim.Server, args []string) string {
	t.Helper()
	rows := &decodedRows{texts: map[rowID]string{}, repeated: map[rowID]bool{}}
	env := rig.NewApp(dir, cloud).Env
	open := env.OpenStore
	env.OpenStore = func(location string, o workspace.StoreOptions) (workspace.Store, error) {
		st, err := open(location, o)
		if err != nil {
			return nil, err
		}
		return watchedStore{st, rows}, nil
	}
	output := succeedIn(t, env, args)
	for row := range rows.repeated {
		t.Errorf("%s has decoded %d rows twice, such as %+v", args, len(rows.repeated), row)
		break
	}
	return output
}

// succeedIn runs a command that must succeed, and returns its output.
func succeedIn(t *testing.T, env workspace.Env, args []string) string {
	t.Helper()
	var stdout, stderr strings.Builder
	program := cli.App{Env: env, Stdin: strings.NewReader(""), Stdout: &stdout, Stderr: &stderr,
		Signals: func() (<-chan os.Signal, func()) { return nil, func() {} }}
	exit := program.Run(t.Context(), args)
	if exit != 0 {
		t.Fatalf("%s: exit %d\n%s%s", args, exit, &stdout, &stderr)
	}
	return stdout.String()
}

// decodedRows finds the rows that were decoded twice. Each decoding allocates new strings, whereas a copy of a row
// shares its strings with the original.
type decodedRows struct {
	mu       sync.Mutex
	texts    map[rowID]string // one string of each row, as it was first read
	repeated map[rowID]bool
}

type rowID struct {
	table, stack string
	number       uint64
}

func (d *decodedRows) note(row rowID, text string) {
	d.mu.Lock()
	defer d.mu.Unlock()
	first, isKnown := d.texts[row]
	if !isKnown {
		d.texts[row] = text
	} else if unsafe.StringData(first) != unsafe.StringData(text) {
		d.repeated[row] = true
	}
}

type watchedStore struct {
	workspace.Store
	rows *decodedRows
}

func (s watchedStore) Read(ctx context.Context, read func(record.View) error) error {
	return s.Store.Read(ctx, func(v record.View) error { return read(watchedView{v, s.rows}) })
}

type watchedView struct {
	record.View
	rows *decodedRows
}

func (v watchedView) Runs(id record.StackID) ([]record.Run, error) {
	runs, err := v.View.Runs(id)
	for i := range runs {
		if runs[i].Owner.User == copiedUser { // The row of the command's own run changes.
			v.rows.note(rowID{"runs", id.Name, runs[i].Epoch}, runs[i].ID)
		}
	}
	return runs, err
}

func (v watchedView) Tombstones(id record.StackID) ([]record.Tombstone, error) {
	tombstones, err := v.View.Tombstones(id)
	for i := range tombstones {
		v.rows.note(rowID{"tombstones", id.Name, tombstones[i].Seq}, tombstones[i].ID)
	}
	return tombstones, err
}

func (v watchedView) Steps(id record.StackID, from uint64, limit int) ([]record.Step, error) {
	steps, err := v.View.Steps(id, from, limit)
	for i := range steps {
		v.rows.note(rowID{"journal", id.Name, steps[i].Seq}, steps[i].Name)
	}
	return steps, err
}
