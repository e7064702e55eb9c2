package signin

import (
	"bytes"
	"cmp"
	"context"
	"fmt"
	"io"
	"os"
	"os/exec"
	"sync"
	"syscall"
	"time"

	"github.com/creack/pty"
	"golang.org/x/term"

	"reclaim/engine/support/optional"
)

// A Process runs a program that may prompt, until the program exits or ctx ends. The Process passes the command to
// connect before starting it. connect never sets the standard output, where the program prints the keys.
type Process func(ctx context.Context, connect func(*exec.Cmd)) error

// RunUnattended runs a process without a terminal, so that the process cannot prompt.
func RunUnattended(ctx context.Context, run Process) error { return run(ctx, detach) }

// detach starts a command in a session of its own, and makes a cancellation reach the command's children too.
func detach(cmd *exec.Cmd) {
	cmd.SysProcAttr = &syscall.SysProcAttr{Setsid: true}
	cmd.Cancel = func() error { return syscall.Kill(-cmd.Process.Pid, syscall.SIGTERM) }
}

// Run runs a process, and lets the process use the terminal. Run calls onPrompt if the process takes the screen from
// a full-screen UI. Elsewhere Run cannot tell whether the process prompts.
func (c *Coordinator) Run(ctx context.Context, run Process, onPrompt func()) error {
	terminal := c.Terminal()
	switch {
	case terminal == nil:
		return run(ctx, attach(os.Stdin, os.Stderr))
	case terminal.IsFullScreen():
		return c.runOnPseudoTerminal(ctx, run, onPrompt)
	}
	// Commands lend the real terminal, because some password managers remember an approval for each terminal.
	return c.Prompt(ctx, func(ctx context.Context, console Console) error {
		in, out := console.Files()
		defer guardModes(in)()
		return run(ctx, attach(in, out))
	})
}

// guardModes returns a function that undoes changes to a terminal's modes, because a program that is killed may leave
// the echo off. Unchanged modes are not set again, because that would suspend a background job.
func guardModes(terminal *os.File) (restore func()) {
	fd := int(terminal.Fd())
	before := optional.Value(term.GetState(fd))
	return func() {
		after := optional.Value(term.GetState(fd))
		if before != nil && after != nil && *after != *before {
			optional.Step(term.Restore(fd, before))
		}
	}
}

// attach lets a command prompt on these files, and makes a cancellation reach the command's children too.
func attach(in, out *os.File) func(*exec.Cmd) {
	return func(cmd *exec.Cmd) {
		cmd.Stdin = in
		cmd.Stderr = out
		cmd.Cancel = func() error { return terminateTree(cmd.Process) }
	}
}

// lastOutputWait is how long output is awaited after a process has exited. The output does not end while a daemon
// that the process has started keeps the pseudo-terminal open.
const lastOutputWait = 100 * time.Millisecond

// runOnPseudoTerminal borrows the real terminal only when the process prints something, so that a silent process causes
// no flicker.
func (c *Coordinator) runOnPseudoTerminal(ctx context.Context, run Process, onPrompt func()) error {
	output, sink, err := os.Pipe() // The pipe keeps the output until the real terminal is free.
	if err != nil {
		return fmt.Errorf("open a pipe: %w", err)
	}
	defer output.Close()
	defer sink.Close()
	master, tty, err := pty.Open()
	if err != nil {
		return fmt.Errorf("open a pseudo-terminal: %w", err)
	}
	defer master.Close()
	optional.Step(pty.Setsize(master, &pty.Winsize{Rows: 24, Cols: 80}))
	go func() {
		defer sink.Close()
		optional.Value(io.Copy(sink, master)) // Linux ends the output of a pseudo-terminal with an error.
	}()

	running, kill := context.WithCancel(ctx)
	defer kill()
	exited := make(chan error, 1)
	go func() {
		defer tty.Close()
		exited <- run(running, func(cmd *exec.Cmd) {
			attach(tty, tty)(cmd)
			leadSession(cmd)
			cmd.Env = append(cmd.Environ(), "GPG_TTY="+tty.Name()) // GnuPG's agent opens the terminal by its name.
		})
		time.AfterFunc(lastOutputWait, func() { sink.Close() })
	}()

	first := make([]byte, 1)
	_, err = output.Read(first)
	if err != nil { // The process has printed nothing.
		return <-exited
	}
	onPrompt()
	promptErr := c.Prompt(ctx, func(ctx context.Context, console Console) error {
		stop := context.AfterFunc(ctx, kill)
		defer stop()
		return relay(ctx, console, master, io.MultiReader(bytes.NewReader(first), output))
	})
	if promptErr != nil {
		kill()
	}
	if err := <-exited; err != nil {
		return cmp.Or(promptErr, err)
	}
	return nil
}

// leadSession runs a command as the foreground job of a shell, whose controlling terminal is the command's input. When
// the leader of a session exits, the kernel hangs up the foreground job. The shell takes the foreground back first, so
// the command's children, such as a browser, keep running.
func leadSession(cmd *exec.Cmd) {
	cmd.Args = append([]string{"sh", "-m", "-c", `"$@"; exit $?`, "sh", cmd.Path}, cmd.Args[1:]...)
	cmd.Path = "/bin/sh"
	cmd.SysProcAttr = &syscall.SysProcAttr{Setsid: true, Setctty: true}
}

// relay shows a pseudo-terminal's output on the console, and passes the user's keys on until that output ends.
func relay(ctx context.Context, console Console, master *os.File, output io.Reader) error {
	in, out := console.Files()
	optional.Step(pty.InheritSize(out, master))
	typing, stopTyping := context.WithCancel(ctx)
	defer stopTyping()
	return readRaw(typing, in, func(keys io.Reader) error {
		var typist sync.WaitGroup
		typist.Go(func() { optional.Value(io.Copy(master, keys)) }) // This copy always ends with a cancelled read.
		_, err := io.Copy(out, output)
		stopTyping()
		typist.Wait()
		return err
	})
}
