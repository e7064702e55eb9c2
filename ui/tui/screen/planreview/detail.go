package planreview

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"reclaim/engine/diff"
	"reclaim/engine/plan"
	"reclaim/engine/value"
	"reclaim/ui/tui/screen"
	"reclaim/ui/tui/screen/fields"
	"reclaim/ui/tui/theme"
	"reclaim/ui/tui/widget"
)

// brief is the item under the cursor in the few lines below the list: its fields in a table, and why. was is how it was
// drawn last at such a height.
func (s *Screen) brief(f screen.Frame, height int, was *drawn) widget.Block {
	it := s.current()
	if it == nil {
		return widget.Paragraph(theme.Dim, "These are as the template says. x unfolds them.", 1, f.Width)
	}
	return was.as(drawn{of: it, width: f.Width, height: height, unfolded: s.unfolded, states: s.around(it)}, func() widget.Block { return s.drawBrief(it, f, height) })
}

func (s *Screen) drawBrief(it *plan.Item, f screen.Frame, height int) widget.Block {
	word := strings.ToUpper(string(it.Action))
	if it.Reason != "" {
		word += ": " + string(it.Reason)
	}
	mark, role := look(it)
	left := " " + it.ID + "  " + cmp.Or(it.Physical, it.Name)
	room := max(f.Width-widget.Width(word)-4, 8)
	out := widget.Block{widget.L(widget.Cell(theme.Strong, left, room), widget.T(role, " "+mark+" "+word))}
	out = append(out, replacement(it, f.Width)...)
	for _, text := range []string{callsOf(it), s.afterWords(it)} {
		if text != "" {
			out = append(out, widget.L(widget.T(theme.Dim, " "+text)))
		}
	}
	why := s.why(it, f.Width)
	if most := 4; len(why) > most && height < 16 {
		why = append(why[:most-1:most-1], moreLines(len(why)-most+1))
	}
	table := fields.Table(it.Type, it.Fields, f.Width, s.unfolded)
	if it.Action == plan.Create && len(it.Desired) > 0 {
		table = params(it, f.Width)
	}
	if room := max(height-len(out)-len(why), 0); len(table) > room {
		hidden := len(table) - room + 1
		table = append(table[:max(room-1, 0):max(room-1, 0)], moreLines(hidden))
	}
	out = append(out, table...)
	return append(out, why...)
}

// moreLines says that the page of the item holds more.
func moreLines(n int) widget.Line {
	return widget.L(widget.T(theme.Dim, fmt.Sprintf(" … %s; enter shows all", widget.Count(n, "more line"))))
}

// why is the reason of the item in words, and what approving it needs.
func (s *Screen) why(it *plan.Item, width int) widget.Block {
	out := s.voided(it, width)
	if !told(it) {
		out = append(out, widget.Paragraph(theme.Plain, detailOf(it), 1, width)...)
	}
	if len(it.MaybeReplace) > 0 {
		out = append(out, widget.Paragraph(theme.Warn, it.Perhaps().String()+waitsFor(it), 1, width)...)
	}
	if text := fate(it); text != "" && it.Action != plan.Replace {
		out = append(out, widget.Paragraph(theme.Bad, text, 1, width)...)
	}
	if special := specialGrants(it.Needs); special != "" {
		out = append(out, widget.Paragraph(theme.Warn, "needs its own approval: "+special, 1, width)...)
	}
	if it.Finding != nil {
		out = append(out, widget.Paragraph(theme.Plain, "Verdict: "+string(it.Finding.Verdict)+". "+it.Finding.Summary, 1, width)...)
		next := "R shows the evidence."
		if it.Action == plan.Blocked {
			next = "Next: R steps through the evidence and decides it."
		}
		out = append(out, widget.Paragraph(theme.Info, next, 1, width)...)
	}
	return out
}

// voided says of an item that was approved in another plan what moved.
func (s *Screen) voided(it *plan.Item, width int) widget.Block {
	what, ok := s.moved[refOf(it)]
	switch {
	case !ok:
		return nil
	case len(what) == 0:
		return widget.Paragraph(theme.Warn, "Its approval was dropped with the plan it was given to; nothing of it moved.", 1, width)
	}
	return widget.Paragraph(theme.Warn, "Its approval was dropped, because it moved: "+some(what)+".", 1, width)
}

// replacement says of one what forces it, in which order it goes, what becomes of the old object, and what is lost.
func replacement(it *plan.Item, width int) widget.Block {
	if it.Action != plan.Replace {
		return nil
	}
	return widget.Paragraph(theme.Bad, replacementText(it), 1, width)
}

func replacementText(it *plan.Item) string {
	text := "It is replaced"
	if len(it.Cause) > 0 {
		text = paths(it.Cause) + " cannot be changed in place: it is replaced"
	}
	return strings.TrimSuffix(strings.TrimSuffix(text+", "+string(it.Order), ", ")+". "+fate(it), ". ")
}

// fate is what becomes of an object that goes, or makes way, and of what is in it; "" where nothing is said of that.
func fate(it *plan.Item) string {
	loss := ""
	if it.Loss != "" {
		loss = "Lost with it: " + it.Loss
	}
	return strings.TrimPrefix(strings.TrimSuffix(it.OldFate+". "+loss, ". "), ". ")
}

// waitsFor is what the fields that may force a replacement wait for.
func waitsFor(it *plan.Item) string {
	var ids []string
	for _, f := range it.Fields {
		if slices.ContainsFunc(it.MaybeReplace, func(p value.Path) bool { return f.Path.Within(p) }) {
			ids = append(ids, f.Desired.Waits()...)
		}
	}
	if slices.Sort(ids); len(ids) == 0 {
		return ""
	}
	return "; it waits for " + strings.Join(slices.Compact(ids), ", ")
}

// told reports whether the item's reason is also said elsewhere: by its verdict, or by its name.
func told(it *plan.Item) bool {
	return it.Finding != nil && strings.Contains(it.Finding.Summary, it.Detail) || it.Detail == cmp.Or(it.Physical, it.Name) ||
		it.Action == plan.Replace && strings.Contains(replacementText(it), it.Detail)
}

func paths(list []value.Path) string {
	var out []string
	for _, p := range list {
		out = append(out, string(p))
	}
	return strings.Join(out, ", ")
}

// pane is the item under the cursor with everything that is known of it, scrolled.
func (s *Screen) pane(f screen.Frame, width, height int) widget.Block {
	it := s.current()
	if it == nil {
		return widget.Paragraph(theme.Dim, "These are as the template says. x unfolds them.", 1, width).Head(height)
	}
	view, _, below := s.scroll.Window(s.full(it, f, width), height)
	out := append(widget.Block(nil), view...)
	if below > 0 && len(out) > 0 {
		what := "; enter reads on"
		if s.inFields {
			what = "; ↓ reads on"
		}
		out[len(out)-1] = widget.L(widget.T(theme.Dim, " … "+widget.Count(below+1, "more line")+what))
	}
	return out.Head(height)
}

// drawn is one item as it was drawn last: a policy of thousands of lines is not drawn again for every key.
type drawn struct {
	of            *plan.Item
	width, height int
	unfolded      bool
	read          string // its age in words
	states        string // of what it waits for and what waits for it, and what voided its approval
	block         widget.Block
}

// around is what the drawing of an item says of others, and of its own approval.
func (s *Screen) around(it *plan.Item) string {
	return s.before(it) + "/" + s.after(it) + "/" + strings.Join(s.moved[refOf(it)], ",")
}

// as returns what was drawn, if it was drawn as now, and else draws it.
func (d *drawn) as(now drawn, draw func() widget.Block) widget.Block {
	if d.of != now.of || d.width != now.width || d.height != now.height || d.unfolded != now.unfolded || d.read != now.read || d.states != now.states {
		*d = now
		d.block = draw()
	}
	return d.block
}

// full is everything that is known of an item.
func (s *Screen) full(it *plan.Item, f screen.Frame, width int) widget.Block {
	read := readWord(it, f.Now)
	return s.inFull.as(drawn{of: it, width: width, unfolded: s.unfolded, read: read, states: s.around(it)}, func() widget.Block { return s.draw(it, read, width) })
}

func (s *Screen) draw(it *plan.Item, read string, width int) widget.Block {
	mark, role := look(it)
	word := mark + " " + string(it.Action)
	left := " " + it.ID + "   " + it.Type
	out := widget.Block{widget.L(widget.Cell(theme.Strong, left, max(width-widget.Width(word)-2, 8)), widget.T(role, " "+word))}
	out = append(out, replacement(it, width)...)
	out = append(out,
		widget.L(widget.Cell(theme.Plain, " "+cmp.Or(it.Physical, it.Name, "no name yet"), max(width-widget.Width(read)-2, 8)), widget.T(theme.Dim, " "+read)))
	if it.Reason != "" {
		out = append(out, widget.L(widget.T(theme.Bad, " BLOCKED: "+string(it.Reason))))
	}
	if len(it.Fields) > 0 && it.Action != plan.Create {
		out = append(out, counted(it.Fields))
	}
	if calls := callsOf(it); calls != "" {
		out = append(out, widget.Paragraph(theme.Plain, calls, 1, width)...)
	}
	if before := s.before(it); before != "" {
		out = append(out, widget.Paragraph(theme.Dim, "waits for: "+before, 1, width)...)
	}
	if after := s.after(it); after != "" {
		out = append(out, widget.Paragraph(theme.Dim, "waited for by: "+after, 1, width)...)
	}
	out = append(out, widget.Line{})
	out = append(out, s.why(it, width)...)
	out = append(out, widget.Line{})
	return append(out, s.fieldsOf(it, width)...)
}

// counted says how many fields are what. What is rare is said only where there is some of it, and first.
func counted(list []diff.Field) widget.Line {
	spans := []widget.Span{widget.T(theme.Plain, " ")}
	for _, of := range []struct {
		verdict diff.Verdict
		word    string
		role    theme.Role
		always  bool
	}{{diff.Invalid, "invalid", theme.Bad, false}, {diff.Blocked, "blocked", theme.Bad, false}, {diff.Differs, "differ", theme.Dim, true}, {diff.Changed, "changed", theme.Dim, false},
		{diff.Removed, "removed", theme.Dim, false}, {diff.Match, "match", theme.Dim, true}, {diff.Unverified, "unverified", theme.Dim, true}, {diff.Unknown, "unknown", theme.Dim, true}} {
		n := fields.Count(list, of.verdict)
		if n == 0 && !of.always {
			continue
		}
		if len(spans) > 1 {
			spans = append(spans, widget.T(theme.Dim, " · "))
		}
		spans = append(spans, widget.T(of.role, fmt.Sprintf("%d %s", n, of.word)))
	}
	return widget.L(spans...)
}

// callsOf are the calls that would be made, "" where there are none.
func callsOf(it *plan.Item) string {
	switch {
	case !it.CanRun():
	case len(it.Calls) > 0:
		return "calls: " + strings.Join(it.Calls, ", ")
	case it.Action != plan.Wait && it.Action != plan.Retain:
		return "calls: known once it is looked at again"
	}
	return ""
}

// afterWords are what an item waits for in this plan, by what is to become of that; "" for nothing.
func (s *Screen) afterWords(it *plan.Item) string {
	of := map[string][]string{}
	for _, id := range s.needs(it) {
		word := "not approved"
		switch d := s.newest[id]; {
		case !d.CanRun():
			word = string(d.Action)
		case s.approved[refOf(d)]:
			word = "approved"
		}
		of[word] = append(of[word], id)
	}
	var parts []string
	for _, word := range slices.Sorted(maps.Keys(of)) {
		parts = append(parts, some(of[word])+" ("+word+")")
	}
	if len(parts) == 0 {
		return ""
	}
	return "waits for: " + strings.Join(parts, "; ")
}

// before is what an item waits for.
func (s *Screen) before(it *plan.Item) string {
	out := make([]string, 0, mostNames)
	for _, id := range it.DependsOn[:min(len(it.DependsOn), mostNames)] {
		out = append(out, s.state(id, s.newest[id]))
	}
	return joined(out, len(it.DependsOn))
}

// after is what waits for an item.
func (s *Screen) after(it *plan.Item) string {
	all, out := s.waiting[it.ID], make([]string, 0, mostNames)
	for _, by := range all[:min(len(all), mostNames)] {
		out = append(out, s.state(by.ID, by))
	}
	return joined(out, len(all))
}

// state is a resource with what becomes of it, where the plan says that: "OrdersRole (reclaim, approved)".
func (s *Screen) state(id string, it *plan.Item) string {
	switch {
	case it == nil:
		return id
	case it.Action == plan.Noop:
		return id + " (same)"
	case !it.CanRun():
		return id + " (" + string(it.Action) + ")"
	case s.approved[refOf(it)]:
		return id + " (" + string(it.Action) + ", approved)"
	}
	return id + " (" + string(it.Action) + ", not approved)"
}

// fieldsOf is what would be sent, or the comparison field by field.
func (s *Screen) fieldsOf(it *plan.Item, width int) widget.Block {
	sections := fields.Sections(it.Type, it.Fields, width, s.unfolded)
	switch {
	case it.Action == plan.Create && len(it.Desired) > 0:
		return params(it, width)
	case len(sections) > 0:
		return append(append(sections, widget.Line{}), noReplacement(it, width)...)
	}
	return noReplacement(it, width)
}

// mostNames is how many names of a list are shown.
const mostNames = 12

// some are the first names of a list, and how many more there are.
func some(names []string) string { return joined(names[:min(len(names), mostNames)], len(names)) }

// joined are the first names of a list of count.
func joined(first []string, count int) string {
	text := strings.Join(first, ", ")
	if more := count - len(first); more > 0 {
		text += fmt.Sprintf(" and %d more", more)
	}
	return text
}

func readWord(it *plan.Item, now time.Time) string {
	if it.ReadAt.IsZero() {
		return "not read"
	}
	return "read " + screen.Age(now, it.ReadAt)
}

// params lists what a create would send: there is nothing yet to compare it with.
func params(it *plan.Item, width int) widget.Block {
	return append(widget.Block{widget.L(widget.T(theme.Good, " TO BE SENT"))}, fields.Tree(it.Desired, 3, width)...)
}

// noReplacement says why nothing here can destroy the object, where that is so.
func noReplacement(it *plan.Item, width int) widget.Block {
	if !slices.Contains([]plan.Action{plan.Update, plan.Reclaim, plan.Noop}, it.Action) || len(it.Cause)+len(it.MaybeReplace) > 0 {
		return nil
	}
	return widget.Paragraph(theme.Dim, "Nothing here can force a replacement: no immutable field was returned, valid and different.", 1, width)
}
