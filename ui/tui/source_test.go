package tui

import "testing"

func TestThePlanOfABranchDoesNotChangeTheListOfStacks(t *testing.T) {
	inWorld(t, func(w *world) {
		w.deploy("shop.yaml", logs("PayLogs", 7), logs("MailLogs", 7))
		w.write("shop.yaml", logs("PayLogs", 7))
		w.plan(w.as("dev"), "shop.yaml")
		w.open("").sees("1 resource to change")

		w.write("shop.yaml", logs("PayLogs", 7), logs("MailLogs", 7))
		w.open("").sees("> shop", "ops 2").seesNo("1 resource to change")

		w.write("branch/shop.yaml", logs("PayLogs", 7))
		w.plan(w.as("ci"), "branch/shop.yaml")
		w.open("").sees("> shop", "ops 2").seesNo("1 resource to change").press("o").seesNo("MailLogs")
	})
}

func TestTheStackOfAnotherSourceNeedsItsNameTyped(t *testing.T) {
	inWorld(t, func(w *world) {
		w.deploy("blog/api.yaml", logs("Logs", 7))
		w.write("shop/api.yaml", logs("Logs", 14))
		u := w.open("shop/api.yaml").press("D").sees("same stack?").press("Y").sees("type api").sent()
		u.enters("api").finish().sent("PutRetentionPolicy")
	})
}
