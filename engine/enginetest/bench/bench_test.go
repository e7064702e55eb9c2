//go:build long

// Package bench times the real binary against baselines that do only the unavoidable work; see docs/dev/benchmarks.md. It reports ratios and
// asserts none in real time, so a busy machine fails no build. Baselines run as separate processes, to start as cold as the program.
package bench

import (
	"bytes"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"sync"
	"syscall"
	"testing"
	"time"
)

const workers = 16

var sizes = []int{1000, 10000}

// rounds of each pair; the median ratio is reported.
const rounds = 5

// buildBinary builds the program once for all benchmarks.
var buildBinary = sync.OnceValues(func() (string, error) {
	bin := filepath.Join(scratch, "reclaim")
	out, err := exec.Command("go", "build", "-o", bin, "reclaim").CombinedOutput()
	if err != nil {
		return "", fmt.Errorf("build: %w: %s", err, out)
	}
	return bin, nil
})

func binary(b *testing.B) string {
	bin, err := buildBinary()
	if err != nil {
		b.Fatal(err)
	}
	return bin
}

// filesTemplate is a stack of n small files in folder out.
func filesTemplate(n int) []byte {
	var t bytes.Buffer
	t.WriteString("Resources:\n")
	for i := range n {
		fmt.Fprintf(&t, "  File%05d:\n    Type: Std::FS::File\n    Properties:\n      Path: ./out/file-%05d.txt\n      Content: %q\n",
			i, i, content(i))
	}
	return t.Bytes()
}

func content(i int) string { return fmt.Sprintf("this is the content of file number %d\n", i) }

// A cost is what one run of the binary has taken.
type cost struct {
	wall, cpu  time.Duration
	peakMemory int64 // in bytes
}

// run runs the binary in dir.
func run(b *testing.B, dir string, args ...string) cost {
	b.Helper()
	cmd := exec.Command(binary(b), args...)
	cmd.Dir = dir
	cmd.Env = append(os.Environ(), "RECLAIM_STORE="+filepath.Join(dir, ".reclaim"), "CI=")
	began := time.Now()
	out, err := cmd.CombinedOutput()
	took := time.Since(began)
	if err != nil {
		tail := string(out[max(0, len(out)-2000):])
		b.Fatalf("reclaim %s: %v\n%s", strings.Join(args, " "), err, tail)
	}
	ended := cmd.ProcessState
	return cost{wall: took, cpu: ended.UserTime() + ended.SystemTime(), peakMemory: ended.SysUsage().(*syscall.Rusage).Maxrss * 1024}
}

// TestMain runs a baseline if the environment names one: NAME FOLDER N. It can also act as a launcher; see launch.
func TestMain(m *testing.M) {
	var err error
	switch baseline := strings.Fields(os.Getenv(envBaseline)); {
	case os.Getenv(envCostFile) != "":
		err = runAsLauncher(os.Getenv(envCostFile))
	case len(baseline) == 3:
		err = runNamedBaseline(baseline[0], baseline[1], baseline[2])
	default:
		os.Exit(runAll(m))
	}
	if err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
}

func runNamedBaseline(name, folder, size string) error {
	n, err := strconv.Atoi(size)
	if err != nil {
		return err
	}
	return map[string]func(string, int) error{bareFiles: writeAndSync, durableFiles: writeDurably, parseHash: parseAndHash}[name](folder, n)
}

// scratch is the parent of the folders that lastingDir returns.
var scratch string

func runAll(m *testing.M) int {
	var err error
	if scratch, err = os.MkdirTemp("", "reclaim-bench"); err != nil {
		fmt.Fprintln(os.Stderr, err)
		return 1
	}
	defer os.RemoveAll(scratch)
	return m.Run()
}

func median(d []time.Duration) time.Duration {
	s := slices.Sorted(slices.Values(d))
	return s[len(s)/2]
}

func medianRatio(a, b []time.Duration) float64 {
	var r []float64
	for i := range a {
		r = append(r, float64(a[i])/float64(b[i]))
	}
	slices.Sort(r)
	return r[len(r)/2]
}

// lastingDir returns a folder that outlives the benchmark, because recent deletes slow down creates on ext4 without a journal.
func lastingDir(b *testing.B) string {
	b.Helper()
	dir, err := os.MkdirTemp(scratch, "")
	if err != nil {
		b.Fatal(err)
	}
	return dir
}

func folder(b *testing.B, dir, name string) string {
	b.Helper()
	path := filepath.Join(dir, name)
	if err := os.Mkdir(path, 0o755); err != nil {
		b.Fatal(err)
	}
	return path
}

func write(t testing.TB, path string, data []byte) {
	t.Helper()
	if err := os.WriteFile(path, data, 0o644); err != nil {
		t.Fatal(err)
	}
}
