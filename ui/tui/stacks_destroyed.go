package tui

import (
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
	"reclaim/ui/tui/theme"
	"reclaim/ui/tui/widget"
)

// manyDestroyed is the number from which destroyed stacks share one row, so that old previews bury no live stack.
const manyDestroyed = 4

// destroyedStacks is the data of that row.
type destroyedStacks struct{}

// hasOnlyHistory reports whether a stack was destroyed, and nothing is left to see or do. It ignores unconfirmed
// deletes, because an ordinary destroy leaves some.
func (s *stack) hasOnlyHistory() bool {
	hasOpenWork := s.Interrupted != nil || s.Retry != nil || s.Resume != nil
	return s.Destroyed && !s.TrialEnded && len(s.Moving) == 0 && !hasOpenWork
}

// splitDestroyed separates the stacks that always have a row from those that are folded.
func splitDestroyed(stacks []*stack) (listed, folded []*stack) {
	folded = lists.Filter(stacks, (*stack).hasOnlyHistory)
	if len(folded) < manyDestroyed {
		return stacks, nil
	}
	return lists.Filter(stacks, func(st *stack) bool { return !st.hasOnlyHistory() }), folded
}

// destroyedRows returns the row for all folded stacks, and their own rows if those are shown.
func (s *stacksScreen) destroyedRows(folded []*stack) []widget.Row {
	if len(folded) == 0 {
		return nil
	}
	all := widget.Row{Key: "destroyed", Role: theme.Dim, Mark: stateStyles[empty].sign,
		Text: words.Count(len(folded), "destroyed stack"), Data: &destroyedStacks{}}
	if !s.showsAll() {
		all.Aside = widget.Aside{Role: theme.Dim, Full: unfoldHint, Short: unfoldHint}
		return []widget.Row{all}
	}
	rows := []widget.Row{all}
	for _, st := range folded {
		rows = append(rows, s.stackRow(st, false))
	}
	return rows
}

func (s *stacksScreen) destroyedKey() widget.Key {
	_, folded := splitDestroyed(s.stacks)
	return s.foldKey("").OffIf(len(folded) == 0 && !s.list.HasFolds(), "No stack is folded.")
}

func destroyedDetail() widget.Detail {
	d := widget.Detail{Title: "Destroyed stacks"}
	d.Lead.Say(theme.Plain, "Only their history is left. A stack that has retained a resource, or has unfinished work, keeps its own row.")
	return d
}
