package text

import (
	"io"
	"strings"
	"sync"
	"time"

	"github.com/charmbracelet/x/ansi"

	"reclaim/ui/text/describe"
)

// appLinesShown is how many of a running app's latest lines are on the terminal.
const appLinesShown = 5

// AppProgress shows a running CDK app on a terminal: a title with a stopwatch, and the latest lines that the app has
// printed. It draws over itself, and leaves nothing behind when it is closed.
type AppProgress struct {
	mu      sync.Mutex
	w       io.Writer
	page    Page
	title   string
	started time.Time
	lines   []string
	beat    *time.Timer // nil after Close
	drawn   int         // lines that are on the terminal
}

// NewAppProgress starts drawing on w, which must be a terminal.
func NewAppProgress(w io.Writer, pg Page, title string) *AppProgress {
	p := &AppProgress{w: w, page: pg, title: title, started: time.Now()}
	p.mu.Lock()
	defer p.mu.Unlock()
	p.redraw()
	p.beat = time.AfterFunc(redrawEvery, p.pulse)
	return p
}

// Printed adds a line of the app's output.
func (p *AppProgress) Printed(line string) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.lines = append(p.lines, line)
}

// Write passes on other output for the same terminal, which the progress would draw over.
func (p *AppProgress) Write(b []byte) (int, error) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.erase()
	return p.w.Write(b)
}

// Close takes the progress off the terminal. It returns all lines of the app's output, and how long the app ran.
func (p *AppProgress) Close() (lines []string, took time.Duration) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.erase()
	p.beat.Stop()
	p.beat = nil
	return p.lines, time.Since(p.started)
}

func (p *AppProgress) pulse() {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.beat != nil {
		p.beat.Reset(redrawEvery)
		p.redraw()
	}
}

func (p *AppProgress) redraw() {
	if p.page.isPaused() {
		return
	}
	lines := []string{describe.Stopwatch(time.Since(p.started)) + "  " + p.title}
	for _, line := range p.lines[max(len(p.lines)-appLinesShown, 0):] {
		lines = append(lines, "      "+describe.AppLine(line))
	}
	for i, line := range lines {
		lines[i] = ansi.Truncate(p.page.paint(faint, line), p.page.redrawnWidth(), "…")
	}
	io.WriteString(p.w, eraser(p.drawn)+strings.Join(lines, "\n"))
	p.drawn = len(lines)
}

func (p *AppProgress) erase() {
	io.WriteString(p.w, eraser(p.drawn))
	p.drawn = 0
}
