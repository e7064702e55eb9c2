package orphans

import (
	"fmt"
	"strings"

	"reclaim/engine/recovery"
	"reclaim/ui/tui/screen"
	"reclaim/ui/tui/theme"
	"reclaim/ui/tui/widget"
)

// View draws the counts, the list with the page of the line under the cursor, and what was decided.
func (s *Screen) View(f screen.Frame) widget.Block {
	out := s.body(f).Upto(f.Height).Head(f.Height)
	if s.dialog != nil {
		return s.dialog.Over(out, f.Width, f.Height)
	}
	return out
}

func (s *Screen) body(f screen.Frame) widget.Block {
	switch {
	case !s.loaded:
		return widget.Block{{}, widget.L(widget.T(theme.Dim, " reading the store…"))}
	case s.err != nil && len(s.list.All()) == 0:
		return append(widget.Block{{}}, widget.Paragraph(theme.Bad, "The store could not be read: "+s.err.Error()+". r reads it again.", 1, f.Width)...)
	}
	return s.list.View(f, s.head(), s.foot(f))
}

// head counts the orphans by kind.
func (s *Screen) head() []widget.Span {
	all := s.list.All()
	spans := []widget.Span{widget.T(theme.Strong, widget.Count(len(all), "orphan"))}
	for _, k := range kinds() {
		n := 0
		for i := range all {
			if all[i].Kind == k {
				n++
			}
		}
		if n > 0 {
			mark, role := look(k)
			word := fmt.Sprintf("%d %s", n, k)
			if k == recovery.OrphanTombstone {
				word = widget.Count(n, string(k))
			}
			spans = append(spans, widget.T(theme.Plain, "  "), widget.T(role, mark+" "+word))
		}
	}
	return spans
}

// foot says how far the looks are, what was decided, and what can be done about the line under the cursor.
func (s *Screen) foot(f screen.Frame) widget.Block {
	var out widget.Block
	say := func(r theme.Role, text string) { out = append(out, widget.Paragraph(r, text, 1, f.Width)...) }
	switch {
	case s.busy():
		say(theme.Info, "looking: "+s.progress()+"; esc stops")
	case s.lookErr != nil:
		say(theme.Bad, "the look failed: "+s.lookErr.Error())
	case s.err != nil:
		say(theme.Bad, "the store could not be read again: "+s.err.Error()+". r tries again.")
	}
	if list := s.decided(); len(list) > 0 {
		say(theme.Plain, fmt.Sprintf("decided %d of %d: %s. s carries out.", len(list), len(s.list.All()), some(list)))
	} else if l := s.list.Current(); l != nil {
		say(theme.Plain, s.next(l))
	}
	return out
}

// mostNamed is how many decisions the line below the list names.
const mostNamed = 5

func some(list []*line) string {
	var out []string
	for i, l := range list {
		if i == mostNamed {
			out = append(out, fmt.Sprintf("and %d more", len(list)-mostNamed))
			break
		}
		out = append(out, decidedWord(l.to)+" "+l.ID)
	}
	return strings.Join(out, ", ")
}

// next says what can be done about an orphan, with the key that does it.
func (s *Screen) next(l *line) string {
	if sum := s.sums[l.Stack]; sum.Hold != nil {
		return "Next: its stack is held by " + sum.Hold.Execution + ", " + screen.HolderWord(sum) + ". R steps through what that left."
	}
	var can []string
	for _, to := range l.Resolutions(l.Seen) {
		can = append(can, map[recovery.Resolution]string{recovery.ToReclaim: "K keeps it", recovery.ToAbandon: "G gives it up",
			recovery.ToDelete: "X plans its removal", recovery.ToForget: "F forgets it"}[to])
	}
	if l.Kind == recovery.OrphanUnfinished {
		can = append([]string{"R shows the evidence"}, can...)
	}
	if l.Seen == nil {
		can = append([]string{"l looks, a looks at all"}, can...)
	}
	if len(can) == 0 { // a tombstone
		return "Next: " + map[recovery.Sight]string{
			recovery.SightEarly:   "wait until the window has passed, then l looks again.",
			recovery.SightUnknown: "see why the look gave no answer, then l looks again.",
			recovery.SightSeveral: "nothing tells which is the one. Remove the copies by hand, then l looks again.",
			recovery.SightAnother: "nothing proves that it is the one. It may be somebody else's, so leave it. To take it over, press A on it in the plan."}[l.Seen.State]
	}
	return "Next: " + strings.Join(can, "; ") + "."
}
