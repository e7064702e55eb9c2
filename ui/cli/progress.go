package cli

import (
	"errors"
	"fmt"
	"io"
	"os"
	"sync/atomic"

	"reclaim/engine/model/event"
	"reclaim/engine/runevents"
	"reclaim/engine/support/signin"
	"reclaim/ui/text"
)

// noteWriter writes to stderr, through the progress of a CDK app or of a run if there is one. The progress would
// otherwise draw over the text.
type noteWriter struct {
	stderr io.Writer
	app    atomic.Pointer[text.AppProgress]
	live   atomic.Pointer[text.Live]
}

func (n *noteWriter) Write(p []byte) (int, error) {
	if app := n.app.Load(); app != nil {
		return app.Write(p)
	}
	if live := n.live.Load(); live != nil {
		return live.Write(p)
	}
	return n.stderr.Write(p)
}

// eraseProgress takes the progress off the terminal until its next redraw, as every write does.
func (n *noteWriter) eraseProgress() { fmt.Fprint(n) }

// mayRedraw reports whether lines on stdout may be redrawn. That needs a capable terminal, and is off in plain mode,
// because a screen reader would read out every redraw.
func (s *session) mayRedraw() bool {
	capable := s.Terminal.Out && s.Terminal.Width > 0 && s.Getenv("TERM") != "dumb"
	return capable && !s.plain
}

// runOutput is where the events of runs go: to the progress on stderr, and to the file of --events.
type runOutput struct {
	live   *text.Live
	file   *os.File          // nil without --events
	events *runevents.Writer // of that file

	signIns *signin.Coordinator
}

// openRunOutput prints the text so far, and starts showing progress. The caller closes the result.
func (s *session) openRunOutput() (*runOutput, error) {
	s.flushText()
	out := &runOutput{signIns: s.app.SignIns}
	if s.opt.events != "" {
		file, err := s.openEvents()
		if err != nil {
			return nil, fmt.Errorf("open events file: %w", err)
		}
		out.file = file
		out.events = runevents.NewWriter(file)
	}
	pg := s.page()
	pg.Color = pg.Color && s.Terminal.Err
	pg.Brief = pg.Brief && s.Terminal.Together
	pg.Redraws = s.mayRedraw() && s.Terminal.Err
	out.live = text.NewLive(s.notes.stderr, pg)
	s.notes.live.Store(out.live)
	return out, nil
}

// openEvents truncates the file for a command's first run, and appends for later ones.
func (s *session) openEvents() (*os.File, error) {
	mode := os.O_TRUNC
	if s.wroteEvents {
		mode = os.O_APPEND
	}
	s.wroteEvents = true
	return os.OpenFile(s.opt.events, os.O_CREATE|os.O_WRONLY|mode, 0o600)
}

// sink takes the events of one stack. label names the stack in its lines, and is "" if no other runs beside it.
func (o *runOutput) sink(label string) event.Sink {
	if o.file == nil {
		return o.live.Stack(label)
	}
	return runevents.Tee(o.events, o.live.Stack(label))
}

// close also withdraws a prompt that the run no longer needs. Whatever the command does next may prompt again.
func (o *runOutput) close() error {
	o.signIns.Withdraw()
	o.signIns.AllowRetry()
	o.live.Close()
	if o.file == nil {
		return nil
	}
	return errors.Join(o.events.Close(), o.file.Close())
}
