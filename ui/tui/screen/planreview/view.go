package planreview

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"reclaim/engine/plan"
	"reclaim/engine/recovery"
	"reclaim/ui/text"
	"reclaim/ui/tui/screen"
	"reclaim/ui/tui/screen/fields"
	"reclaim/ui/tui/theme"
	"reclaim/ui/tui/widget"
)

// View draws the plan: the counts, the list, and the item under the cursor below it or beside it.
func (s *Screen) View(f screen.Frame) widget.Block {
	out := s.body(f).Upto(f.Height).Head(f.Height)
	if s.dialog != nil {
		return s.dialog.Over(out, f.Width, f.Height)
	}
	return out
}

func (s *Screen) body(f screen.Frame) widget.Block {
	switch {
	case s.plan == nil && s.loading != "":
		return widget.Block{{}, widget.L(widget.T(theme.Dim, " "+s.loading))}
	case s.plan == nil && s.err != nil:
		return s.failed(f.Width)
	case s.plan == nil:
		return append(widget.Block{{}, widget.L(widget.T(theme.Strong, " No plan is kept of this stack."))},
			widget.Paragraph(theme.Plain, "Next: l looks at the cloud and makes one, if the store knows the template; or run: "+s.port.Line("plan", "FILE", "--stack", s.stack.Name), 1, f.Width)...)
	}
	head := s.head(f)
	foot := s.foot(f)
	room := max(f.Height-len(head)-len(foot), 1)
	if f.Wide() && !s.alone(f) {
		right := s.paneWidth(f)
		left := f.Width - right - 1
		panes := widget.Beside(s.list(f, left, room), s.pane(f, right, room), left, room)
		return append(append(head, panes...), foot...)
	}
	if s.inFields {
		return append(append(head, s.pane(f, f.Width, room)...), foot...)
	}
	if s.alone(f) {
		return append(append(head, s.list(f, f.Width, room)...), foot...)
	}
	brief := s.brief(f, room, &s.measured)
	list := min(max(len(s.rows), 1), max(room*2/5, room-1-max(len(brief), 2), 2))
	if room < 8 {
		list = min(max(len(s.rows), 1), room)
	}
	out := append(head, s.list(f, f.Width, list)...)
	if room-list >= 3 {
		out = append(out, widget.RuleLine(f.Width, s.position()))
		out = append(out, s.brief(f, room-list-1, &s.inBrief).Upto(room-list-1).Head(room-list-1)...)
	}
	return append(out, foot...)
}

// alone reports whether one pane has the screen: when it is zoomed, and while fields are read that need the whole width to
// stand side by side.
func (s *Screen) alone(f screen.Frame) bool {
	return s.zoomed || s.inFields && besideList(f) < fields.BesideFrom
}

// besideList is the width of the fields beside the list.
func besideList(f screen.Frame) int {
	return f.Width - min(max(f.Width*58/100, 64), 100) - 1
}

// paneWidth is the width of the fields: beside the list where there is room.
func (s *Screen) paneWidth(f screen.Frame) int {
	if !f.Wide() || s.alone(f) {
		return f.Width
	}
	return besideList(f)
}

func (s *Screen) failed(width int) widget.Block {
	return append(widget.Block{{}}, widget.Paragraph(theme.Bad, s.err.Error(), 1, width)...)
}

func (s *Screen) position() string {
	if len(s.rows) == 0 {
		return ""
	}
	return fmt.Sprintf("%d of %d", s.cursor.At+1, len(s.rows))
}

// head is the line of counts, notes of the plan, and a rule.
func (s *Screen) head(f screen.Frame) widget.Block {
	spans := append([]widget.Span{widget.T(theme.Plain, " ")}, s.filterSpans(f.Width)...)
	if s.ran() != "" {
		spans = append(spans, widget.T(theme.Warn, "was run:  "))
	}
	switch s.order {
	case bySteps:
		spans = append(spans, widget.T(theme.Info, "running order   "))
	case byTree:
		spans = append(spans, widget.T(theme.Info, "what waits for what   "))
	}
	for _, a := range plan.Actions() {
		if n := s.counts[a]; n > 0 && a != plan.Noop {
			mark, role := lookOf(a)
			spans = append(spans, widget.T(role, fmt.Sprintf("%s %d %s", mark, n, a)), widget.T(theme.Plain, "  "))
		}
	}
	if n := s.counts[plan.Noop]; n > 0 {
		word := "same folded"
		if s.unfolded {
			word = "same"
		}
		spans = append(spans, widget.T(theme.Dim, fmt.Sprintf(" = %d %s  ", n, word)))
	}
	if s.filter.Value() == "" && !s.filtering {
		spans = append(spans, widget.T(theme.Dim, " no filter"))
	}
	out := widget.Block{widget.L(spans...)}
	if s.rival != "" {
		out = append(out, widget.Paragraph(theme.Warn, "note: "+s.rival, 1, f.Width).Upto(2)...)
	}
	for i, n := range s.plan.Notes {
		if i == 2 && f.Height < 30 {
			out = append(out, widget.L(widget.T(theme.Dim, " … "+widget.Count(len(s.plan.Notes)-i, "more note")+"; a higher window shows them")))
			break
		}
		out = append(out, widget.Paragraph(theme.Warn, "note: "+n, 1, f.Width).Upto(2)...)
	}
	if s.err != nil {
		out = append(out, widget.Paragraph(theme.Bad, "the look failed, this is the plan kept before: "+s.err.Error(), 1, f.Width)...)
		out = out.Upto(max(f.Height/3, 2))
	}
	return append(out, widget.RuleLine(f.Width, source(s.plan)))
}

// filterSpans stand first while there is a filter, so that nobody takes a part of the plan for all of it.
func (s *Screen) filterSpans(width int) []widget.Span {
	switch {
	case s.filtering:
		spans := append([]widget.Span{widget.T(theme.Key, "filter: ")}, s.filter.Spans(theme.Key, width-10)...)
		return append(spans, widget.T(theme.Plain, "   "))
	case s.filter.Value() != "":
		return []widget.Span{widget.T(theme.Warn, "filter: "+s.filter.Value()+" (esc drops it)   ")}
	}
	return nil
}

// foot says what is approved.
func (s *Screen) foot(f screen.Frame) widget.Block {
	text, role := "", theme.Plain
	switch {
	case s.filtering:
		text, role = "tab completes: "+strings.Join(s.choices(), " ")+" (or type any text; all words must hold)", theme.Info
	case s.loading != "":
		text, role = s.loading, theme.Info
	case s.ran() != "":
		text, role = s.ran(), theme.Warn
	case len(s.marked) > 0:
		text, role = fmt.Sprintf("marked * %d: A approves them together, U takes back, esc drops the marks", len(s.marked)), theme.Key
	case len(s.plan.Only) > 0 && len(s.plan.Items) == 0:
		text, role = "nothing to remove: it is not recorded any more", theme.Good
	case len(s.runnable) == 0 && s.counts[plan.Blocked] == 0 && s.outside != "":
		text, role = "nothing to do, but "+s.outside+"; x unfolds", theme.Warn
	case len(s.runnable) == 0 && s.counts[plan.Blocked] == 0:
		text, role = "nothing to do: what the cloud holds is what the template says", theme.Good
	case len(s.runnable) == 0:
		text, role = "nothing can run: everything that would change is blocked", theme.Warn
	default:
		text = fmt.Sprintf("approved %d of the %d that can run", len(s.approved), len(s.runnable))
		if names := s.approvedNames(); len(names) > 0 {
			text += ": " + strings.Join(names, ", ")
		} else {
			text += s.ways()
		}
	}
	out := widget.Block{widget.L(widget.T(role, " "+text))}
	if s.ran() != "" { // and what to do next stands at its end
		out = widget.Paragraph(role, text, 1, f.Width).Upto(max(f.Height/4, 1))
	}
	if f.Height >= 16 {
		at := ""
		if s.zoomed && !s.inFields {
			at = s.position()
		}
		out = append(widget.Block{widget.RuleLine(f.Width, at)}, out...)
	}
	return out
}

// ways are the keys that lead on while nothing is approved.
func (s *Screen) ways() string {
	out := "; A approves one"
	if slices.ContainsFunc(s.rows, s.isOrdinary) {
		out += ", B all ordinary ones"
	}
	if s.leftover() {
		out += "; l goes back to the template"
	}
	return out
}

func (s *Screen) approvedNames() []string {
	var out []string
	for _, it := range s.given() {
		if len(out) == 20 {
			return append(out, "…")
		}
		out = append(out, it.ID)
	}
	return out
}

// list draws the rows in view.
func (s *Screen) list(f screen.Frame, width, height int) widget.Block {
	if len(s.rows) == 0 {
		text := "The plan has no items: the template and the store name no resource."
		if len(s.plan.Only) > 0 {
			text = "Nothing of it is recorded any more. esc goes back."
		}
		if filter := s.filter.Value(); filter != "" {
			text = "Nothing matches the filter " + filter + ". esc drops it."
		}
		return widget.Paragraph(theme.Dim, text, 1, width).Upto(height).Head(height)
	}
	id, typ, short := s.columns(width)
	return s.lines(height, f.Height >= headingsFrom && s.headed(), func(i int) widget.Line {
		return s.row(s.rows[i], i == s.cursor.At, id, typ, short, f.Now)
	}).Head(height)
}

// columns returns the widths of the ID and the type column, and how a type is written; 0 drops the type.
func (s *Screen) columns(width int) (id, typ int, short func(string) string) {
	id, typ, short = 8, 4, screen.ShortType
	if width < 80 { // a pane stands beside it and says the type in full
		short = func(t string) string { return t[strings.LastIndex(t, ":")+1:] }
	}
	for i, r := range s.rows {
		if i == 500 { // enough to know how wide the names are
			break
		}
		if r.item != nil {
			id, typ = max(id, widget.Width(label(r))), max(typ, widget.Width(short(r.item.Type)))
		}
	}
	longest := id
	id, typ = min(id, max(width/4, 10)), min(typ, max(width*27/100, 8))
	switch {
	case width < 64:
		typ = 0
	case s.order != byActions && width < screen.WideFrom: // what an item waits for takes the room
		id, typ = min(longest, width/2), 0
	}
	return id, typ, short
}

func (s *Screen) row(r row, selected bool, id, typ int, short func(string) string, now time.Time) widget.Line {
	at := " "
	if selected {
		at = ">"
	}
	if r.item == nil {
		return widget.Line{Selected: selected, Spans: []widget.Span{widget.T(theme.Dim, fmt.Sprintf(" %s  = %d same", at, r.folded)),
			widget.T(theme.Dim, "   x unfolds")}}
	}
	it := r.item
	given := " "
	if s.approved[refOf(it)] {
		given = "a"
	}
	marked := " "
	if s.marked[refOf(it)] {
		marked = "*"
	}
	mark, role := look(it)
	spans := []widget.Span{widget.T(theme.Key, marked), widget.T(theme.Plain, at), widget.T(theme.Good, given+" "), widget.Cell(role, mark, s.marks()+1),
		widget.Cell(role, string(it.Action), 9-s.marks()), widget.T(theme.Plain, "  "), widget.Cell(theme.Strong, label(r), id), widget.T(theme.Plain, "  ")}
	if typ > 0 {
		spans = append(spans, widget.Cell(theme.Dim, short(it.Type), typ), widget.T(theme.Plain, "  "))
	}
	said := note(it, now)
	switch s.order {
	case bySteps:
		said = s.waitNote(r)
	case byTree:
		said = s.treeNote(r, now)
	}
	return widget.Line{Spans: append(spans, widget.T(theme.Plain, said)), Selected: selected}
}

// marks is the width of the symbols in the list: that of a replacement is wider than the others.
func (s *Screen) marks() int {
	if s.counts[plan.Replace] > 0 {
		return 2
	}
	return 1
}

// note is the one thing to know of an item in the list.
func note(it *plan.Item, now time.Time) string {
	sum := fields.Summary(it.Fields)
	switch it.Action {
	case plan.Blocked:
		if it.Reason == plan.Uncertain && it.Finding != nil {
			return uncertainNote(it.Finding)
		}
		if it.Reason == plan.DependencyBlocked || it.Reason == plan.DependencyAbsent {
			return cmp.Or(it.Detail, string(it.Reason))
		}
		return cmp.Or(string(it.Reason), it.Detail)
	case plan.Reclaim, plan.Adopt:
		text := it.Detail
		if it.Finding != nil {
			text = string(it.Finding.Verdict) + how(it.Finding)
		}
		if sum != "" {
			text += ", " + sum
		}
		return text
	case plan.Update:
		if len(it.MaybeReplace) > 0 {
			return strings.TrimSuffix("replacement possible: "+paths(it.MaybeReplace)+"; "+sum, "; ")
		}
		return cmp.Or(sum, it.Detail)
	case plan.Create:
		return cmp.Or(it.Name, it.Physical, it.Detail)
	case plan.Wait:
		if it.Finding != nil && it.Finding.Until.After(now) {
			return screen.Span(it.Finding.Until.Sub(now)) + " left, then judged again"
		}
	case plan.Replace:
		if len(it.Cause) > 0 {
			cause := string(it.Cause[0])
			if more := len(it.Cause) - 1; more > 0 {
				cause += fmt.Sprintf(" +%d", more)
			}
			return strings.TrimSuffix(fmt.Sprintf("%s, %s: %s", cause, it.Order, it.OldFate), ": ")
		}
	case plan.Delete:
		if !slices.Contains(it.Needs, plan.GrantDelete) { // only the record goes
			return it.Detail
		}
		if it.Loss != "" {
			return "destroys " + it.Loss + ": " + it.Physical
		}
		return cmp.Or(it.OldFate, it.Physical, it.Detail)
	case plan.Retain:
		return cmp.Or(it.OldFate, it.Detail)
	}
	return it.Detail
}

func uncertainNote(f *recovery.Finding) string {
	if n := len(f.Candidates); n > 0 {
		return "uncertain, " + widget.Count(n, "candidate")
	}
	return "uncertain: " + string(f.Verdict)
}

// how is what ties the only candidate to the record: " (nonce)".
func how(f *recovery.Finding) string {
	if len(f.Candidates) == 1 && len(f.Candidates[0].How) > 0 {
		return " (" + f.Candidates[0].How[0] + ")"
	}
	return ""
}

// look is the symbol, as the commands print it, and the role of what an item does. The word always stands beside it.
func look(it *plan.Item) (mark string, role theme.Role) {
	mark, role = text.Symbol(it), theme.Warn
	switch it.Action {
	case plan.Adopt:
	case plan.Blocked, plan.Replace, plan.Delete:
		role = theme.Bad
	case plan.Reclaim:
		role = theme.Info
	case plan.Update:
		role = theme.Change
	case plan.Create:
		role = theme.Good
	case plan.Retain:
		role = theme.Plain
	case plan.Noop, plan.Wait:
		role = theme.Dim
	default: // an action that this program does not know
		mark = "?"
	}
	return mark, role
}

// lookOf is that of an action, whatever it is about.
func lookOf(a plan.Action) (mark string, role theme.Role) { return look(&plan.Item{Action: a}) }
