package describe

import (
	"slices"
	"strings"
	"unicode/utf8"

	"reclaim/engine/diff"
	"reclaim/engine/model/action"
	"reclaim/engine/model/value"
	"reclaim/engine/plan"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
	"reclaim/ui/text/delta"
)

// This file puts the fields that a plan could not compare with AWS into their resource's diff. For example, the user's role
// may not read a function's recursion setting, which the template edits, and a variable comes from a secret:
//
//	~ RecursiveLoop  Terminate (last deployed) → Allow   BLOCKED         blockedEdits
//	    lambda:GetFunctionRecursionConfig is denied
//	  env SMS_KEY    (sensitive)   UNVERIFIED                            WithUncompared
//	    the value comes from a secret, which a plan never reads

// NoComparison says why the field of a line was not compared with AWS. It is "" for a field that was.
type NoComparison string

const (
	BlockedField    NoComparison = "BLOCKED"    // its read was denied, or returned an impossible value
	UnverifiedField NoComparison = "UNVERIFIED" // no read can show it
)

// IsBlockedEdit reports whether the diff of an item has one of its BlockedFields as an edit.
func IsBlockedEdit(it *plan.Item, blocked Change) bool { return blocked.Field.Edited && !it.Removal }

// blockedEdits lists the template's edits of properties that may not be read. Each is compared with what was last deployed, as
// the edit of a write-only property is, so a secret stays hidden in the same way.
func blockedEdits(it *plan.Item) []Change {
	edited := lists.Filter(BlockedFields(it.Fields), func(c Change) bool { return IsBlockedEdit(it, c) })
	return lists.Map(edited, func(blocked Change) Change {
		f := *blocked.Field
		f.Verdict = diff.Changed
		f.Observed = value.Value{}
		c := ChangeOf(&f)
		c.Why = WhyUnread(blocked)
		c.isBlocked = true
		if it.Action == action.Blocked { // A replacement would send the property all the same.
			c.setMentions(lists.Map(c.mentions, func(m mention) mention {
				return mention{full: m.full + " (blocked)", name: m.name + " (blocked)", property: m.property}
			}))
		}
		return c
	})
}

// markBlocked marks the lines of a blocked edit. Their old values are not known to be in AWS.
func markBlocked(lines []Line) {
	source := Piece{Text: " (last deployed)", Mark: Provenance}
	for i, l := range lines {
		switch at := slices.Index(l.Pieces, arrow); {
		case at >= 0:
			lines[i].Pieces = slices.Insert(l.Pieces, at, source)
		case l.Op == delta.Gone && l.Kind == Setting && len(l.Pieces) > 0:
			lines[i].Pieces = append(l.Pieces, source)
		}
	}
	lines[len(lines)-1].Uncompared = BlockedField
}

// WithUncompared appends to a diff the fields that are blocked or unverified, and that the template does not edit. Fields
// with the same reason share it. Unless all is set, only the first few of them get a line, a long value is only shortened, and
// unedited code is left out.
func WithUncompared(lines []Line, it *plan.Item, all bool) []Line {
	blocked := slices.DeleteFunc(BlockedFields(it.Fields), func(c Change) bool { return IsBlockedEdit(it, c) })
	unverified := slices.DeleteFunc(Unverified(it.Fields), func(c Change) bool { return c.IsUneditedCode() && !all })
	lines = slices.Concat(lines,
		uncomparedLines(BlockedField, blocked, WhyUnread, all),
		uncomparedLines(UnverifiedField, unverified, func(c Change) string { return c.Why }, all))
	alignLabels(lines)
	alignVerdicts(lines)
	return lines
}

func uncomparedLines(kind NoComparison, changes []Change, why func(Change) string, all bool) (lines []Line) {
	const mostAlike = 3
	for _, same := range lists.GroupBy(changes, why) {
		reason := strings.TrimSuffix(why(same[0]), ".")
		if rest := len(same) - mostAlike; rest > 0 && !all {
			same = same[:mostAlike]
			reason += "; also " + words.Count(rest, "more field")
		}
		remarks := []string{reason}
		for _, c := range same {
			label := Path(c.Field.Path)
			whole := requested(c.Field)
			brief := withoutMiddle(whole, rowValue)
			lines = append(lines, Line{Label: label, Pieces: unmarked(brief), Uncompared: kind, Path: c.Field.Path})
			if all && brief != whole {
				remarks = append(remarks, label+" in the template: "+whole)
			}
		}
		for _, remark := range remarks {
			lines = append(lines, Line{Kind: Remark, Depth: 1, Pieces: unmarked(remark)})
		}
	}
	return lines
}

// requested is the template's value of a field. It never has a secret, or the name of one.
func requested(f *diff.Field) string {
	switch {
	case f.Desired.HasSensitive(), f.Desired.HasReference():
		return "(sensitive)"
	case isContent(f.Path):
		return "(code)"
	}
	return BriefValue(f.Desired)
}

// alignVerdicts pads the values of uncompared fields, so that BLOCKED and UNVERIFIED stand below each other.
func alignVerdicts(lines []Line) {
	width := func(l Line) int { return utf8.RuneCountInString(Line{Pieces: l.Pieces}.Text(Piece.String)) }
	isAligned := func(l Line) bool { return l.Uncompared != "" && l.Op == delta.Same }
	widest := 0
	for _, l := range lists.Filter(lines, isAligned) {
		widest = max(widest, width(l))
	}
	for i, l := range lines {
		if isAligned(l) {
			lines[i].Pieces = append(slices.Clip(l.Pieces), Piece{Text: strings.Repeat(" ", widest-width(l))})
		}
	}
}
