//go:build long

package bench

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"testing/synctest"

	"reclaim/engine/enginetest/rig"
	"reclaim/engine/enginetest/testtool"
	"reclaim/engine/support/invariant"
	"reclaim/providers/awssim"
)

// work is what one command has done, in counts that do not depend on the machine.
type work struct {
	allocated    uint64 // in bytes
	gitProcesses int
}

// growthBudgets say how many times the bytes a command may allocate for eight times the stacks. They are 15% to 20% above
// what was measured. That exceeds 8, because each run lists all stacks of its command, and each plan copies the records
// of the other stacks. If a change exceeds a budget, profile the command, instead of raising the budget.
var growthBudgets = map[string]float64{"status": 12, "history": 13, "plan": 12, "deploy": 15, "rollback": 15}

// Work that each stack repeats for all other stacks shows in what a command allocates.
func TestMoreStacksCostABudgetAndNoMoreGitProcesses(t *testing.T) {
	const few, many = 5, 40
	useCloudAt(t, "http://127.0.0.1:9")
	small := workOfApp(t, few)
	for command, large := range workOfApp(t, many) {
		growth := float64(large.allocated) / float64(small[command].allocated)
		t.Logf("%s: %.1f times the bytes, and %d git processes", command, growth, large.gitProcesses)
		if growth > growthBudgets[command] {
			t.Errorf("%s is over its budget of %g", command, growthBudgets[command])
		}
		if large.gitProcesses != small[command].gitProcesses {
			t.Errorf("%s starts only %d git processes for %d stacks", command, small[command].gitProcesses, few)
		}
	}
}

// workOfApp releases an edit of every stack of an app, and rolls it back. It returns the work of each command.
func workOfApp(t *testing.T, size int) map[string]work {
	done := map[string]work{}
	dir := t.TempDir()
	t.Chdir(dir)
	testtool.Git(t, dir, "init", "--quiet")
	commit := func(timeout int) {
		app := "stacks:\n"
		for i := range size {
			template := fmt.Sprintf("s%d.yaml", i)
			app += fmt.Sprintf("  s%d: {template: %s}\n", i, template)
			write(t, template, fmt.Appendf(nil, "Resources: {Jobs: {Type: AWS::SQS::Queue, Properties: {VisibilityTimeout: %d}}}", timeout))
		}
		write(t, "reclaim.yaml", []byte(app))
		testtool.Git(t, dir, "add", "*.yaml")
		testtool.Git(t, dir, "commit", "--quiet", "--message", "Release")
	}
	synctest.Test(t, func(t *testing.T) {
		cloud := invariant.Must(awssim.New(awssim.Config{ID: "sim-bench"}))
		measure := func(args ...string) {
			trace := filepath.Join(t.TempDir(), "trace")
			write(t, trace, nil)
			t.Setenv("GIT_TRACE", trace)
			defer makePoolsPredictable()()
			before := allocatedSoFar()
			succeedIn(t, rig.NewApp(dir, cloud).Env, args)
			allocated := allocatedSoFar() - before
			done[args[0]] = work{allocated, strings.Count(string(invariant.Must(os.ReadFile(trace))), "built-in: git")}
		}
		for _, timeout := range []int{30, 40} {
			commit(timeout)
			measure("deploy", "reclaim.yaml", "--yes", "--scope", cloudScope)
		}
		measure("rollback", "s0", "--release", "--yes", "--scope", cloudScope)
		measure("status")
		measure("history")
		measure("plan", "reclaim.yaml")
	})
	if done["deploy"].gitProcesses == 0 {
		t.Fatal("git has traced no process")
	}
	return done
}
