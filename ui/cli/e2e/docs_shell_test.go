package e2e

import (
	"bufio"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"syscall"
	"testing"
	"time"

	"github.com/creack/pty"

	"reclaim/providers/awssim"
)

// shell is one sh that runs a page's commands one after the other, so that variables and background processes stay.
type shell struct {
	t       *testing.T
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
	// The pages have one SAM template. Its recorded expansion lets them run where SAM's translator is not installed.
	w.sim.AddMacro(awssim.SAM, awssim.Recorded(checkout+"/testdata/stacks/sam/notes.yaml.expanded"))
	c := exec.Command("sh")
	c.Dir = s.dir
	c.Env = append(w.env, "HOME="+s.home, "XDG_CACHE_HOME=", "SETUP="+setup)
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

// onTerminal returns the command with its input and output on a new terminal, where the answer is already typed.
func (s *shell) onTerminal(command, answer string) string {
	s.t.Helper()
	keyboard, terminal, err := pty.Open()
	if err != nil {
		s.t.Fatal(err)
	}
	s.t.Cleanup(func() { terminal.Close(); keyboard.Close() })
	go io.Copy(io.Discard, keyboard) //nolint:errcheck // it ends when the terminal is closed
	fmt.Fprintln(keyboard, answer)
	return fmt.Sprintf("{ %s\n} <>%s >&0", command, terminal.Name())
}

func (s *shell) save(path, text string) string {
	s.t.Helper()
	if err := os.WriteFile(path, []byte(text), 0o600); err != nil {
		s.t.Fatal(err)
	}
	return path
}
