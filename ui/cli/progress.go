package cli

import (
	"io"
	"sync/atomic"

	"reclaim/ui/text"
)

// noteWriter writes to stderr, and during a run through its progress, which would otherwise draw over the text.
type noteWriter struct {
	stderr io.Writer
	live   atomic.Pointer[text.Live]
}

func (n *noteWriter) Write(p []byte) (int, error) {
	if live := n.live.Load(); live != nil {
		return live.Write(p)
	}
	return n.stderr.Write(p)
}

// previewPage is the layout for the plan that a run prints before it starts.
func (s *session) previewPage() text.Page {
	pg := s.page()
	pg.Brief = true
	return pg
}

// mayRedraw reports whether stdout is a terminal that can take lines back. A screen reader would read each one out.
func (s *session) mayRedraw() bool {
	return s.Terminal.Out && s.Terminal.Width > 0 && !s.plain && s.Getenv("TERM") != "dumb"
}

// showProgress follows a run on stderr. The caller closes it.
func (s *session) showProgress() *text.Live {
	pg := s.page()
	pg.Color = pg.Color && s.Terminal.Err
	pg.Redraws = s.mayRedraw() && s.Terminal.Err
	live := text.NewLive(s.Stderr, pg)
	s.notes.live.Store(live)
	return live
}
