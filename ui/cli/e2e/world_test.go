package e2e

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"hash/maphash"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"syscall"
	"testing"
	"time"

	"reclaim/engine/enginetest/testtool"
	"reclaim/engine/model/record"
	"reclaim/providers/awssim"
)

// scope is where the simulated cloud is.
const scope = "123456789012/eu-west-1"

// patience only ends a hang. It asserts no speed.
const patience = 3 * time.Minute

// world is a folder, a simulated cloud, and the environment that leads the program to both.
type world struct {
	t   *testing.T
	dir string
	*cloud
	env []string
}

func newWorld(t *testing.T) *world {
	t.Helper()
	t.Cleanup(worldTurns.take())
	return newSlowWorld(t)
}

// newSlowWorld is for tests that mostly wait, such as for the 30 s deadline of a dead run's call. They all start at once.
func newSlowWorld(t *testing.T) *world {
	t.Helper()
	testtool.Long(t)
	return newShortWorld(t)
}

// newShortWorld is for the few tests that also run under -short.
func newShortWorld(t *testing.T) *world {
	t.Helper()
	cloud, err := newCloud("sim-e2e")
	must(t, err)
	w := &world{t: t, dir: t.TempDir(), cloud: cloud}
	cloud.listen()
	t.Cleanup(cloud.stop)
	must(t, os.Mkdir(w.path("tmp"), 0o700))
	must(t, copyMachineID(w.dir))
	builtProgram(t) // It must be on PATH before the environment is copied.
	w.env = append(cleanEnv(w.dir), "TMPDIR="+w.path("tmp"))
	cloud.export(func(name, value string) { w.env = append(w.env, name+"="+value) })
	return w
}

// enter leads the program inside this process to the world's cloud.
func (w *world) enter() *world {
	w.export(w.t.Setenv)
	w.t.Setenv("HOME", w.dir)
	w.t.Setenv("XDG_CACHE_HOME", "")
	w.t.Setenv("XDG_CONFIG_HOME", configFolder(w.dir))
	w.t.Setenv("AWS_PROFILE", "")
	return w
}

// cleanEnv has no AWS account, store, cache or preferences.
func cleanEnv(home string) []string {
	env := slices.DeleteFunc(os.Environ(), func(v string) bool {
		name, _, _ := strings.Cut(v, "=")
		return strings.HasPrefix(name, "AWS_") || strings.HasPrefix(name, "RECLAIM_") || strings.HasPrefix(name, "TMUX") ||
			strings.HasPrefix(name, "GITHUB_") || strings.HasPrefix(name, "GITLAB_") ||
			slices.Contains([]string{"CI", "NO_COLOR", "HOME", "TERM", "TMPDIR", "XDG_CACHE_HOME", "XDG_CONFIG_HOME"}, name)
	})
	return append(env, "HOME="+home, "XDG_CONFIG_HOME="+configFolder(home), "TERM=xterm-256color", "LC_ALL=C.UTF-8")
}

func (w *world) file(name, content string) string {
	w.t.Helper()
	return write(w.t, w.dir, name, content)
}

// example copies one of the example stacks into the world's folder.
func (w *world) example(name string) {
	w.t.Helper()
	b, err := os.ReadFile(filepath.Join("../../../testdata/stacks", name))
	must(w.t, err)
	w.file(name, string(b))
}

func (w *world) path(name string) string { return filepath.Join(w.dir, name) }

// late makes the cloud execute an operation at once and answer it only after so long.
func (w *world) late(operation string, after time.Duration) {
	w.sim.AddFault(awssim.Fault{Operation: operation, Kind: awssim.AnsweredLate, Delay: after})
}

type process struct {
	w      *world
	cmd    *exec.Cmd
	stdout output
	stderr output
	ended  chan struct{}
}

// output collects what a process writes while it runs.
type output struct {
	mu sync.Mutex
	b  bytes.Buffer
}

func (o *output) Write(p []byte) (int, error) {
	o.mu.Lock()
	defer o.mu.Unlock()
	return o.b.Write(p)
}

func (o *output) String() string {
	o.mu.Lock()
	defer o.mu.Unlock()
	return o.b.String()
}

// start starts the program without a terminal.
func (w *world) start(args ...string) *process { return w.startAs(builtProgram(w.t), args...) }

func (w *world) startAs(name string, args ...string) *process {
	w.t.Helper()
	p := &process{w: w, cmd: exec.Command(name, args...), ended: make(chan struct{})}
	p.cmd.Dir, p.cmd.Env = w.dir, w.env
	p.cmd.Stdout, p.cmd.Stderr = &p.stdout, &p.stderr
	must(w.t, p.cmd.Start())
	go func() {
		_ = p.cmd.Wait() // wait reads the exit code from ProcessState
		close(p.ended)
	}()
	w.t.Cleanup(func() { p.cmd.Process.Kill(); <-p.ended })
	return p
}

func (p *process) signal(s syscall.Signal) {
	p.w.t.Helper()
	if err := p.cmd.Process.Signal(s); err != nil {
		p.w.t.Fatalf("send %s: %v\n%s", s, err, p.stderr.String())
	}
}

// wait returns the exit code, or 128 plus the signal's number.
func (p *process) wait() int {
	p.w.t.Helper()
	select {
	case <-p.ended:
	case <-time.After(patience):
		p.w.t.Fatalf("%v does not end\nstdout: %s\nstderr: %s", p.cmd.Args, p.stdout.String(), p.stderr.String())
	}
	if status, ok := p.cmd.ProcessState.Sys().(syscall.WaitStatus); ok && status.Signaled() {
		return 128 + int(status.Signal())
	}
	return p.cmd.ProcessState.ExitCode()
}

type result struct {
	code           int
	stdout, stderr string
}

func (p *process) result() result {
	p.w.t.Helper()
	code := p.wait()
	if err := checkAgainstReference(p.stdout.String()); err != nil {
		p.w.t.Errorf("%v: %v", p.cmd.Args, err)
	}
	return result{code, p.stdout.String(), p.stderr.String()}
}

func (w *world) run(args ...string) result {
	w.t.Helper()
	return w.start(args...).result()
}

// exits runs the program and checks its exit code.
func (w *world) exits(code int, args ...string) result {
	w.t.Helper()
	r := w.run(args...)
	if r.code != code {
		w.t.Fatalf("%v: exit %d, want %d\nstdout: %s\nstderr: %s", args, r.code, code, r.stdout, r.stderr)
	}
	return r
}

// answer is the one JSON value that a command prints.
type answer struct {
	Command  string
	Exit     int
	Stack    string
	Problems []struct {
		Exit    int
		ID      string
		Message string
	}
}

// decode reads the one JSON value on stdout, its result into result.
func (r result) decode(t *testing.T, into any) answer {
	t.Helper()
	var a struct {
		answer
		Result json.RawMessage
	}
	dec := json.NewDecoder(strings.NewReader(r.stdout))
	if err := dec.Decode(&a); err != nil {
		t.Fatalf("decode the answer: %v\nstdout: %s\nstderr: %s", err, r.stdout, r.stderr)
	}
	if dec.More() {
		t.Errorf("stdout holds more than one value:\n%s", r.stdout)
	}
	if a.Exit != r.code {
		t.Errorf("the answer says exit %d, the process exits %d", a.Exit, r.code)
	}
	if into != nil {
		if err := json.Unmarshal(a.Result, into); err != nil {
			t.Fatalf("decode the result: %v\n%s", err, a.Result)
		}
	}
	return a.answer
}

// status is what `reclaim status --json` says of the one stack there is.
type status struct {
	Stack string
	Lock  *struct {
		RunID string `json:"execution"`
		Alive string
		Owner record.Owner
	} `json:"hold"`
	Last *struct {
		ID, Verb, Result string
	}
	Counts    map[string]int
	Uncertain []string
	Tombs     int `json:"tombstones"`
	Next      []string
}

func (w *world) status() status {
	w.t.Helper()
	var list []status
	w.exits(0, "status", "--json").decode(w.t, &list)
	if len(list) != 1 {
		w.t.Fatalf("status knows %d stacks, want 1", len(list))
	}
	return list[0]
}

// eventually polls a condition. It polls less and less often, to leave the CPU to what it waits for.
func eventually(condition func() bool) bool {
	for began := time.Now(); time.Since(began) < patience; time.Sleep(min(10*time.Millisecond+time.Since(began)/4, time.Second)) {
		if condition() {
			return true
		}
	}
	return false
}

// until waits for a condition and names it on a timeout.
func (w *world) until(what string, condition func() bool) {
	w.t.Helper()
	if !eventually(condition) {
		w.t.Fatalf("timed out waiting until %s", what)
	}
}

// drains counts the runs in dir that were stopped early. The message about a signal comes before the run knows of it.
func drains(dir string) (n int) {
	files, _ := filepath.Glob(filepath.Join(dir, ".reclaim/events/*"))
	for _, file := range files {
		events, _ := os.ReadFile(file)
		n += bytes.Count(events, []byte(`"kind":"draining"`))
	}
	return n
}

func (w *world) untilDraining() {
	w.t.Helper()
	w.until("the run drains", func() bool { return drains(w.dir) > 0 })
}

// checksums lists the files below dir with their hashes, except those with one of the endings.
func checksums(dir string, except ...string) (string, error) {
	var out strings.Builder
	err := filepath.WalkDir(dir, func(path string, d fs.DirEntry, err error) error {
		if err != nil || d.IsDir() || slices.ContainsFunc(except, func(end string) bool { return strings.HasSuffix(path, end) }) {
			return err
		}
		var content []byte
		if d.Type().IsRegular() {
			content, err = os.ReadFile(path)
		}
		fmt.Fprintf(&out, "%s %s %d %x\n", path, d.Type(), len(content), maphash.Bytes(hashSeed, content))
		return err
	})
	if err == nil && out.Len() == 0 {
		err = fmt.Errorf("%s has no file to compare", dir)
	}
	return out.String(), err
}

var hashSeed = maphash.MakeSeed()

func (w *world) checksums(dir string, except ...string) string {
	w.t.Helper()
	sums, err := checksums(w.path(dir), except...)
	must(w.t, err)
	return sums
}

// wants fails unless text contains every part.
func wants(t *testing.T, what, text string, parts ...string) {
	t.Helper()
	for _, p := range parts {
		if !strings.Contains(text, p) && !strings.Contains(testtool.Unwrap(text), p) {
			t.Errorf("%s does not say %q:\n%s", what, p, text)
		}
	}
}

// kill ends the process as a crash does.
func (p *process) kill() {
	p.w.t.Helper()
	if err := p.cmd.Process.Kill(); err != nil && !errors.Is(err, os.ErrProcessDone) {
		p.w.t.Fatal(err)
	}
	<-p.ended
}

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}
