package tui

import (
	"fmt"
	"testing"
)

func TestManyDestroyedStacksShareARow(t *testing.T) {
	inWorld(t, func(w *world) {
		destroy := func(name, resource string) {
			w.deploy(name+".yaml", resource)
			w.open("").on(name).press("X D Y").enters(name).finish()
		}
		w.deploy("shop.yaml", logs("PayLogs", 7))
		destroy("audit", with(retain, logs("AuditLogs", 7)))
		for n := 1; n < manyDestroyed; n++ {
			destroy(fmt.Sprint("pr-", n), role("Pay", ""))
		}
		w.open("").sees("5 stacks", "pr-1").seesNo("destroyed stacks")

		destroy("pr-4", role("Pay", ""))
		u := w.open("").sees("2 stacks", "shop", "1 retained in AWS", "4 destroyed stacks").seesNo("pr-1")
		u.press("G").sees("Only their history is left")
		u.press("enter").sees("2 stacks", "pr-1", "pr-4").press("x").seesNo("pr-1")
		u.press("/").enters("pr-3").sees(">· pr-3")
	})
}
