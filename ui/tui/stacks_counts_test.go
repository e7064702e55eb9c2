package tui

import (
	"testing"
	"time"
)

// The list reads its counts less often than the runs, and not at all while another screen covers it.
func TestTheListShowsNoCountsFromBeforeTheLastRun(t *testing.T) {
	inWorld(t, func(w *world) {
		w.write("shop.yaml", logs("PayLogs", 7))
		w.plan(w.as("ops"), "shop.yaml")
		u := w.open("").sees("1 resource to change").press("?")
		w.deploy("shop.yaml", logs("PayLogs", 7))
		u.wait(time.Minute).send(keyPress("esc"))
		u.sees("shop").seesNo("not created yet")
	})
}

func TestWhatARollbackHasRemovedIsNotMissing(t *testing.T) {
	inWorld(t, func(w *world) {
		w.deploy("shop.yaml", logs("PayLogs", 7))
		w.deploy("shop.yaml", logs("PayLogs", 7), topicResource("Alerts"))
		rollingBack := w.open("").press("Z").settle()
		w.write("shop.yaml", logs("PayLogs", 14), topicResource("Alerts"))
		w.plan(w.as("ops"), "shop.yaml") // This plan is now the stack's newest, and has the topic.
		rollingBack.press("D").settle().press("Y").finish()
		w.open("").sees("shop").seesNo("not created yet", "not all changes")
	})
}
