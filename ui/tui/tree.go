package tui

import (
	"cmp"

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

// click selects a row or an answer. On the selected one it does what enter does.
func (m *model) click(msg tea.MouseClickMsg) {
	v := m.top().base()
	isInView := v.pager == nil && v.field == nil && !m.canvas.TooSmall()
	if msg.Button != tea.MouseLeft || !isInView {
		return
	}
	enter := tea.KeyPressMsg{Code: tea.KeyEnter}
	answer, isOnAnswer := m.answerArea.At(msg.X, msg.Y)
	list, isChoosing := m.top().(*answerList)
	switch {
	case isChoosing && isOnAnswer && answer == list.at:
		m.press(enter)
	case isChoosing && isOnAnswer:
		list.at = answer
	case isChoosing:
		m.back()
		list.below.base().list.Click(msg.X, msg.Y)
	case isOnAnswer && !v.modal:
		m.press(enter)
		if opened, isOpen := m.top().(*answerList); isOpen {
			opened.at = answer
		}
	case v.list.Click(msg.X, msg.Y):
		m.press(enter)
	}
}

// turnWheel scrolls. The cursor stays on a row for which a name is being typed.
func (m *model) turnWheel(rows int) {
	v := m.top().base()
	if list, isChoosing := m.top().(*answerList); isChoosing {
		list.move(cmp.Compare(rows, 0))
	} else if v.field == nil || v.field.dialog == nil {
		v.scroller().Move(rows)
	}
}
