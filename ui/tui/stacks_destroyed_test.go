package tui

import "testing"

func TestManyDestroyedStacksShareARow(t *testing.T) {
	inWorld(t, func(w *world) {
		destroy := func(name, resource string) {
			w.deploy(name+".yaml", resource)
			w.open("").on(name).press("X D Y").enters(name).finish()
		}
		w.deploy("shop.yaml", logs("PayLogs", 7))
		destroy("audit", with(retain, logs("AuditLogs", 7)))
		destroy("pr-1", role("Pay", ""))
		u := w.open("").sees("1 stack ", "shop", "2 destroyed stacks, 1 retained in AWS").seesNo("pr-1")
		u.press("G").sees("They manage nothing any more")
		u.press("enter").sees("1 stack ", "pr-1", "audit").press("x").seesNo("pr-1")
		u.press("/").enters("pr-1").sees(">· pr-1")
	})
}
