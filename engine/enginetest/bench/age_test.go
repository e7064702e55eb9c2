//go:build long

package bench

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
	"testing"
	"time"

	"reclaim/engine/support/lists"
	"reclaim/providers/awssim"
)

const ageRounds = 3

// BenchmarkAge divides the program's CPU time and peak memory after 1,500 releases and 300 destroyed previews by those
// after 30 and 10. docs/dev/benchmarks.md has the targets.
func BenchmarkAge(b *testing.B) {
	for b.Loop() {
		young := costsAfter(b, 30, 10)
		old := costsAfter(b, 1500, 300)
		for _, command := range agedCommands {
			before := lowest(young[command])
			after := lowest(old[command])
			b.ReportMetric(after.cpu.Seconds(), "s/"+command)
			b.ReportMetric(float64(after.cpu)/float64(before.cpu), "x/"+command)
			b.ReportMetric(float64(after.peakMemory)/1e6, "MB/"+command)
			b.ReportMetric(float64(after.peakMemory)/float64(before.peakMemory), "xMB/"+command)
		}
	}
}

// costsAfter runs each of agedCommands several times in a project of some age.
func costsAfter(b *testing.B, releases, previews int) map[string][]cost {
	startCloud(b, awssim.Config{Scale: 0.001})
	dir := b.TempDir()
	p := agedProject{TB: b, dir: dir, succeed: func(args ...string) string {
		output, _ := launch(b, dir, args...)
		return output
	}}
	p.age(releases, previews)
	costs := map[string][]cost{}
	for range ageRounds {
		for _, command := range agedCommands {
			_, took := launch(b, dir, p.prepare(command)...)
			costs[command] = append(costs[command], took)
		}
	}
	return costs
}

// lowest returns the lowest CPU time and the lowest peak, because other work on the machine only adds to them.
func lowest(costs []cost) cost {
	return cost{
		cpu:        slices.Min(lists.Map(costs, func(c cost) time.Duration { return c.cpu })),
		peakMemory: slices.Min(lists.Map(costs, func(c cost) int64 { return c.peakMemory })),
	}
}

// envCostFile makes the test binary a launcher, and names the file for the cost of the launched command.
const envCostFile = "RECLAIM_BENCH_COST_FILE"

// launch is run with a small process in between. Linux counts the parent's peak memory in a child's, and this process
// has had a whole export in memory.
func launch(b *testing.B, dir string, args ...string) (output string, took cost) {
	b.Helper()
	self, err := os.Executable()
	if err != nil {
		b.Fatal(err)
	}
	costFile := filepath.Join(scratch, "cost")
	cmd := exec.Command(self, append([]string{binary(b)}, args...)...)
	cmd.Dir = dir
	cmd.Env = append(os.Environ(), "RECLAIM_STORE="+filepath.Join(dir, ".reclaim"), "CI=", envCostFile+"="+costFile)
	out, err := cmd.CombinedOutput()
	if err != nil {
		b.Fatalf("reclaim %s: %v\n%s", strings.Join(args, " "), err, out[max(0, len(out)-2000):])
	}
	written, err := os.ReadFile(costFile)
	if err == nil {
		_, err = fmt.Sscan(string(written), &took.cpu, &took.peakMemory)
	}
	if err != nil {
		b.Fatal(err)
	}
	return string(out), took
}

// runAsLauncher runs the command in the process's arguments, and writes the command's cost to a file.
func runAsLauncher(costFile string) error {
	cmd := exec.Command(os.Args[1], os.Args[2:]...)
	cmd.Stdout = os.Stdout
	cmd.Stderr = os.Stderr
	if err := cmd.Run(); err != nil {
		return err
	}
	ended := cmd.ProcessState
	cpu := ended.UserTime() + ended.SystemTime()
	return os.WriteFile(costFile, fmt.Append(nil, int64(cpu), ended.SysUsage().(*syscall.Rusage).Maxrss*1024), 0o600)
}
