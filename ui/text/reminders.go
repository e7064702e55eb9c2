package text

import (
	"reclaim/engine/redact"
	"reclaim/engine/support/command"
	"reclaim/engine/words"
)

// Reminders repeats warnings that a long plan has scrolled out of view.
func (pg Page) Reminders(reminders []words.Message) string {
	w := pg.open()
	w.reminders(redact.Apply(pg.Mask, reminders))
	return w.String()
}

func (w *page) reminders(reminders []words.Message) {
	for _, reminder := range reminders {
		w.para(0, warn, reminder.String())
	}
}

// adviceWithReminders writes a plan's suggested commands, if it has any, directly below its reminders.
func (w *page) adviceWithReminders(advice command.Advice, reminders []words.Message) {
	if len(advice.Next) > 0 {
		w.reminders(reminders)
	}
	w.advice(advice)
}
