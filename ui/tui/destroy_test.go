package tui

import (
	"os"
	"testing"

	"reclaim/engine/enginetest/testtool"
)

// appWithData deploys two stacks that have three resources with data between them, a role, and a table that is retained.
func (w *world) appWithData() {
	w.must(os.WriteFile("reclaim.yaml", []byte("stacks: {api: {template: api.yaml}, data: {template: data.yaml}}"), 0o600))
	w.write("api.yaml", logs("PayLogs", 7), logs("CartLogs", 7), role("Pay", ""))
	w.write("data.yaml", table("Stock", "id"), with(retain, table("Users", "id")))
	w.deployWithYes()
}

// S25: one typed name approves the losses that the question lists.
func TestDestroyingAnAppTakesOneTypedConfirmation(t *testing.T) {
	testtool.Concurrent(t)
	inWorld(t, func(w *world) {
		w.appWithData()
		u := w.open("").press("X").picture("destroy").press("D").picture("destroy-question")
		u.press("Y").sees("LOSES DATA 3", "PayLogs", "CartLogs", "Stock", "type 2-stacks").types("api").refused("enter").sent()
		u.press("esc Y").enters("2-stacks").sent("DeleteLogGroup", "DeleteLogGroup", "DeleteRole", "DeleteTable")
		u.sees("destroyed: 4 resources deleted, 1 retained").picture("destroy-done")
	})
}

func TestAnUntickedLossIsLeftOutOfADestroy(t *testing.T) {
	inWorld(t, func(w *world) {
		w.deploy("shop.yaml", table("Stock", "id"), logs("PayLogs", 7), with(retain, table("Users", "id")))
		u := w.open("").press("X").on("Stock").press("space r D").sees("LOSES DATA 1").seesNo("all items")
		u.press("Y").enters("shop").sent("DeleteLogGroup").sees("1 resource deleted, 1 retained, 1 left")
	})
}
