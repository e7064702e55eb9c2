package e2e

import (
	"bufio"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"strings"
	"syscall"
	"testing"
	"time"

	"charm.land/cvt"
	"github.com/creack/pty"

	"reclaim/providers/awssim"
)

// shell is one sh that runs a page's commands one after the other, so that variables and background processes stay.
type shell struct {
	t       *testing.T
	world   *world
	dir     string // the working directory
	home    string
	own     string // the runner's own files
	stdin   io.Writer
	answers chan string
}

// newShell starts a shell in a new folder with a simulated cloud. It and its children end with the test.
func newShell(t *testing.T) *shell {
	t.Helper()
	s := &shell{t: t, dir: t.TempDir(), home: t.TempDir(), own: t.TempDir(), answers: make(chan string)}
	setup, err := filepath.Abs(checkout + "/testdata/docs")
	if err != nil {
		t.Fatal(err)
	}
	w := newSlowWorld(t)
	s.world = w
	// The pages have one SAM template. Its recorded expansion lets them run where SAM's translator is not installed.
	w.sim.AddMacro(awssim.SAM, awssim.Recorded(checkout+"/testdata/stacks/sam/notes.yaml.expanded"))
	c := exec.Command("sh")
	c.Dir = s.dir
	c.Env = append(w.env, "HOME="+s.home, "SETUP="+setup)
	c.SysProcAttr = &syscall.SysProcAttr{Setpgid: true}
	stdin, err := c.StdinPipe()
	if err != nil {
		t.Fatal(err)
	}
	stdout, err := c.StdoutPipe()
	if err != nil {
		t.Fatal(err)
	}
	if err := c.Start(); err != nil {
		t.Fatal(err)
	}
	s.stdin = stdin
	go func() {
		defer close(s.answers)
		for lines := bufio.NewScanner(stdout); lines.Scan(); {
			s.answers <- lines.Text()
		}
	}()
	t.Cleanup(func() {
		syscall.Kill(-c.Process.Pid, syscall.SIGKILL) // the group that was made for this shell
		for range s.answers {
		}
		_ = c.Wait() // it reports the kill
	})
	return s
}

// run runs one command and returns what it printed, on stdout and stderr in the order of printing, and its exit code.
func (s *shell) run(command string) (output string, exit int) {
	s.t.Helper()
	script, printed := s.save(filepath.Join(s.own, "command"), command+"\n"), filepath.Join(s.own, "printed")
	fmt.Fprintf(s.stdin, ". '%s' >'%s' 2>&1 </dev/null; echo $?\n", script, printed)
	select {
	case code, ok := <-s.answers:
		b, err := os.ReadFile(printed)
		if err != nil {
			s.t.Fatal(err)
		}
		if exit, err = strconv.Atoi(code); !ok || err != nil {
			s.t.Fatalf("%s\nended the shell (%q)\n%s", command, code, b)
		}
		return string(b), exit
	case <-time.After(patience):
		b, _ := os.ReadFile(printed)
		s.t.Fatalf("%s\ndoes not end\n%s", command, b)
		return "", 0
	}
}

// runOnTerminal runs one command on a new terminal, where any answer is already typed. It returns what the terminal
// shows at the end, so the output has no colours and no progress lines that the command has erased.
func (s *shell) runOnTerminal(command, answer string) (output string, exit int) {
	s.t.Helper()
	const columns, rows = 80, 500
	keyboard, terminal, err := pty.Open()
	must(s.t, err)
	defer keyboard.Close()
	must(s.t, pty.Setsize(terminal, &pty.Winsize{Cols: columns, Rows: rows}))
	if answer != "" {
		fmt.Fprintln(keyboard, answer)
	}
	written := make(chan []byte, 1)
	go func() {
		text, _ := io.ReadAll(keyboard) // Linux reports the closed terminal as an error.
		written <- text
	}()
	_, exit = s.run(fmt.Sprintf("{ %s\n} <>%s >&0 2>&0", command, terminal.Name()))
	must(s.t, terminal.Close())

	screen := cvt.NewEmulator(columns, rows)
	must(s.t, screen.InputPipe().(io.Closer).Close()) // Otherwise the emulator's reply to a query would block.
	_, err = screen.Write(<-written)
	must(s.t, err)
	return strings.TrimRight(screen.String(), " \n"), exit
}

// runStep runs a page's command, on a terminal if the page says so.
func (s *shell) runStep(step docStep) (output string, exit int) {
	s.t.Helper()
	if step.onTerminal || step.answer != "" {
		return s.runOnTerminal(step.command, step.answer)
	}
	return s.run(step.command)
}

func (s *shell) save(path, text string) string {
	s.t.Helper()
	if err := os.WriteFile(path, []byte(text), 0o600); err != nil {
		s.t.Fatal(err)
	}
	return path
}
