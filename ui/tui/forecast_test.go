package tui

import (
	"os"
	"testing"
	"time"

	"reclaim/engine/app/handover"
	"reclaim/engine/enginetest/testtool"
	"reclaim/providers/awssim"
	"reclaim/providers/awssim/sandbox"
)

func (w *world) forecast() *user {
	edited, err := sandbox.DriftStack(w.cloud, "orders")
	w.must(err)
	w.must(os.WriteFile("orders.json", []byte(edited), 0o600))
	var request handover.ReviewRequest
	request.Targets = []string{"orders.json"}
	return w.start(Options{Theme: "dark", Review: &request})
}

func TestAForecastIsThePlansScreenWithoutTicks(t *testing.T) {
	testtool.Concurrent(t)
	inWorld(t, func(w *world) {
		u := w.forecast().size(120, 35).sees("WOULD FAIL 1", "its name orders is fixed", "OPENS ACCESS 1", "DRIFT THAT STAYS 2", "A forecast cannot check").seesNo("[ ]", "[x]", "tick")
		u.picture("forecast", wide)
		u.size(120, 35).on("Jobs").sees("30 → 99").press("enter").sees("drift that stays").press("esc")
		u.press("a").sees("sqs:*").press("enter").sees("OPENS ACCESS 1")
		u.press("x").sees("DOES NOT CHANGE").press("T").sees("WOULD FAIL 1").press("space").press("D").press("r").sees("DRIFT THAT STAYS 2").sent()
	})
}

func TestTheEditsDoNotWaitForTheResources(t *testing.T) {
	inWorld(t, func(w *world) {
		u := w.forecast().size(120, 35)
		w.cloud.AddFault(awssim.Fault{Operation: "DescribeLogGroups", Kind: awssim.AnsweredLate, Delay: 20 * time.Second})
		u.send(keyPress("r"))
		u.wait(time.Second).sees("WOULD FAIL 1", "reading resources").seesNo("DRIFT")
		u.wait(time.Minute).sees("DRIFT THAT STAYS 2")
	})
}
