package tui

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"reclaim/ui/tui/widget"
)

const emptyCell = "-"

// addColumns fills in the cells of the list's first row, which has the titles, and of each stack and stage. LACKS
// needs a stack that has a commit.
func (s *stacksScreen) addColumns(rows []widget.Row) {
	hasCommits := slices.ContainsFunc(s.stacks, func(st *stack) bool { return st.Running.Git().Commit != "" })
	table := map[int][]string{0: {"DEPLOYED", "BY"}}
	if hasCommits {
		table[0] = []string{"LACKS", "DEPLOYED", "BY"}
	}
	for i := range rows {
		if stacks := stacksOfRow(rows[i]); len(stacks) > 0 {
			table[i] = s.cellsOf(stacks, hasCommits)
		}
	}
	widths := make([]int, len(table[0]))
	for _, cells := range table {
		for i, cell := range cells {
			widths[i] = max(widths[i], widget.Width(cell))
		}
	}
	for at, cells := range table {
		for i, cell := range cells {
			cells[i] = fmt.Sprintf("%-*s", widths[i], cell)
		}
		rows[at].Cells = strings.Join(cells, "  ")
	}
}

// stacksOfRow returns the stacks of a stack's or a stage's row, or nil.
func stacksOfRow(row widget.Row) []*stack {
	switch data := row.Data.(type) {
	case *stack:
		return []*stack{data}
	case *appRow:
		if data.stage != "" {
			return data.stacks
		}
	}
	return nil
}

func (s *stacksScreen) cellsOf(stacks []*stack, hasCommits bool) []string {
	const longestUser = 10
	all := s.standingOf(stacks...)
	deployed, user := emptyCell, emptyCell
	if run := all.since; run != nil {
		deployed = s.ago(cmp.Or(run.Ended, run.Began))
		user = widget.Cut(run.Owner.User, longestUser)
	}
	if hasCommits {
		return []string{all.lacks(), deployed, user}
	}
	return []string{deployed, user}
}
