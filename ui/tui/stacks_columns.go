package tui

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"

	"reclaim/engine/support/lists"
	"reclaim/ui/text/describe"
	"reclaim/ui/tui/widget"
)

// liveColumns returns the line of titles, and a line of cells for each stack. The column of commits is left out unless
// some stack has a commit.
func (s *stacksScreen) liveColumns() (titles string, stacks []string) {
	table := append([][]string{{"COMMIT", "DEPLOYED", "BY", "RESOURCES"}}, lists.Map(s.stacks, s.liveCells)...)
	if !slices.ContainsFunc(table[1:], func(cells []string) bool { return cells[0] != emptyCell }) {
		table = lists.Map(table, func(cells []string) []string { return cells[1:] })
	}
	widths := make([]int, len(table[0]))
	for _, cells := range table {
		for i, cell := range cells {
			widths[i] = max(widths[i], widget.Width(cell))
		}
	}
	lines := lists.Map(table, func(cells []string) (line string) {
		last := len(cells) - 1
		for i, cell := range cells[:last] {
			line += fmt.Sprintf("%-*s  ", widths[i], cell)
		}
		return line + fmt.Sprintf("%*s", widths[last], cells[last])
	})
	return lines[0], lines[1:]
}

const emptyCell = "-"

func (s *stacksScreen) liveCells(st *stack) []string {
	const longestUser = 10
	resources := strconv.Itoa(st.Resources())
	run := st.Live
	if run == nil {
		return []string{emptyCell, emptyCell, emptyCell, resources}
	}
	deployed := s.ago(cmp.Or(run.Ended, run.Began))
	if st.LiveIsMixed {
		deployed = "mixed"
	}
	return []string{cmp.Or(describe.Commit(run).Row, emptyCell), deployed, widget.Cut(run.Owner.User, longestUser), resources}
}
