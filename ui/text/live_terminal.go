package text

import (
	"fmt"
	"io"
	"slices"
	"strings"
	"time"

	"github.com/charmbracelet/x/ansi"

	"reclaim/engine/runevents"
	"reclaim/engine/words"
	"reclaim/ui/text/clean"
	"reclaim/ui/text/describe"
)

// The progress on a terminal: a bar, and the resources that have been under way longest. Stacks that run together get a line each.
const (
	redrawEvery  = 200 * time.Millisecond
	progressBar  = 20 // cells
	runningShown = 5
	stacksShown  = 10
)

// redraw replaces the progress in one write, so that it does not flicker. It leaves the cursor at the end of its last line.
func (l *Live) redraw() {
	if len(l.runs) == 0 { // before a run, builds of assets have the terminal
		return
	}
	lines := l.stackLines()
	if only := l.runs[0]; only.label == "" {
		lines = l.progressLines(only.story())
	}
	for i, line := range lines {
		lines[i] = ansi.Truncate(clean.Clean(line), l.page.redrawnWidth(), "…")
	}
	io.WriteString(l.w, eraser(l.drawn)+strings.Join(lines, "\n"))
	l.drawn = len(lines)
}

func (r *liveRun) story() *describe.Story {
	return describe.Tell(describe.Run{Timeline: r.timeline, Live: true, Now: time.Now()})
}

func barLine(story *describe.Story) string {
	filled := progressBar * len(story.In(describe.StageDone)) / max(story.UpTo(describe.StageDone), 1)
	bar := strings.Repeat("█", filled) + strings.Repeat("░", progressBar-filled)
	counts := story.HowFar() + " done"
	if failed := len(story.In(describe.StageFailed)); failed > 0 {
		counts += fmt.Sprintf(", %d failed", failed)
	}
	return words.Join("  ", bar, counts, describe.Stopwatch(story.Took))
}

// longestFirst returns the tasks under way.
func longestFirst(story *describe.Story) []*runevents.Task {
	return slices.SortedStableFunc(slices.Values(story.In(describe.StageRunning)),
		func(a, b *runevents.Task) int { return a.Started.Compare(b.Started) })
}

// stackLines has a bar for each stack under way, and the resource that it has been busy with longest. A second line
// has the reason for a retry.
func (l *Live) stackLines() (lines []string) {
	shown := l.runs[:min(len(l.runs), stacksShown)]
	label := 0
	for _, r := range shown {
		label = max(label, min(ansi.StringWidth(r.label), l.page.width()/4))
	}
	for _, r := range shown {
		story := r.story()
		line := "  " + cellKeepingEnd(r.label, label) + "  " + barLine(story)
		running := longestFirst(story)
		if len(running) > 0 {
			line += "  " + running[0].Label()
		}
		lines = append(lines, line)
		refused := slices.IndexFunc(running, func(t *runevents.Task) bool { return t.Phase.IsRetry() })
		if refused >= 0 {
			lines = append(lines, "    "+running[refused].Label()+"  "+story.Says(running[refused]))
		}
	}
	if more := len(l.runs) - len(shown); more > 0 {
		lines = append(lines, "  and "+words.Count(more, "more stack"))
	}
	return lines
}

func (l *Live) progressLines(story *describe.Story) []string {
	lines := []string{"  " + barLine(story)}
	running := longestFirst(story)
	shown := running[:min(len(running), runningShown)]
	name := 0
	for _, t := range shown {
		name = max(name, min(ansi.StringWidth(t.Label()), l.page.width()/2))
	}
	for _, t := range shown {
		lines = append(lines, fmt.Sprintf("  %5s  %s  %s", describe.Stopwatch(story.TookOf(t)), cellKeepingEnd(t.Label(), name), story.Says(t)))
	}
	if more := len(running) - len(shown); more > 0 {
		lines = append(lines, fmt.Sprintf("         and %d more", more))
	}
	return lines
}

// erase takes the progress off the terminal, until the next redraw.
func (l *Live) erase() {
	if l.drawn > 0 {
		io.WriteString(l.w, eraser(l.drawn))
		l.drawn = 0
	}
}

// redrawnWidth is the width of a line that will be erased. A line that wraps, also by an echoed ^C, would stay.
func (pg Page) redrawnWidth() int { return pg.width() - 3 }

// eraser returns the escape sequences that take some lines of progress off the terminal.
func eraser(drawn int) string {
	switch drawn {
	case 0:
		return ""
	case 1:
		return "\r" + ansi.EraseScreenBelow
	}
	return "\r" + ansi.CursorUp(drawn-1) + ansi.EraseScreenBelow
}

func (pg Page) isPaused() bool { return pg.Paused != nil && pg.Paused.Load() }
