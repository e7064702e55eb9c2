package tui

import (
	"context"
	"io"
	"time"

	tea "charm.land/bubbletea/v2"

	"reclaim/engine/support/signin"
)

// queryTime is how long the terminal has to respond to the UI's first queries, such as for its background colour. A
// prompt that opened earlier would read those responses as keys.
const queryTime = 300 * time.Millisecond

// screenTerminal is the signin.Terminal of the UI.
type screenTerminal struct {
	program *tea.Program
	tty     signin.TTY
	readyAt time.Time
	ended   chan struct{} // closed once the program has ended
}

// runWithSignIns runs the program, and lets sign-ins borrow its terminal meanwhile.
func runWithSignIns(program *tea.Program, signIns *signin.Coordinator, tty signin.TTY) error {
	t := screenTerminal{program: program, tty: tty, readyAt: time.Now().Add(queryTime), ended: make(chan struct{})}
	previous := signIns.SetTerminal(t)
	defer signIns.SetTerminal(previous)
	defer close(t.ended)
	_, err := program.Run()
	return err
}

func (screenTerminal) IsFullScreen() bool { return true }

// Lend suspends the UI until use returns. Runs continue, and their streams keep the events for the screen.
func (t screenTerminal) Lend(ctx context.Context, use func(signin.Console) error) error {
	time.Sleep(time.Until(t.readyAt))
	l := loan{began: make(chan struct{}), returned: make(chan struct{})}
	defer close(l.returned)
	failed := make(chan error, 1)
	suspend := tea.Exec(l, func(err error) tea.Msg {
		failed <- err
		return nil
	})
	go t.program.Send(suspend()) // Send blocks while an editor has the terminal.
	select {
	case <-l.began:
		return use(t.tty)
	case err := <-failed:
		return err
	case <-ctx.Done():
		return ctx.Err()
	case <-t.ended:
		return signin.ErrWithdrawn
	}
}

// A loan is a tea.ExecCommand that only waits while another goroutine uses the terminal.
type loan struct{ began, returned chan struct{} }

func (l loan) Run() error {
	close(l.began)
	<-l.returned
	return nil
}

func (loan) SetStdin(io.Reader)  {}
func (loan) SetStdout(io.Writer) {}
func (loan) SetStderr(io.Writer) {}
