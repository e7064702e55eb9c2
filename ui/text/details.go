package text

import (
	"cmp"
	"strings"

	"reclaim/engine/diff"
	"reclaim/engine/model/action"
	"reclaim/engine/support/command"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
	"reclaim/ui/text/delta"
	"reclaim/ui/text/describe"
)

// A detail is one thing to say below a row of a plan. Text and Markdown lay out the same details.
type detail struct {
	level       level
	tone        tone
	label, text string
	diff        []describe.Line // below the text
	flags       bool            // text is to be copied, so it must not wrap
	minor       bool            // a pull request leaves it out
}

// level says what a detail is about.
type level int

const (
	ofResource level = iota
	ofSetting
	ofValue
)

// diffLimit is how many lines of one diff are printed.
const diffLimit = 50

// reasons say why a row is in the plan, and what it risks.
func (r review) reasons(e *describe.Entry) []detail {
	it := e.Items[0]
	members := lists.Map(e.Entries, func(member *describe.Entry) string { return member.Name })
	out := []detail{{text: words.Some(members, detailedRows)}, {tone: bad, text: describe.Loss(it).Full}}
	for _, reason := range describe.Reasons(it, words.WaitsForBlocked) {
		out = append(out, detail{text: r.Names.In(reason)})
	}
	if flags := it.ReplacementFlags(); flags != nil {
		out = append(out, detail{tone: warn, text: "A replacement would need " + r.Names.In(command.Shell(flags...))})
	}
	return out
}

// effects say what a row changes, by which calls, and with which approvals.
func (pg Page) effects(r review, e *describe.Entry) (out []detail) {
	it := e.Items[0]
	if name := cmp.Or(it.Physical, it.Name); len(e.Items) == 1 && it.CanRun() && it.Action != action.Delete && !strings.HasSuffix(e.Change, name) {
		out = append(out, detail{label: "name", text: name})
	}
	if it.Action == action.Create {
		for _, name := range it.Desired.Keys() {
			if text := pg.value(it.Desired[name]); text == pg.value(e.Items[len(e.Items)-1].Desired[name]) { // the whole fold has it
				out = append(out, detail{level: ofSetting, label: name, text: text, minor: true})
			}
		}
	} else {
		out = append(out, pg.fields(it.Fields, describe.Changes(it))...)
	}
	if calls := describe.Calls(it); calls != "create" && calls != "delete" { // those of local types say nothing new
		out = append(out, detail{label: "calls", text: calls})
	}
	return append(out, detail{label: "needs", text: r.Names.In(command.Shell(it.Approvals(nil)...)), flags: true})
}

// fields lists blocked settings, then changes, then unverified settings. Unless all is shown, it only counts the rest.
func (pg Page) fields(fields []diff.Field, changes []describe.Change) (out []detail) {
	for _, c := range describe.BlockedFields(fields) {
		out = append(out, pg.uncompared(c, bad)...)
	}
	for _, c := range changes {
		d := detail{level: ofSetting, label: string(c.Field.Path), text: c.Old + pg.spoken(" → ") + c.New}
		if c.Long {
			d.label, d.text, d.diff = "", d.label, c.Diff(pg.All)
		}
		out = append(out, d, detail{level: ofValue, tone: faint, text: c.Why})
	}
	equal := 0
	for i := range fields {
		switch f := &fields[i]; {
		case f.ManagedBy != "" && !pg.All: // these have a section of their own
		case f.Verdict == diff.Unverified && (pg.All || !f.Folded && !f.Outside):
			out = append(out, pg.uncompared(describe.ChangeOf(f), faint)...)
		case f.Verdict == diff.Match && pg.All:
			out = append(out, detail{level: ofSetting, tone: faint, label: string(f.Path), text: pg.value(f.Desired)})
		case f.Verdict == diff.Match:
			equal++
		}
	}
	return append(out, equalSettings(equal))
}

func equalSettings(n int) detail {
	return detail{level: ofSetting, tone: faint, text: when(n > 0, words.Plural(n, "setting is", "settings are")+" equal"), minor: true}
}

// uncompared is an unverified, blocked or invalid setting with its reason.
func (pg Page) uncompared(c describe.Change, t tone) []detail {
	f, unverified := c.Field, c.Field.Verdict == diff.Unverified
	out := []detail{{level: ofSetting, tone: t, label: string(f.Path), text: string(f.Verdict) + ": " + c.Why, minor: unverified}}
	if unverified && !pg.All {
		return out
	}
	return append(out, detail{level: ofValue, label: "now", text: valueIfSet(f.Observed), minor: true},
		detail{level: ofValue, label: "template", text: valueIfSet(f.Desired), minor: true})
}

var (
	labelWidths = [...]int{ofResource: 9, ofSetting: 26, ofValue: 10}
	diffTones   = map[delta.Op]tone{delta.Added: good, delta.Gone: bad}
)

func (w *page) details(list ...detail) {
	for _, d := range list {
		switch f := w.facts(3+2*int(d.level), labelWidths[d.level]); {
		case d.label == "":
			w.para(f.indent, d.tone, d.text)
		case d.flags && d.text != "":
			f.commands(d.label, d.text)
		default:
			f.toned(d.tone, d.label, d.text)
		}
		folded(w, d.diff, diffLimit, "       and %d more lines; --all shows them", w.diffLine)
	}
}

// diffLine does not wrap: a continued line could pass for one with a sign.
func (w *page) diffLine(l *describe.Line) {
	text := l.String()
	if l.Folded > 0 {
		text = w.spoken(text)
	}
	w.facts(7, 0).lines(diffTones[l.Op], "", []string{w.spoken(text[:2]) + limited(text[2:])})
}
