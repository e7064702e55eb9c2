package tui

import "testing"

func TestDeployingARevertWithoutChangesEndsTheHold(t *testing.T) {
	inWorld(t, func(w *world) {
		w.deploy("shop.yaml", logs("Audit", 7))
		w.deploy("shop.yaml", logs("Audit", 14))
		w.open("").press("Z").settle().on("Audit").press("space").enters("Audit").press("D Y").finish()

		w.write("shop.yaml", logs("Audit", 7))
		w.open("shop.yaml").sees("Nothing to change: D ends the hold").press("D").sees("End the hold of shop?").press("Y").finish()
		w.write("shop.yaml", logs("Audit", 30))
		w.open("shop.yaml").sees("1 of 1 ticked").seesNo("HELD")
	})
}

func TestOneTickApprovesAllThatARollbackHolds(t *testing.T) {
	inWorld(t, func(w *world) {
		w.deploy("shop.yaml", logs("Audit", 7), logs("Trail", 7), logs("Other", 7))
		w.deploy("shop.yaml", logs("Audit", 14), logs("Trail", 14), logs("Other", 7))
		u := w.open("").press("Z").settle()
		u.on("Audit").press("space").enters("Audit").on("Trail").press("space").enters("Trail").press("D Y").finish()

		w.write("shop.yaml", logs("Audit", 14), logs("Trail", 14), logs("Other", 30))
		u = w.open("shop.yaml").sees("HELD AFTER A ROLLBACK", "1 of 3 ticked").on("Audit").sees("rolled it back").picture("plan-held")
		u.press("space").sees("3 of 3 ticked").on("Trail").press("space").sees("1 of 3 ticked")
		u.on("Trail").press("space D Y").finish()
		w.write("shop.yaml", logs("Audit", 30), logs("Trail", 14), logs("Other", 30))
		w.open("shop.yaml").sees("1 of 1 ticked").seesNo("HELD")
	})
}
