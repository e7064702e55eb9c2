package tui

import (
	tea "charm.land/bubbletea/v2"

	"reclaim/ui/tui/widget"
)

// treeKeys open and close the folds of the list. word names them in the last line, unless it is "".
func (v *view) treeKeys(word string) widget.Keys {
	return widget.Keys{
		{Names: "right", Show: "←→", Word: word, Help: "close, open a fold", Do: v.list.Open},
		{Names: "left", Do: v.list.Close},
	}
}

// click selects a row. On the selected row it does what enter does.
func (m *model) click(msg tea.MouseClickMsg) {
	v := m.top().base()
	listInView := v.pager == nil && v.field == nil && !m.canvas.TooSmall()
	if msg.Button == tea.MouseLeft && listInView && v.list.Click(msg.X, msg.Y) {
		m.press(tea.KeyPressMsg{Code: tea.KeyEnter})
	}
}
