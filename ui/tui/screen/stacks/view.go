package stacks

import (
	"fmt"
	"strings"
	"time"

	"reclaim/engine/plan"
	"reclaim/ui/tui/screen"
	"reclaim/ui/tui/theme"
	"reclaim/ui/tui/widget"
)

// View draws the list and, below it, the stack under the cursor.
func (s *Screen) View(f screen.Frame) widget.Block {
	switch {
	case s.err != nil && s.list == nil:
		return append(widget.Block{{}}, widget.Paragraph(theme.Bad, "The store could not be read: "+s.err.Error()+". l reads it again.", 1, f.Width)...)
	case !s.loaded:
		return widget.Block{{}, widget.L(widget.T(theme.Dim, " reading the store…"))}
	case len(s.list) == 0:
		return s.empty(f.Width)
	}
	out := widget.Block{s.head(), widget.RuleLine(f.Width, "")}
	c, room := s.columns(f.Width), max(f.Height-len(out), 0)
	if right := f.Width - c.full() - 1; right >= aboutBeside && !s.zoomed {
		about := s.aboutAndNext(screen.Frame{Width: right, Height: room, Now: f.Now}, room)
		return append(out, widget.Beside(s.rows(c, c.full(), room, f.Now), about, c.full(), room)...)
	}
	var about widget.Block
	if !s.zoomed {
		about = s.aboutAndNext(f, f.Height/2)
	}
	return append(append(out, s.rows(c, f.Width, max(room-len(about)-1, 1)+1, f.Now)...), about...)
}

// aboutBeside is the width from which what is said of a stack stands beside the list.
const aboutBeside = 60

// aboutAndNext says more of the stack under the cursor in at most room lines. What to do is never what is cut.
func (s *Screen) aboutAndNext(f screen.Frame, room int) widget.Block {
	sum, ok := s.current()
	if !ok {
		return nil
	}
	next := widget.Paragraph(theme.Info, "Next: "+s.next(sum), 1, f.Width)
	about := s.about(sum, f)
	return append(about.Upto(max(room-len(next), 1)), next...)
}

// rows are the list and the rule below it, height lines together.
func (s *Screen) rows(c columns, width, height int, now time.Time) widget.Block {
	var out widget.Block
	from, to := s.cursor.Window(len(s.list), height-1)
	for i := from; i < to; i++ {
		out = append(out, s.row(s.list[i], i == s.cursor.At, c, now))
	}
	return append(out.Head(height-1), widget.RuleLine(width, fmt.Sprintf("%d of %d", s.cursor.At+1, len(s.list))))
}

func (s *Screen) empty(width int) widget.Block {
	out := widget.Block{{}, widget.L(widget.T(theme.Strong, " No stack yet."))}
	out = append(out, widget.Paragraph(theme.Plain, "A stack appears here once it was planned. Next: "+s.port.Line("plan", "FILE")+" makes a plan of a template; "+
		s.port.Line("demo")+" leaves a crashed deploy to practise on.", 1, width)...)
	return out
}

// head counts over all stacks. What a run under way has sent and not recorded yet is its business, and not uncertain.
func (s *Screen) head() widget.Line {
	if s.err != nil {
		return widget.L(widget.T(theme.Bad, " The store could not be read again, this is what it said before: "+s.err.Error()))
	}
	uncertain, held, running, blocked, orphans := 0, 0, 0, 0, 0
	for _, sum := range s.list {
		c := s.countsOf(sum)
		blocked, orphans = blocked+c.Blocked, orphans+c.Orphans
		switch {
		case screen.HolderRuns(sum):
			running++
			continue
		case sum.Hold != nil:
			held++
		}
		uncertain += sum.Uncertain
	}
	spans := []widget.Span{widget.T(theme.Plain, " "+widget.Count(len(s.list), "stack"))}
	part := func(n int, role theme.Role, text string) {
		if n > 0 {
			spans = append(spans, widget.T(role, "   "+text))
		}
	}
	if uncertain == 0 {
		spans = append(spans, widget.T(theme.Dim, "   ? 0 uncertain creates"))
	}
	part(uncertain, theme.Bad, "? "+widget.Count(uncertain, "uncertain create"))
	part(held, theme.Warn, fmt.Sprintf("* %d held", held))
	part(running, theme.Info, fmt.Sprintf("* %d running", running))
	part(blocked, theme.Warn, fmt.Sprintf("! %d blocked", blocked))
	part(orphans, theme.Warn, fmt.Sprintf("o %d orphaned", orphans))
	return widget.L(spans...)
}

// look is the mark, the word and the look of what a stack most wants somebody to see.
func (s *Screen) look(sum screen.StackSummary) (mark, word string, role theme.Role) {
	c := s.countsOf(sum)
	switch {
	case screen.HolderRuns(sum):
		return "*", "running", theme.Info
	case sum.Uncertain > 0:
		return "?", fmt.Sprintf("%d uncertain", sum.Uncertain), theme.Bad
	case len(sum.Bad) > 0:
		return "!", fmt.Sprintf("%d unreadable", len(sum.Bad)), theme.Bad
	case sum.Hold != nil:
		return "*", "held", theme.Warn
	case c.Blocked > 0:
		return "!", fmt.Sprintf("%d blocked", c.Blocked), theme.Warn
	case c.Orphans > 0:
		return "o", fmt.Sprintf("%d orphaned", c.Orphans), theme.Warn
	case c.Missing > 0:
		return "+", fmt.Sprintf("%d to create", c.Missing), theme.Warn
	}
	return "=", "settled", theme.Dim
}

// columns are the widths of what stands beside each other in the list.
type columns struct {
	word, name int
	counts     bool
}

// The widths of the counts together, and of most of what is said of a last run.
const countsWidth, lastWidth = 13 + 11 + 12, 30

// columns are as wide as what is in them. Where there is little room the counts are left out, then the end of the names.
func (s *Screen) columns(width int) columns {
	c := columns{counts: true}
	for _, sum := range s.list {
		_, word, _ := s.look(sum)
		c.word, c.name = max(c.word, widget.Width(word)), max(c.name, widget.Width(sum.Stack.String()))
	}
	if c.counts = c.full() <= width; !c.counts {
		c.name = min(c.name, max(width-c.full()+c.name+4, 16)) // a cut "ago" can be guessed, a name not
	}
	return c
}

// full is the width of a line of which nothing is cut.
func (c columns) full() int {
	n := 5 + c.word + 2 + c.name + 2 + lastWidth
	if c.counts {
		n += countsWidth
	}
	return n
}

func (s *Screen) row(sum screen.StackSummary, selected bool, c columns, now time.Time) widget.Line {
	at := " "
	if selected {
		at = ">"
	}
	mark, word, role := s.look(sum)
	spans := []widget.Span{widget.T(theme.Plain, " "+at+" "), widget.T(role, mark+" "), widget.Cell(role, word, c.word+2),
		widget.Cell(theme.Strong, sum.Stack.String(), c.name), widget.T(theme.Plain, "  ")}
	if c.counts {
		of := s.countsOf(sum)
		spans = append(spans, widget.Cell(theme.Plain, widget.Count(sum.Records, "record"), 13), few(of.Blocked, "blocked", 11), few(of.Orphans, "orphaned", 12))
	}
	return widget.Line{Spans: append(spans, widget.T(theme.Dim, screen.LastRun(sum, now))), Selected: selected}
}

// few is a count that is left out where it is none.
func few(n int, word string, width int) widget.Span {
	if n == 0 {
		return widget.Cell(theme.Plain, "", width)
	}
	return widget.Cell(theme.Warn, fmt.Sprintf("%d %s", n, word), width)
}

// about says more of the stack under the cursor.
func (s *Screen) about(sum screen.StackSummary, f screen.Frame) widget.Block {
	out := widget.Block{widget.L(widget.T(theme.Strong, " "+sum.Stack.String()))}
	say := func(role theme.Role, text string) { out = append(out, widget.Paragraph(role, text, 1, f.Width)...) }
	say(theme.Plain, screen.HoldLine(sum))
	if p := sum.Progress; p != nil {
		far, at := "progress", "under way"
		if !screen.HolderRuns(sum) {
			far, at = "it got to", "was under way"
		}
		say(theme.Plain, far+": "+p.Far()+", last event "+screen.Age(f.Now, p.At))
		if doing := p.Doing(f.Now); len(doing) > 0 {
			say(theme.Dim, at+": "+strings.Join(doing, "; "))
		}
	}
	if sum.Last != nil {
		say(theme.Dim, lastLine(sum, f.Now))
	}
	say(theme.Plain, s.countLine(sum, f.Now))
	if p := s.planOf(sum); p.left() {
		say(theme.Plain, fmt.Sprintf("the last plan is a %s of %d, not carried out", p.verb, p.changes))
	}
	if sum.Template != "" {
		out = append(out, widget.L(widget.T(theme.Dim, " template "+sum.Template)))
	}
	for _, b := range sum.Bad {
		say(theme.Bad, "unreadable record "+b.Key+": "+b.Reason)
	}
	return out
}

// lastLine says when the last run was and how it ended.
func lastLine(sum screen.StackSummary, now time.Time) string {
	e := sum.Last
	when := "began " + screen.Age(now, e.Began)
	if !e.Ended.IsZero() {
		when = "ended " + screen.Age(now, e.Ended)
	}
	result := e.Result
	if result == "" && !(sum.Hold != nil && sum.Hold.Execution == e.ID && screen.HolderRuns(sum)) {
		result = "no result recorded"
	}
	return strings.TrimSuffix(fmt.Sprintf("last run: %s %s, %s: %s", e.Verb, e.ID, when, result), ": ")
}

// countLine says what there is, and since when.
func (s *Screen) countLine(sum screen.StackSummary, now time.Time) string {
	parts := []string{widget.Count(sum.Records, "record")}
	c := s.countsOf(sum)
	if sum.Uncertain > 0 {
		word := " uncertain"
		if screen.HolderRuns(sum) {
			word = " being created"
		}
		parts = append(parts, fmt.Sprint(sum.Uncertain)+word)
	}
	if c.BlockedIn != "" {
		n := "nothing"
		if c.Blocked > 0 {
			n = fmt.Sprint(c.Blocked)
		}
		parts = append(parts, fmt.Sprintf("%s blocked in %s %s", n, c.BlockedIn, screen.Age(now, c.BlockedAt)))
	}
	if c.Orphans > 0 {
		of := ""
		if sum.Tombs > 0 {
			of = " (" + widget.Count(sum.Tombs, "tombstone") + ")"
		}
		parts = append(parts, fmt.Sprintf("%d orphaned%s", c.Orphans, of))
	}
	return strings.Join(parts, ", ")
}

// next says what to do about a stack.
func (s *Screen) next(sum screen.StackSummary) string {
	c, p := s.countsOf(sum), s.planOf(sum)
	switch {
	case screen.HolderRuns(sum):
		return "a run is live; enter watches it, and can be left at any time."
	case sum.Uncertain > 0:
		return "R steps through what is uncertain, from what the store knows; nothing is sent by opening it."
	case sum.Hold != nil && screen.HolderDead(sum):
		return "R takes the hold and finishes what the crash left."
	case sum.Hold != nil:
		return "nobody can tell from here whether the holder runs; w shows what it did last, R takes its hold."
	case p.left() && p.verb != plan.VerbDeploy && sum.Template != "":
		return fmt.Sprintf("enter reviews the %s that was planned and not carried out; l there goes back to a plan of the template.", p.verb)
	case c.Blocked > 0 && !p.ran:
		return "enter reviews the last plan, what is blocked first."
	case c.Orphans > 0:
		return "o looks through what nobody looks after."
	}
	if p.ran {
		return "enter shows the last plan, which was carried out, and l there makes a new one; h shows what ran."
	}
	return "enter reviews the last plan; h shows what ran."
}
