package tui

import (
	"bytes"
	"cmp"
	"encoding/json"
	"fmt"
	"net/url"
	"slices"
	"strings"

	"reclaim/engine/diff"
	"reclaim/engine/model/action"
	"reclaim/engine/model/record"
	"reclaim/engine/model/value"
	"reclaim/engine/model/verdict"
	"reclaim/engine/plan"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
	"reclaim/ui/text/delta"
	"reclaim/ui/text/describe"
	"reclaim/ui/tui/theme"
	"reclaim/ui/tui/widget"
)

func title(id, typ, physical string) string {
	return strings.TrimSpace(id + "   " + words.Noun(typ) + " " + physical)
}

func itemTitle(it *plan.Item) string {
	return title(it.ID, it.Type, cmp.Or(it.Old, it.Physical, it.Name))
}

// lead says what happens to an item. Blocked fields stand above everything else.
func (s *planScreen) lead(it *plan.Item) widget.Text {
	var out widget.Text
	for _, c := range describe.BlockedFields(it.Fields) {
		out.Say(theme.Warn, "blocked "+c.Label+": "+c.Why)
	}
	for i, sentence := range describe.Sentences(it) {
		out.Say(pick(i == 0, roleOf(describe.ClassOf(it)), theme.Plain), sentence)
	}
	return out
}

// itemDetail describes a resource of the plan.
func (s *planScreen) itemDetail(it *plan.Item) widget.Detail {
	d := widget.Detail{Title: itemTitle(it), Lead: s.lead(it), Facts: changeTable(it)}
	d.Facts.Section("SET BY OTHERS", settings(it.Fields, setByOthers, false))
	d.Facts.Section("LEFT ALONE", leftAlone(it))
	if it.Reason == verdict.Foreign { // its tags may say whom to ask
		d.Facts = settings(it.Fields, func(f diff.Field) bool { return !matches(f) && !f.Folded }, false)
	} else if hidden := describe.Unverified(it.Fields); len(hidden) > 0 {
		names := lists.Map(hidden, func(c describe.Change) string { return c.Label + " (" + strings.TrimSuffix(c.Why, ".") + ")" })
		d.Facts.Say(theme.Dim, fmt.Sprintf("unverified %d: %s", len(hidden), some(names)))
	}
	d.Facts.Section("", s.relations(it))
	if it.Action == action.Noop {
		d.Facts.Section("", valueText(s.recordOf(it).Output))
		d.Facts.Section("OUTPUTS OF THE STACK", outputText(s.plan.Outputs))
		d.Facts.Section("SETTINGS", valueText(s.recordOf(it).Params))
	}
	return d
}

func (r *review) recordOf(it *plan.Item) *record.Record {
	return cmp.Or(r.records[it.ID], &record.Record{})
}

func valueText(values value.Map) (out widget.Text) {
	for _, name := range values.Keys() {
		out.Pair(dim(describe.Label(value.Path(name))), 16, plain(describe.Value(values[name])))
	}
	return out
}

// attributes are what AWS gave a resource, such as its ARN and URL, and a link to it in the console.
func attributes(r *record.Record) []clip {
	arn := describe.Value(r.Output["Arn"])
	link := when(strings.HasPrefix(arn, "arn:aws:"), "https://console.aws.amazon.com/go/view?arn="+url.QueryEscape(arn))
	return append(lists.Map(r.Output.Keys(), func(name string) clip { return clip{name, describe.Value(r.Output[name])} }), clip{"console link", link})
}

func setByOthers(f diff.Field) bool { return f.Outside }
func matches(f diff.Field) bool     { return f.Verdict == diff.Match }

// changeTable has one line for each change, old before new.
func changeTable(it *plan.Item) widget.Text {
	changes, label, old := describe.Changes(it), 10, 3
	for _, c := range changes {
		label, old = max(label, min(len(c.Label), 20)), max(old, pick(c.Long, 0, min(len(c.Old), 14)))
	}
	var out, long widget.Text
	for _, c := range changes {
		switch {
		case it.Action == action.Create:
			out.Pair(dim(c.Label), label+2, pick(c.Long, dim("… enter shows it"), plain(c.New)))
		case c.Long:
			long.Say(theme.Plain, c.Row)
		default:
			if len(out) == 0 {
				out.Pair(dim(""), label+2, dim(fmt.Sprintf("%-*s     new", old, "now")))
			}
			out.Pair(dim(c.Label), label+2, plain(fmt.Sprintf("%-*s  →  %s", old, c.Old, c.New)+when(c.Drift, ", drift")))
		}
	}
	long.Say(theme.Dim, when(len(long) > 0, "enter shows the diff"))
	return append(out, long...)
}

func (s *planScreen) relations(it *plan.Item) widget.Text {
	var out widget.Text
	out.Fact("calls", describe.Calls(it))
	leaves := it.Removal || it.Action == action.Delete || s.plan.Verb != plan.VerbDeploy // then the order is reversed
	out.Fact(pick(leaves, "goes after", "needs"), some(it.DependsOn))
	out.Fact("needed by", when(!leaves, some(s.users[it.ID])))
	return out
}

// settings lists the values that some fields have now.
func settings(fields []diff.Field, wanted func(diff.Field) bool, reveal bool) (out widget.Text) {
	for _, f := range lists.Filter(fields, wanted) {
		out.Pair(dim(describe.Label(f.Path)), 22, pick(reveal || !describe.MayBeSecret(&f), plain(describe.Observed(&f)), dim("… enter shows it")))
	}
	return out
}

// leftAlone lists the settings that something else has moved.
func leftAlone(it *plan.Item) (out widget.Text) {
	for _, f := range describe.LeftAlone(it) {
		out.Pair(dim(describe.Label(f.Path)), 22, plain(describe.ManagedBy(f)))
	}
	return out
}

// openItem shows everything about one resource.
func (s *planScreen) openItem(it *plan.Item) {
	p := s.openPage(func(p *page) widget.Detail {
		d := widget.Detail{Title: itemTitle(it) + when(s.ticked[it], "   [x] ticked")}
		if p.raw {
			now, next := versions(it)
			d.Facts.Section("NOW", paragraphs(cmp.Or(now, "No setting changes.")))
			d.Facts.Section("NEW", paragraphs(next))
		} else {
			d.Facts = s.itemText(it, p.unfolded || it.Action == action.Noop)
		}
		return d
	})
	p.own = widget.Keys{
		{Names: "tab", Word: "next change", Help: "next change", Do: p.next},
		p.foldKey("equal parts"),
		p.switchKey("v", "as JSON", "as JSON", &p.raw),
		{Names: "e", Word: "editor", Help: "old and new in your editor", Do: func() { s.editVersions(versions(it)) }},
	}
}

func (s *planScreen) itemText(it *plan.Item, all bool) widget.Text {
	out := s.lead(it)
	out.Section("", choiceText(s.waysOut(it)))
	for _, c := range describe.Changes(it) {
		out.Section(c.Label, diffText(c.Diff(all), s.canvas.Width))
		out.Say(theme.Dim, when(c.Drift || !c.Long, c.Why))
	}
	out.Section("BLOCKED", reasons(describe.BlockedFields(it.Fields)))
	out.Section("UNVERIFIED", reasons(describe.Unverified(it.Fields)))
	out.Section("SET BY OTHERS", settings(it.Fields, setByOthers, true))
	out.Section("LEFT ALONE", leftAlone(it))
	if equal := settings(it.Fields, matches, true); all {
		out.Section("AS THE TEMPLATE SAYS", pick(it.Action == action.Noop, valueText(s.recordOf(it).Params), equal))
		out.Section("GIVEN BY AWS", valueText(s.recordOf(it).Output))
		out.Section("DEFAULTS", settings(it.Fields, func(f diff.Field) bool { return f.By == diff.ByCloud && !f.Outside && !matches(f) }, true))
	} else if len(equal) > 0 {
		out.Section("", widget.Text{line(dim("… " + words.Count(len(equal), "equal setting") + ": x shows them"))})
	}
	out.Section("", s.relations(it))
	out.Fact("type", it.Type)
	return out
}

func reasons(changes []describe.Change) widget.Text {
	var out widget.Text
	for _, c := range changes {
		out.Pair(plain(c.Label), 22, plain(c.Why))
		out.Pair(dim(""), 22, dim("template: "+describe.Value(c.Field.Desired)))
	}
	return out
}

// diffText draws a diff. Code stands side by side where there is room.
func diffText(lines []describe.Line, width int) widget.Text {
	if width < widget.ThreePanes || !slices.ContainsFunc(lines, func(l describe.Line) bool { return l.Number > 0 }) {
		return lists.Map(lines, diffLine)
	}
	half := width/2 - 1
	var out, left, right widget.Text
	for i, l := range lines {
		if l.Op != delta.Added {
			left = append(left, diffLine(l))
		}
		if l.Op != delta.Gone {
			right = append(right, diffLine(l))
		}
		if i+1 == len(lines) || l.Op == delta.Same || lines[i+1].Op == delta.Same {
			out, left, right = append(out, widget.Beside(left.Wrap(half-2), right.Wrap(half), half)...), nil, nil
		}
	}
	return out
}

func diffLine(l describe.Line) widget.Line {
	sign, role := " ", theme.Plain
	switch l.Op {
	case delta.Added:
		sign, role = "+", theme.Good
	case delta.Gone:
		sign, role = "-", theme.Bad
	}
	margin := " " + sign + when(l.Number > 0, fmt.Sprintf("%4d ", l.Number)) + " " + strings.Repeat("  ", l.Depth)
	out := widget.Line{Spans: []widget.Span{widget.T(role, margin)}, Hang: len(margin) + 2, Stop: l.Op != delta.Same}
	if l.Folded > 0 {
		return out.With(dim(strings.TrimSpace(l.String()) + ": x shows them"))
	}
	for _, p := range l.Pieces {
		out = out.With(pick(p.Changed && len(l.Pieces) > 1, widget.T(theme.Change, "‹"+p.Text+"›"), widget.T(role, p.Text)))
	}
	return out.With(warn(when(l.Note != "", "   "+l.Note)))
}

// asJSON shows secrets only in their sealed form.
func asJSON(v any) string {
	var b bytes.Buffer
	enc := json.NewEncoder(&b)
	enc.SetIndent("", "  ")
	enc.SetEscapeHTML(false)
	if err := enc.Encode(v); err != nil {
		return err.Error()
	}
	return b.String()
}

// versions writes out both sides of every change of an item.
func versions(it *plan.Item) (now, next string) {
	side := func(v value.Value) string { return pick(v.Kind() == value.String, describe.Value(v)+"\n", asJSON(v)) }
	for _, c := range describe.Changes(it) {
		if f := c.Field; f != nil {
			now += "# " + c.Label + "\n" + side(pick(f.Observed.IsSet(), f.Observed, f.Recorded))
			next += "# " + c.Label + "\n" + side(f.Desired)
		}
	}
	return now, next
}

// searchText is what find and filter see of an item, including the filters action:, type: and field:.
func searchText(it *plan.Item) string {
	parts := []string{it.ID, it.Physical, it.Detail, "action:" + string(it.Action), typeTerms(it.Type), value.OfMap(it.Desired).String()}
	for _, f := range it.Fields {
		parts = append(parts, string(f.Path), f.Desired.String(), f.Observed.String())
		if !f.Folded {
			parts = append(parts, "field:"+string(f.Verdict), "verdict:"+string(f.Verdict))
		}
	}
	return strings.ToLower(strings.Join(parts, "\n"))
}

// typeTerms lets the filter type: match a type or any of its parts.
func typeTerms(typ string) string {
	return "type:" + typ + " " + strings.ReplaceAll(typ, "::", " type:")
}
