package main

import (
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"os/exec"
	"path/filepath"
	"strings"
	"syscall"
	"time"
)

// scale shortens windows, deadlines and simulated delays on a local cloud.
const scale = 0.05

// storeDir is the folder of a life that has its store.
const storeDir = "store"

var errKilled = errors.New("killed")

// answer is what a command prints with --json.
type answer struct {
	Exit     int
	Stack    string
	Problems []struct{ ID, Message string }
	Result   struct {
		RunID string `json:"execution"`
		Items []struct {
			ID, Type, Action, Result, Reason, Detail, Physical string
			Calls, Needs                                       []string
		}
		Records []struct {
			ID, Type, Physical, Status string
			Key                        map[string]string
		}
		Obstacles []struct{ Message string } // of an export
		Policy    json.RawMessage
		Stacks    []answer // of an assembly
		Lock      *struct {
			RunID string `json:"execution"`
		} `json:"hold"`
		Findings []struct {
			ID, Type, Row, Verdict, Summary string
			Auto                            bool
		}
	}
}

// Error says what the command could not do, or what it would still do.
func (a *answer) Error() string {
	if len(a.Problems) > 0 {
		first := a.Problems[0]
		if first.ID == "" {
			return first.Message
		}
		return first.ID + ": " + first.Message
	}
	for _, it := range a.Result.Items {
		if it.Result != "done" && it.Action != "noop" {
			return fmt.Sprintf("%s %s: %s: %s", it.Type, it.ID, cmp.Or(it.Result, it.Action), cmp.Or(it.Reason, it.Detail))
		}
	}
	for _, stack := range a.Result.Stacks {
		if stack.Exit != 0 {
			return stack.Error()
		}
	}
	return fmt.Sprintf("exit code %d", a.Exit)
}

// waited reports whether a run stopped only at what its plan had to wait for.
func (a *answer) waited() bool {
	waited := false
	for _, it := range a.Result.Items {
		switch it.Result {
		case "failed":
			return false
		case "blocked", "stale":
			if it.Action != "wait" {
				return false
			}
			waited = true
		}
	}
	return waited
}

// command is one run of the program.
type command struct {
	cmd        *exec.Cmd
	out, notes bytes.Buffer
	life       *life
}

// start runs the program in the test's folder, with access to its account only.
func (l *life) start(ctx context.Context, args ...string) (*command, error) {
	c := &command{life: l, cmd: exec.CommandContext(ctx, l.program, append(args, "--json")...)}
	// The program gets its own process group and exactly one interrupt, so that it lets its running calls finish.
	c.cmd.SysProcAttr = &syscall.SysProcAttr{Setpgid: true}
	c.cmd.Cancel = func() error { return c.cmd.Process.Signal(syscall.SIGINT) }
	c.cmd.Dir = l.dir
	c.cmd.Env = append(l.at.env(l.dir), "RECLAIM_STORE="+filepath.Join(l.dir, storeDir), "RECLAIM_TRACE="+filepath.Join(l.dir, traceName))
	c.cmd.Stdout = &c.out
	c.cmd.Stderr = &c.notes
	return c, c.cmd.Start()
}

func (c *command) wait() (*answer, error) {
	patience := c.life.at.patience()
	late := time.AfterFunc(patience, func() { _ = c.cmd.Process.Signal(syscall.SIGQUIT) }) // it may have ended
	stopWatching := context.AfterFunc(c.life.abort, func() { c.cmd.Process.Kill() })
	defer stopWatching()
	err := c.cmd.Wait()
	fmt.Fprintf(c.life.log, "\n$ reclaim %s\n%s%s", strings.Join(c.cmd.Args[1:], " "), c.notes.String(), c.out.String())
	if inTime := late.Stop(); !inTime {
		return nil, fmt.Errorf("%s did not end within %s", c.cmd.Args[1], patience)
	}
	if exit, ok := errors.AsType[*exec.ExitError](err); ok && exit.Sys().(syscall.WaitStatus).Signal() == syscall.SIGKILL {
		return nil, errKilled
	}
	a := &answer{}
	if err := json.Unmarshal(c.out.Bytes(), a); err != nil {
		return nil, fmt.Errorf("%s printed no answer: %w: %s", c.cmd.Args[1], err, tail(c.notes.String()))
	}
	c.life.noteFunctions(a)
	c.life.lastRun = cmp.Or(a.Result.RunID, c.life.lastRun)
	return a, nil
}

func (l *life) reclaim(ctx context.Context, args ...string) (*answer, error) {
	c, err := l.start(ctx, args...)
	if err != nil {
		return nil, err
	}
	return c.wait()
}

// must runs a command that has to exit with 0.
func (l *life) must(ctx context.Context, args []string) (*answer, error) {
	a, err := l.reclaim(ctx, args...)
	if err == nil && a.Exit != 0 {
		return a, a
	}
	return a, err
}

func tail(text string) string { return text[max(0, len(text)-300):] }
