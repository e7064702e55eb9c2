package tui

import (
	"slices"

	"reclaim/engine/app/repair"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
	"reclaim/ui/text/describe"
	"reclaim/ui/tui/theme"
	"reclaim/ui/tui/widget"
)

// stepComparison shows each property of a failed or unknown step as it was, as requested, and as AWS shows it. Without
// such properties, it says whether the object exists. If maxRows is 0, all properties are listed and long values wrap.
func stepComparison(s *repair.Step, width, maxRows int) (out widget.Text) {
	if len(s.Fields) > 0 {
		out = stepFieldTable(s.Fields, min(width, widestTable), maxRows)
	}
	role := theme.Plain
	if s.ReadError != "" {
		role = theme.Warn
	}
	out.Say(role, describe.StepRead(s))
	return out
}

// comparisonCaveat returns the warning that belongs below a step's comparison, or "".
func comparisonCaveat(s *repair.Step) string {
	if describe.MayLookFinished(s) {
		return describe.MatchIsNoProof
	}
	return ""
}

func stepFieldTable(fields []repair.StepField, width, maxRows int) widget.Text {
	rows := append([][]widget.Span{lists.Map(describe.StepFieldColumns, strong)}, lists.Map(fields, stepFieldRow)...)
	switch {
	case maxRows == 0:
		return slices.Concat(lists.Map(rows, func(row []widget.Span) widget.Text { return wrappedRow(row, width) })...)
	case len(fields) <= maxRows:
		return cutTable(rows, width)
	}
	out := cutTable(rows[:1+maxRows], width)
	out.Say(theme.Dim, "and "+words.Plural(len(fields)-maxRows, "more property", "more properties"))
	return out
}

// stepFieldRow never uses the colour of success, because a requested value does not prove that the step is done (S88).
func stepFieldRow(f repair.StepField) []widget.Span {
	style := warn
	switch f.Shows {
	case repair.ShowsRequested:
		style = plain
	case repair.ShowsUnverified, repair.ShowsUnread:
		style = dim
	}
	cells := describe.StepFieldCells(f)
	return []widget.Span{dim(cells[0]), plain(cells[1]), plain(cells[2]), style(cells[3])}
}
