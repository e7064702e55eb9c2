package tui

import (
	"cmp"

	"reclaim/ui/text/delta"
	"reclaim/ui/text/describe"
	"reclaim/ui/tui/theme"
	"reclaim/ui/tui/widget"
)

// This file colours the lines of a diff that package describe has made. The plan, run, recovery and resource screens
// share it.

// diffText draws a diff. Code stands side by side where there is room.
func diffText(lines []describe.Line, width int) widget.Text {
	half := width/2 - 1
	var out, left, right widget.Text
	for i, l := range lines {
		if width < widget.SideBySide || l.Kind != describe.Code {
			out = append(out, diffLine(l))
			continue
		}
		if l.Op != delta.Added {
			left = append(left, diffLine(l))
		}
		if l.Op != delta.Gone {
			right = append(right, diffLine(l))
		}
		blockGoesOn := i+1 < len(lines) && lines[i+1].Kind == describe.Code && lines[i+1].Op != delta.Same
		if l.Op == delta.Same || !blockGoesOn {
			out = append(out, widget.Beside(left.Wrap(half-2), right.Wrap(half), half)...)
			left = nil
			right = nil
		}
	}
	return out
}

var (
	opRoles   = map[delta.Op]theme.Role{delta.Added: theme.Good, delta.Gone: theme.Dim}
	markRoles = map[describe.Mark]theme.Role{
		describe.Reworded: theme.Change, describe.Comes: theme.Change, describe.Goes: theme.Change, describe.Arrow: theme.Change,
	}
)

func diffLine(l describe.Line) widget.Line {
	role := cmp.Or(opRoles[l.Op], theme.Plain)
	margin := l.Sign() + l.Margin()
	out := widget.Line{Spans: []widget.Span{widget.T(role, margin)}, Hang: min(widget.Width(margin)+2, maxHang), Stop: l.Op != delta.Same}
	if l.Kind == describe.Folded || l.Kind == describe.Remark {
		return out.With(dim(l.Text(describe.Piece.String)))
	}
	for i, p := range l.Pieces {
		out = out.With(widget.T(cmp.Or(markRoles[p.Mark], sideRole(l.Pieces, i), role), p.String()))
	}
	return out.With(warn(labelled("   ", l.Note)))
}

// maxHang leaves room for the text of a wrapped line in a narrow pane.
const maxHang = 16
