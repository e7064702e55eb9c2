package tui

import (
	"reclaim/engine/app/prepare"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
	"reclaim/ui/tui/theme"
	"reclaim/ui/tui/widget"
)

// The plan of a part of an app names the app's other stacks that have edits. Otherwise a save that only changes the
// stack Data would seem to have no effect while the user plans Api.

// editedElsewhere is a clause such as "Data has edits", or "".
func (s *planScreen) editedElsewhere() string {
	edited := lists.Filter(s.otherStacks, func(other prepare.OtherStack) bool { return other.IsEdited })
	names := words.Some(lists.Map(edited, func(other prepare.OtherStack) string { return other.Path }), 3)
	switch len(edited) {
	case 0:
		return ""
	case 1:
		return names + " has edits"
	}
	return names + " have edits"
}

// otherStackRows is empty if the title names those stacks.
func (s *planScreen) otherStackRows() []widget.Row {
	if s.editedElsewhere() == "" || s.changesNothing() {
		return nil
	}
	text := "not in this plan: " + s.editedElsewhere()
	detail := s.editedElsewhere() + " that this plan does not cover. Select a stack or the app in the list, and press P."
	return []widget.Row{{Key: "other stacks", Role: theme.Dim, Mark: "     ", Text: text, OneLine: true, Data: detail}}
}

// changesNothing reports whether the plans have neither a resource to change nor anything to save.
func (s *planScreen) changesNothing() bool {
	return s.whole.Size.Resources == 0 && len(s.sending()) == 0
}
