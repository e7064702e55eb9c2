package tui

import (
	"cmp"
	"fmt"
	"strconv"

	"reclaim/engine/support/lists"
	"reclaim/ui/text/describe"
	"reclaim/ui/tui/widget"
)

// liveTitles are the titles of the columns that say what is live in a stack.
var liveTitles = []string{"LIVE", "AGE", "BY", "RESOURCES"}

// liveColumns returns the line of titles, and a line of cells for each stack.
func (s *stacksScreen) liveColumns() (titles string, stacks []string) {
	table := append([][]string{liveTitles}, lists.Map(s.stacks, s.liveCells)...)
	widths := make([]int, len(liveTitles))
	for _, cells := range table {
		for i, cell := range cells {
			widths[i] = max(widths[i], widget.Width(cell))
		}
	}
	lines := lists.Map(table, func(cells []string) string {
		return fmt.Sprintf("%-*s  %-*s  %-*s  %*s", widths[0], cells[0], widths[1], cells[1], widths[2], cells[2], widths[3], cells[3])
	})
	return lines[0], lines[1:]
}

func (s *stacksScreen) liveCells(st *stack) []string {
	const longestUser = 10
	resources := strconv.Itoa(st.Resources())
	run := st.Live
	if run == nil {
		return []string{"-", "-", "-", resources}
	}
	live := cmp.Or(describe.Commit(run).Row, run.Basis.AsOf, run.ID)
	if st.LiveIsMixed {
		live += "+"
	}
	return []string{live, s.age(cmp.Or(run.Ended, run.Began)), widget.Cut(run.Owner.User, longestUser), resources}
}
