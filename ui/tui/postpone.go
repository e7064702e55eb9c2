package tui

import (
	tea "charm.land/bubbletea/v2"

	"reclaim/ui/tui/widget"
)

// This file keeps a key that is pressed while a screen reads, and lets it take effect when the read has ended. For example,
// the recovery screen shows the release at once, and then checks AWS. The user presses P meanwhile, and gets the review as
// soon as the check is done.
//
// The key is then looked up again, so it is refused if the result of the read is against it. Only a key that sends nothing
// may wait, never a confirmation.

// afterRead returns a key that waits for the screen's current read, if there is one.
func (v *view) afterRead(k widget.Key) widget.Key {
	return v.postponedIf(k, func() bool { return true })
}

// afterReadOnRow is afterRead for a key that acts on the selected row. It lapses if the cursor has left that row.
func (v *view) afterReadOnRow(k widget.Key) widget.Key {
	row := v.list.Current().Key
	return v.postponedIf(k, func() bool { return v.list.Current().Key == row })
}

func (v *view) postponedIf(k widget.Key, stillApplies func() bool) widget.Key {
	if v.busy == "" {
		return k
	}
	k.Off = ""
	k.Do = func() {
		v.tell("One moment: " + v.busy + ". " + k.Label() + " then takes effect.")
		v.whenRead(func() {
			if stillApplies() {
				v.press(tea.KeyPressMsg{Text: k.Name()})
			}
		})
	}
	return k
}

// whenRead calls do now, or when the screen's current read has ended.
func (v *view) whenRead(do func()) {
	if v.busy == "" {
		do()
		return
	}
	v.postponed = append(v.postponed, do)
}

// runPostponed runs the keys that have waited, in their order. If one starts another read, the rest wait for that too. They
// lapse if the user is typing, because they would end up in the field.
func (v *view) runPostponed() {
	if v.field != nil {
		v.postponed = nil
	}
	for len(v.postponed) > 0 && v.idle() {
		do := v.postponed[0]
		v.postponed = v.postponed[1:]
		do()
	}
}
