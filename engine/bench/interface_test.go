package bench

import (
	"bytes"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"sync"
	"syscall"
	"testing"
	"time"

	"golang.org/x/sys/unix"
)

// terminal is a pseudo-terminal that answers no queries.
type terminal struct {
	b    *testing.B
	cmd  *exec.Cmd
	keys *os.File

	mu     sync.Mutex
	drawn  bytes.Buffer // since the last key
	writes int
}

// openTerminal starts the program on a terminal of 200 by 50 cells.
func openTerminal(b *testing.B, dir string) *terminal {
	b.Helper()
	keys, err := os.OpenFile("/dev/ptmx", os.O_RDWR, 0)
	if err != nil {
		b.Skipf("skipped: needs a pseudo-terminal: %v", err)
	}
	fd := int(keys.Fd())
	n, err := unix.IoctlGetInt(fd, unix.TIOCGPTN)
	if err == nil {
		err = unix.IoctlSetPointerInt(fd, unix.TIOCSPTLCK, 0)
	}
	if err == nil {
		err = unix.IoctlSetWinsize(fd, unix.TIOCSWINSZ, &unix.Winsize{Row: 50, Col: 200})
	}
	if err != nil {
		b.Fatal(err)
	}
	end, err := os.OpenFile(fmt.Sprintf("/dev/pts/%d", n), os.O_RDWR|syscall.O_NOCTTY, 0)
	if err != nil {
		b.Fatal(err)
	}
	defer end.Close()
	t := &terminal{b: b, cmd: exec.Command(binary(b)), keys: keys}
	t.cmd.Dir, t.cmd.Stdin, t.cmd.Stdout, t.cmd.Stderr = dir, end, end, end
	t.cmd.Env = append(os.Environ(), "RECLAIM_STORE="+filepath.Join(dir, ".reclaim"), "CI=", "TERM=xterm-256color")
	t.cmd.SysProcAttr = &syscall.SysProcAttr{Setsid: true, Setctty: true}
	if err := t.cmd.Start(); err != nil {
		b.Fatal(err)
	}
	go t.read()
	return t
}

func (t *terminal) read() {
	buf := make([]byte, 1<<16)
	for {
		n, err := t.keys.Read(buf)
		t.mu.Lock()
		t.drawn.Write(buf[:n])
		t.writes++
		t.mu.Unlock()
		if err != nil {
			return
		}
	}
}

// until waits for a text on the screen.
func (t *terminal) until(text string) {
	t.b.Helper()
	for end := time.Now().Add(time.Minute); time.Now().Before(end); time.Sleep(time.Millisecond) {
		t.mu.Lock()
		seen := bytes.Contains(t.drawn.Bytes(), []byte(text))
		t.mu.Unlock()
		if seen {
			return
		}
	}
	t.b.Fatalf("no %q on the screen:\n%q", text, t.drawn.String())
}

func (t *terminal) press(key string) {
	t.b.Helper()
	t.mu.Lock()
	t.drawn.Reset()
	t.writes = 0
	t.mu.Unlock()
	if _, err := t.keys.WriteString(key); err != nil {
		t.b.Fatal(err)
	}
}

// drew counts the draws since the last key.
func (t *terminal) drew() int {
	t.mu.Lock()
	defer t.mu.Unlock()
	return t.writes
}

func (t *terminal) end() int64 {
	t.b.Helper()
	t.press("\x03")
	if err := t.cmd.Wait(); err != nil {
		t.b.Fatalf("the interface ended with %v", err)
	}
	t.keys.Close()
	return t.cmd.ProcessState.SysUsage().(*syscall.Rusage).Maxrss * 1024
}

// idle is how long the UI is watched without input.
const idle = 21 * time.Second

// Times opening a saved plan of 10,000 creates. Targets: faster than `terraform show -json`, and at most one frame in 10 idle seconds.
func BenchmarkOpenInterface(b *testing.B) {
	const n = 10_000
	dir := b.TempDir()
	write(b, filepath.Join(dir, "files.yaml"), filesTemplate(n))
	run(b, dir, "plan", "files.yaml")
	show := terraformShow(b, n)
	for b.Loop() {
		var opened, shown []time.Duration
		var peak int64
		idled := 0
		for i := range rounds {
			if show != nil {
				shown = append(shown, show())
			}
			began := time.Now()
			t := openTerminal(b, dir)
			t.until("files@")
			t.press("\r")
			t.until(fmt.Sprintf("%d create", n))
			opened = append(opened, time.Since(began))
			if i == 0 {
				time.Sleep(time.Second) // let the first frames finish
				t.press("")
				time.Sleep(idle)
				idled = t.drew()
			}
			peak = max(peak, t.end())
		}
		b.ReportMetric(median(opened).Seconds(), "s/open")
		b.ReportMetric(float64(idled)/idle.Seconds()*10, "frames/10s-idle")
		b.ReportMetric(float64(peak)/1e6, "MB-peak")
		if show == nil {
			b.Log("terraform is not installed: terraform show -json was not run")
			continue
		}
		b.ReportMetric(median(shown).Seconds(), "s/terraform-show")
		b.ReportMetric(medianRatio(opened, shown), "x/terraform-show")
	}
}

// terraformShow returns a way to print a plan of n resources as JSON, or nil without terraform.
func terraformShow(b *testing.B, n int) func() time.Duration {
	b.Helper()
	tf, err := exec.LookPath("terraform")
	if err != nil {
		return nil
	}
	dir := b.TempDir()
	write(b, filepath.Join(dir, "main.tf"), terraformData(n))
	terraform(b, tf, dir, "init", "-input=false")
	terraform(b, tf, dir, "plan", "-out=plan", "-input=false", "-no-color")
	return func() time.Duration {
		began := time.Now()
		terraform(b, tf, dir, "show", "-json", "plan")
		return time.Since(began)
	}
}
