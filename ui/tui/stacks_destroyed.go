package tui

import (
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
	"reclaim/ui/tui/theme"
	"reclaim/ui/tui/widget"
)

// destroyedStacks is the data of the row that all destroyed stacks share, so that cleared previews bury no live stack.
type destroyedStacks struct{}

// hasOnlyHistory reports whether a stack was destroyed, and nothing is left to see or do. It ignores unconfirmed
// deletes, because an ordinary destroy leaves some.
func (s *stack) hasOnlyHistory() bool { return s.Destroyed && !s.hasOpenWork() }

func (s *stack) hasOpenWork() bool {
	return s.Interrupted != nil || s.Retry != nil || s.Resume != nil || s.TrialEnded || len(s.Moving) > 0
}

// isCleared is hasOnlyHistory, but also holds for a stack outside a stage that has left only orphans.
func (s *stack) isCleared() bool {
	hasOnlyOrphans := s.Emptied && s.state() == empty && s.Place.Stage == "" && !s.hasOpenWork()
	return s.hasOnlyHistory() || hasOnlyOrphans
}

// splitDestroyed separates the stacks that always have a row from those that are folded.
func splitDestroyed(stacks []*stack) (listed, folded []*stack) {
	return lists.Filter(stacks, func(st *stack) bool { return !st.isCleared() }), lists.Filter(stacks, (*stack).isCleared)
}

// destroyedRows returns the row for all folded stacks, and their own rows if those are shown.
func (s *stacksScreen) destroyedRows(folded []*stack) []widget.Row {
	if len(folded) == 0 {
		return nil
	}
	all := widget.Row{Key: "destroyed", Role: theme.Dim, Mark: stateStyles[empty].sign,
		Text: words.Count(len(folded), "destroyed stack") + retainedRemark(folded), Data: &destroyedStacks{}}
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
	d.Lead.Say(theme.Plain, "They manage nothing any more. Press x for their rows and their history, or o for what they have left in AWS.")
	return d
}
