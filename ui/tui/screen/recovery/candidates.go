package recovery

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	"reclaim/engine/diff"
	"reclaim/engine/record"
	"reclaim/engine/recovery"
	"reclaim/engine/value"
	"reclaim/ui/text"
	"reclaim/ui/tui/screen"
	"reclaim/ui/tui/screen/fields"
	"reclaim/ui/tui/theme"
	"reclaim/ui/tui/widget"
)

// narrowest is the width of a column from which candidates stand beside each other.
const narrowest = 14

// columns are the widths of the names and of each of n candidates, and of what was intended, side by side.
func columns(n, width int) (name, cell int) {
	name = min(max(width/5, 21), 30)
	return name, (width-name-3)/(n+1) - 2
}

// candidates draws what was found against what was intended: side by side where there is room, else one below the other.
// Unless whole, what is the same and what the cloud filled in are counts.
func (s *Screen) candidates(f *recovery.Finding, fr screen.Frame, whole bool) widget.Block {
	var out widget.Block
	_, cell := columns(len(f.Candidates), fr.Width)
	switch {
	case len(f.Candidates) == 0:
		out = widget.Paragraph(theme.Dim, "No object was found that may be this one; there is nothing to compare.", 1, fr.Width)
	case cell >= narrowest:
		out = sideBySide(f, fr, whole)
	default:
		for _, c := range f.Candidates {
			out = append(out, oneBelow(f.Type, c, fr, whole)...)
		}
	}
	for _, n := range f.Namesakes {
		out = append(out, widget.L(widget.T(theme.Dim, " listed, not judged: "+n.Physical+", made "+screen.Age(fr.Now, n.CreatedAt)+", "+strings.Join(n.How, " and "))),
			widget.L(widget.T(theme.Dim, "   because "+text.WhyNoCandidate(&n))))
	}
	return out
}

func oneBelow(typ string, c recovery.Candidate, fr screen.Frame, whole bool) widget.Block {
	out := widget.Block{widget.L(widget.T(theme.Info, fmt.Sprintf(" CANDIDATE %d  ", c.N)), widget.T(theme.Strong, c.Physical),
		widget.T(theme.Dim, "  made "+screen.Age(fr.Now, c.CreatedAt)+", found by "+strings.Join(c.How, " and ")))}
	if c.Strike != "" {
		out = append(out, widget.Paragraph(theme.Bad, "struck out ("+c.Strike+"): "+c.StrikeWhy, 1, fr.Width)...)
	}
	for _, k := range slices.Sorted(maps.Keys(c.Owner)) {
		out = append(out, widget.L(widget.T(theme.Dim, " tag "+k+" = "+c.Owner[k])))
	}
	return append(append(out, fields.Table(typ, c.Fields, fr.Width, whole)...), widget.Line{})
}

// follows is the diff that would follow from keeping each candidate: what was sent against what it is, where that is not
// the same. Of one that cannot be kept, it is how it differs.
func follows(f *recovery.Finding, fr screen.Frame) widget.Block {
	var out widget.Block
	for _, c := range f.Candidates {
		head, text := " AGAINST WHAT WAS SENT: ", "it is not offered to be kept"
		for _, o := range f.Offered {
			if (o.Choice == record.Reclaim || o.Choice == record.Adopt) && (o.Physical == c.Physical || o.Physical == "" && len(f.Candidates) == 1) {
				head, text = " WHAT WOULD FOLLOW: ", string(o.Choice)+", "+o.Follows
				break
			}
		}
		out = append(out, widget.Line{}, widget.L(widget.T(theme.Info, head), widget.T(theme.Strong, candidateName(f, c.N))))
		out = append(out, widget.Paragraph(theme.Plain, text, 3, fr.Width)...)
		out = append(out, fields.Sections(f.Type, slices.DeleteFunc(slices.Clone(c.Fields), settled), fr.Width, false)...)
	}
	return out
}

// settled reports whether nothing would follow from a field.
func settled(f diff.Field) bool {
	return f.Verdict == diff.Match || f.Folded || f.By == diff.ByCloud
}

// sideBySide is a table with a column for each candidate and one for what was intended. What differs, from what was
// intended or from the first candidate, is marked and stands first.
func sideBySide(f *recovery.Finding, fr screen.Frame, whole bool) widget.Block {
	n := len(f.Candidates)
	t := table{of: f.Candidates}
	t.name, t.cell = columns(n, fr.Width)
	heads := make([]string, n)
	for i, c := range f.Candidates {
		heads[i] = fmt.Sprintf("%d  %s", c.N, c.Physical)
	}
	out := widget.Block{t.line("CANDIDATES  ≠ differs", theme.Strong, heads, make([]bool, n), "intended")}
	var same widget.Block
	folded := 0
	for _, p := range fieldPaths(f.Candidates) {
		switch l, differs, noise := t.field(p); {
		case differs:
			out = append(out, l)
		case noise && !whole:
			folded++
		default:
			same = append(same, l)
		}
	}
	made, _ := t.row("made", func(c recovery.Candidate) string {
		if c.CreatedAt.IsZero() {
			return "the service does not say"
		}
		at := c.CreatedAt.UTC().Format("15:04:05")
		if with := at + ", " + screen.Age(fr.Now, c.CreatedAt); widget.Width(with) <= t.cell {
			return with
		}
		return at
	})
	how, _ := t.row("found by", func(c recovery.Candidate) string { return strings.Join(c.How, ", ") })
	out = append(out, made, how)
	if slices.ContainsFunc(f.Candidates, func(c recovery.Candidate) bool { return c.Strike != "" }) {
		struck, _ := t.row("struck out", func(c recovery.Candidate) string { return strings.TrimSuffix(c.Strike+": "+c.StrikeWhy, ": ") })
		out = append(out, struck)
	}
	for _, k := range tagNames(f.Candidates) {
		l, differs := t.row("tag "+k, func(c recovery.Candidate) string { return c.Owner[k] })
		if !differs && n > 1 && !whole {
			folded++
			continue
		}
		out = append(out, l)
	}
	out = append(out, same...)
	if folded > 0 {
		out = append(out, widget.L(widget.T(theme.Dim, fmt.Sprintf(" = %d the same, or %s; enter shows all", folded, screen.FilledIn(f.Type)))))
	}
	return out
}

// table lays candidates out beside each other.
type table struct {
	of         []recovery.Candidate
	name, cell int // widths
}

func (t table) line(head string, role theme.Role, cells []string, marks []bool, intended string) widget.Line {
	spans := []widget.Span{widget.T(theme.Plain, " "), widget.CellTail(theme.Plain, head, t.name), widget.T(theme.Plain, " ")}
	for i, c := range cells {
		mark, r := "  ", role
		if marks[i] {
			mark, r = "≠ ", theme.Change
		}
		spans = append(spans, widget.T(theme.Change, mark), widget.CellTail(r, c, t.cell))
	}
	return widget.L(append(spans, widget.T(theme.Plain, "  "), widget.CellTail(theme.Dim, intended, t.cell))...)
}

// row is a line of what was not sent, and whether it differs among the candidates.
func (t table) row(head string, of func(recovery.Candidate) string) (widget.Line, bool) {
	cells, marks := make([]string, len(t.of)), make([]bool, len(t.of))
	for i, c := range t.of {
		cells[i] = cmp.Or(of(c), "-")
		marks[i] = i > 0 && cells[i] != cells[0]
	}
	return t.line(head, theme.Plain, cells, marks, ""), slices.Contains(marks, true)
}

// field is a line of a field. It is noise when the cloud filled it in, and each candidate alike.
func (t table) field(p value.Path) (l widget.Line, differs, noise bool) {
	cells, marks, intended := make([]string, len(t.of)), make([]bool, len(t.of)), "-"
	noise = true
	var first value.Value
	for i, c := range t.of {
		cells[i] = "-"
		fl, ok := fieldAt(c, p)
		if i == 0 {
			first = fl.Observed
		}
		marks[i] = i > 0 && !value.Equal(first, fl.Observed)
		if !ok {
			continue
		}
		noise = noise && settled(fl) && fl.Verdict != diff.Match
		cells[i], intended = fields.Fit(fl.Observed, t.cell), fields.Fit(fl.Desired, t.cell)
		marks[i] = marks[i] || fl.Verdict == diff.Differs || fl.Verdict == diff.Invalid
		if fl.By == diff.ByConfig && (fl.Verdict == diff.Unverified || fl.Verdict == diff.Blocked) {
			cells[i] = string(fl.Verdict) + ": " + fl.Reason
		}
	}
	differs = slices.Contains(marks, true)
	return t.line(string(p), theme.Plain, cells, marks, intended), differs, noise
}

func tagNames(list []recovery.Candidate) []string {
	all := map[string]bool{}
	for _, c := range list {
		for k := range c.Owner {
			all[k] = true
		}
	}
	return slices.Sorted(maps.Keys(all))
}

// fieldPaths are the fields of all candidates: those that differ in one of them first.
func fieldPaths(list []recovery.Candidate) []value.Path {
	var out []value.Path
	for _, c := range list {
		for _, f := range fields.Sorted(c.Fields) {
			if !slices.Contains(out, f.Path) {
				out = append(out, f.Path)
			}
		}
	}
	return out
}

func fieldAt(c recovery.Candidate, p value.Path) (diff.Field, bool) {
	for _, f := range c.Fields {
		if f.Path == p {
			return f, true
		}
	}
	return diff.Field{}, false
}

// all is everything that is known of the record, nothing cut.
func (s *Screen) all(f *recovery.Finding, fr screen.Frame) widget.Block {
	head := func(text string) widget.Line { return widget.L(widget.T(theme.Info, " "+text)) }
	out := append(widget.Paragraph(theme.Warn, screen.HoldLine(s.sum), 1, fr.Width), title(f, fr.Width)...)
	out = append(out, widget.Line{}, head("TIMELINE"))
	out = append(out, allMoments(s.moments(f), fr.Width)...)
	out = append(out, widget.Line{}, head("EVIDENCE"))
	out = append(out, allEvidence(f, fr)...)
	out = append(append(out, widget.Line{}), verdict(f, fr)...)
	if f.Row != "" {
		out = append(out, widget.Paragraph(theme.Dim, "row "+f.Row+" of the table in SAFETY.md", 10, fr.Width)...)
	}
	out = append(out, widget.Line{}, head("CHOICES"))
	for _, o := range options(f) {
		out = append(out, widget.L(widget.T(theme.Strong, "   "+optionName(o, f))))
		for _, l := range optionText(recovery.Option{Call: o.Call, Loss: o.Loss, Follows: o.Follows}) {
			out = append(out, widget.L(append([]widget.Span{widget.T(theme.Plain, "     ")}, l.Spans...)...))
		}
	}
	out = append(append(out, widget.Line{}), s.candidates(f, fr, true)...)
	return append(out, follows(f, fr)...)
}

// allEvidence is the evidence with nothing cut, for each candidate where there are several.
func allEvidence(f *recovery.Finding, fr screen.Frame) widget.Block {
	if !several(f) {
		return evidenceLines(f, fr, []recovery.Side{recovery.For, recovery.Neutral, recovery.Against, recovery.Missing})
	}
	var out widget.Block
	for _, g := range groups(f) {
		out = append(out, widget.L(widget.T(theme.Strong, "   "+g.name)))
		out = append(out, evidenceLines(g.of, fr, g.dashes)...)
	}
	return out
}

// evidenceLines are all lines side by side; of dashes, a side without one is a dash.
func evidenceLines(f *recovery.Finding, fr screen.Frame, dashes []recovery.Side) widget.Block {
	var out widget.Block
	for _, sd := range sides {
		some := false
		for _, l := range f.Lines {
			if l.Side == sd.side {
				some = true
				text := l.Text + "  (" + strings.TrimSpace(l.Source+" "+when(l, fr.Now)) + ")"
				out = append(out, hanging(sd.role, "   "+string(sd.side), 3+sideWidth, text, fr.Width)...)
			}
		}
		if !some && slices.Contains(dashes, sd.side) {
			out = append(out, hanging(theme.Dim, "   "+string(sd.side), 3+sideWidth, "-", fr.Width)...)
		}
	}
	return out
}

// hanging is a word and a text that is wrapped beside it.
func hanging(r theme.Role, word string, indent int, text string, width int) widget.Block {
	var out widget.Block
	for _, l := range widget.Wrap(text, width-indent-1) {
		out = append(out, widget.L(widget.Cell(r, word, indent), widget.T(theme.Plain, l)))
		word = ""
	}
	return out
}

func join(list []string) string { return strings.Join(list, ", ") }
