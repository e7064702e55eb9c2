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
