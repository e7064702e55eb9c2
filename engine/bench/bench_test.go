// Package bench times the real binary against baselines that do only the unavoidable work; see docs/performance.md. It reports ratios and
// asserts none, so a busy machine fails no build. Baselines run as separate processes, to start as cold as the program.
package bench

import (
	"bytes"
	"crypto/sha256"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"slices"
	"strconv"
	"strings"
	"sync"
	"sync/atomic"
	"syscall"
	"testing"
	"time"

	"reclaim/engine/resource"
	"reclaim/engine/template"
	"reclaim/providers"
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
		fmt.Fprintf(&t, "  File%05d:\n    Type: Std::FS::File\n    Properties:\n      Path: ./out/file-%05d.txt\n      Content: %q\n", i, i, content(i))
	}
	return t.Bytes()
}

func content(i int) string { return fmt.Sprintf("this is the content of file number %d\n", i) }

// run runs the binary in dir and returns wall time and peak memory in bytes.
func run(b *testing.B, dir string, args ...string) (time.Duration, int64) {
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
	return took, cmd.ProcessState.SysUsage().(*syscall.Rusage).Maxrss * 1024
}

// Baseline names, passed in the environment.
const (
	envBaseline  = "RECLAIM_BENCH_BASELINE"
	bareFiles    = "write+sync" // syncs only the files, so a power cut may lose their names
	durableFiles = "durable"    // also syncs the folder, as fsync(2) requires
	parseHash    = "parse+hash"
)

// TestMain runs a baseline if the environment names one: NAME FOLDER N.
func TestMain(m *testing.M) {
	words := strings.Fields(os.Getenv(envBaseline))
	if len(words) != 3 {
		os.Exit(runAll(m))
	}
	n, err := strconv.Atoi(words[2])
	if err == nil {
		err = map[string]func(string, int) error{bareFiles: writeAndSync, durableFiles: writeDurably, parseHash: parseAndHash}[words[0]](words[1], n)
	}
	if err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
}

// scratch is the parent of the folders that kept returns.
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

// baseline runs in its own process. It gets more scheduler slots than CPUs, because a blocking sync occupies one.
func baseline(b *testing.B, name, dir string, n int) time.Duration {
	b.Helper()
	cmd := exec.Command(os.Args[0])
	cmd.Env = append(os.Environ(), fmt.Sprintf("%s=%s %s %d", envBaseline, name, dir, n), "GOMAXPROCS=16")
	began := time.Now()
	if out, err := cmd.CombinedOutput(); err != nil {
		b.Fatalf("baseline %s: %v\n%s", name, err, out)
	}
	return time.Since(began)
}

// eachFile calls write for n files with as many workers as the deploy has.
func eachFile(n int, write func(i int) error) error {
	next := make(chan int)
	var wg sync.WaitGroup
	var failed atomic.Value
	for range workers {
		wg.Go(func() {
			for i := range next {
				if err := write(i); err != nil {
					failed.Store(err)
				}
			}
		})
	}
	for i := range n {
		next <- i
	}
	close(next)
	wg.Wait()
	err, _ := failed.Load().(error)
	return err
}

func name(dir string, i int) string { return filepath.Join(dir, fmt.Sprintf("file-%05d.txt", i)) }

func writeAndSync(dir string, n int) error {
	return eachFile(n, func(i int) error { return writeOne(dir, i) })
}

func writeOne(dir string, i int) error {
	f, err := os.OpenFile(name(dir, i), os.O_CREATE|os.O_EXCL|os.O_WRONLY, 0o644)
	if err != nil {
		return err
	}
	_, err = f.WriteString(content(i))
	return errors.Join(err, f.Sync(), f.Close())
}

// writeDurably also syncs the folder.
func writeDurably(dir string, n int) error {
	return eachFile(n, func(i int) error {
		if err := writeOne(dir, i); err != nil {
			return err
		}
		d, err := os.Open(dir)
		if err != nil {
			return err
		}
		return errors.Join(d.Sync(), d.Close())
	})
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

// Compares a deploy of n files with plain writes. Target: at most 2.5 times a bare write and sync, and under 200 MB for 10,000.
func BenchmarkDeployFiles(b *testing.B) {
	for _, n := range sizes {
		b.Run(fmt.Sprint(n), func(b *testing.B) {
			binary(b)
			for b.Loop() {
				var deploy, bare, durable []time.Duration
				var peak int64
				for range rounds {
					dir := kept(b)
					write(b, filepath.Join(dir, "files.yaml"), filesTemplate(n))
					bare = append(bare, baseline(b, bareFiles, folder(b, dir, "bare"), n))
					durable = append(durable, baseline(b, durableFiles, folder(b, dir, "durable"), n))
					took, mem := run(b, dir, "deploy", "files.yaml", "--yes", "--parallel", fmt.Sprint(workers))
					deploy, peak = append(deploy, took), max(peak, mem)
				}
				b.ReportMetric(median(deploy).Seconds(), "s/deploy")
				b.ReportMetric(median(bare).Seconds(), "s/write+sync")
				b.ReportMetric(median(durable).Seconds(), "s/durable")
				b.ReportMetric(medianRatio(deploy, bare), "x/write+sync")
				b.ReportMetric(medianRatio(deploy, durable), "x/durable")
				b.ReportMetric(float64(peak)/1e6, "MB-peak")
			}
		})
	}
}

// kept returns a folder that outlives the benchmark, because recent deletes slow down creates on ext4 without a journal.
func kept(b *testing.B) string {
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

// BenchmarkPlanUnchanged: a plan of n unchanged files against parsing the template and reading and hashing the files.
// Target: twice at most.
func BenchmarkPlanUnchanged(b *testing.B) {
	for _, n := range sizes {
		b.Run(fmt.Sprint(n), func(b *testing.B) {
			dir := b.TempDir()
			write(b, filepath.Join(dir, "files.yaml"), filesTemplate(n))
			run(b, dir, "deploy", "files.yaml", "--yes")
			for b.Loop() {
				var plan, raw []time.Duration
				var peak int64
				for range rounds {
					raw = append(raw, baseline(b, parseHash, dir, n))
					took, mem := run(b, dir, "plan", "files.yaml", "--detailed-exitcode")
					plan, peak = append(plan, took), max(peak, mem)
				}
				b.ReportMetric(median(plan).Seconds(), "s/plan")
				b.ReportMetric(median(raw).Seconds(), "s/parse+hash")
				b.ReportMetric(medianRatio(plan, raw), "ratio")
				b.ReportMetric(float64(peak)/1e6, "MB-peak")
			}
		})
	}
}

// parseAndHash parses and binds the template, then reads and hashes each file, one after another.
func parseAndHash(dir string, n int) error {
	file := filepath.Join(dir, "files.yaml")
	t, err := template.ParseFile(file)
	if err != nil {
		return err
	}
	if _, err := t.Bind(template.Binding{Stack: "files", Base: dir, Scope: resource.Scope{Partition: resource.LocalPartition, Account: "m"}, Schemas: providers.Lookup}); err != nil {
		return err
	}
	for i := range n {
		data, err := os.ReadFile(name(filepath.Join(dir, "out"), i))
		if err != nil {
			return err
		}
		sum := sha256.Sum256(data)
		runtime.KeepAlive(sum)
	}
	return nil
}

func write(b *testing.B, path string, data []byte) {
	b.Helper()
	if err := os.WriteFile(path, data, 0o644); err != nil {
		b.Fatal(err)
	}
}
