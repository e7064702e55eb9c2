package text

import (
	"fmt"
	"strings"

	"reclaim/engine/delta"
	"reclaim/engine/diff"
	"reclaim/engine/value"
	"reclaim/ui/text/clean"
	"reclaim/ui/text/describe"
)

const (
	valueLimit = 2000 // bytes of one value; --json has all of it
	diffLimit  = 50   // lines of one diff
)

// isShown treats null as not set, because a stored plan writes absent values as null.
func isShown(v value.Value) bool { return v.IsSet() && v.Kind() != value.Null }

// shown is a value as one line of text.
func (p Page) shown(v value.Value) string {
	if !isShown(v) {
		return p.none()
	}
	return limited(describe.Value(v))
}

func limited(s string) string {
	if len(s) > valueLimit {
		return fmt.Sprintf("%s… (%d bytes; --json shows all)", strings.ToValidUTF8(s[:valueLimit], ""), len(s))
	}
	return s
}

var signWords = strings.NewReplacer(" → ", " to ", " + ", " add ", " - ", " remove ", " … ", " ")

// spoken replaces the signs of a row with words, for a screen reader.
func (p Page) spoken(row string) string {
	if !p.Words {
		return row
	}
	return signWords.Replace(" " + row)[1:]
}

// fields lists blocked settings, then changes, then unverified settings. Unless all is shown, it only counts the rest.
func (w *page) fields(fields []diff.Field, changes []describe.Change) {
	for _, c := range describe.BlockedFields(fields) {
		w.uncompared(c, bad)
	}
	for _, c := range changes {
		w.change(c)
	}
	equal := 0
	for i := range fields {
		switch f := &fields[i]; {
		case f.Verdict == diff.Unverified && (w.All || !f.Folded && !f.Outside):
			w.uncompared(describe.ChangeOf(f), faint)
		case f.Verdict == diff.Match && w.All:
			w.labelled(5, 26, string(f.Path), w.shown(f.Desired), faint)
		case f.Verdict == diff.Match:
			equal++
		}
	}
	w.equalSettings(equal)
}

func (w *page) equalSettings(n int) {
	if n > 0 {
		w.para(5, faint, Plural(n, "setting is", "settings are")+" equal")
	}
}

// uncompared shows an unverified, blocked or invalid setting with its reason.
func (w *page) uncompared(c describe.Change, t tone) {
	f := c.Field
	w.labelled(5, 26, string(f.Path), string(f.Verdict)+": "+c.Why, t)
	if !w.All && f.Verdict == diff.Unverified {
		return
	}
	if isShown(f.Observed) {
		w.labelled(7, 10, "now", w.shown(f.Observed), plain)
	}
	if isShown(f.Desired) {
		w.labelled(7, 10, "template", w.shown(f.Desired), plain)
	}
}

func (w *page) change(c describe.Change) {
	if c.Long {
		w.para(5, plain, string(c.Field.Path))
		w.diff(c.Diff(w.All))
	} else {
		w.labelled(5, 26, string(c.Field.Path), c.Old+w.spoken(" → ")+c.New, plain)
	}
	if c.Why != "" {
		w.para(7, faint, c.Why)
	}
}

var diffTones = map[delta.Op]tone{delta.Added: good, delta.Gone: bad}

// diff does not wrap its lines: a continued line could pass for one with a sign.
func (w *page) diff(lines []describe.Line) {
	for i, l := range lines {
		if i == diffLimit && !w.All {
			w.para(7, faint, fmt.Sprintf("and %d more lines; --all shows them", len(lines)-i))
			return
		}
		text := l.String()
		if l.Folded > 0 {
			text = w.spoken(text)
		}
		sign, rest := text[:2], text[2:]
		w.line("       ", w.paint(diffTones[l.Op], w.spoken(sign)+clean.Clean(limited(rest))))
	}
}
