package cli

import (
	"bytes"
	"context"
	"errors"
	"io"
	"os"
	"sync"
	"sync/atomic"

	"reclaim/engine/support/signin"
)

// allowSignInPrompts lets sign-ins use the terminal until ctx ends, if a person is there to answer.
func (s *session) allowSignInPrompts(ctx context.Context) {
	in, _ := s.Stdin.(*os.File)
	out, _ := s.Stderr.(*os.File)
	hasTerminal := s.Terminal.In && s.Terminal.Err && in != nil && out != nil
	if !hasTerminal || s.json || s.Getenv("CI") != "" {
		return
	}
	s.app.SignIns.SetTerminal(commandTerminal{session: s, tty: signin.TTY{In: in, Out: out}, command: ctx})
}

// commandTerminal is the signin.Terminal of the commands and of line mode.
type commandTerminal struct {
	session *session
	tty     signin.TTY
	command context.Context
}

func (commandTerminal) IsFullScreen() bool { return false }

// Lend takes the progress off the terminal, and buffers the command's output until use returns.
func (t commandTerminal) Lend(ctx context.Context, use func(signin.Console) error) error {
	if t.command.Err() != nil {
		return signin.ErrWithdrawn
	}
	s := t.session
	s.gate.pausesProgress.Store(true)
	defer s.gate.pausesProgress.Store(false)
	s.notes.eraseProgress()
	s.gate.pause()
	defer s.gate.release()
	err := use(t.tty)
	pressedCtrlC := errors.Is(err, signin.ErrWithdrawn) && ctx.Err() == nil
	if pressedCtrlC { // A prompt reads in raw mode, where the terminal sends no signal.
		s.interrupt.signal(os.Interrupt)
	}
	return err
}

// An outputGate buffers a command's output while a sign-in has the terminal. Writers never wait for the sign-in, so
// a run continues.
type outputGate struct {
	pausesProgress atomic.Bool // redraws are skipped, because held redraws would pile up

	mu       sync.Mutex
	isPaused bool
	queued   []queuedWrite
}

type queuedWrite struct {
	to   io.Writer
	text []byte
}

func (g *outputGate) pause() {
	g.mu.Lock()
	defer g.mu.Unlock()
	g.isPaused = true
}

func (g *outputGate) release() {
	g.mu.Lock()
	defer g.mu.Unlock()
	for _, w := range g.queued {
		_, _ = w.to.Write(w.text) // It fails only if the terminal is gone.
	}
	g.queued = nil
	g.isPaused = false
}

// wrap returns a writer for one of the command's streams. Only output for a terminal passes through the gate.
func (g *outputGate) wrap(stream io.Writer, isTerminal bool) io.Writer {
	if !isTerminal {
		return stream
	}
	return gatedWriter{gate: g, to: stream}
}

type gatedWriter struct {
	gate *outputGate
	to   io.Writer
}

func (w gatedWriter) Write(p []byte) (int, error) {
	w.gate.mu.Lock()
	defer w.gate.mu.Unlock()
	if !w.gate.isPaused {
		return w.to.Write(p)
	}
	w.gate.queued = append(w.gate.queued, queuedWrite{to: w.to, text: bytes.Clone(p)})
	return len(p), nil
}
