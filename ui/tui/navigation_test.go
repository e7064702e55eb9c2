package tui

import (
	"strings"
	"testing"
	"time"

	tea "charm.land/bubbletea/v2"

	"reclaim/engine/enginetest/testtool"
)

func TestFindStepsThroughItsMatches(t *testing.T) {
	testtool.Concurrent(t)
	inWorld(t, func(w *world) {
		w.write("shop.yaml", api("Api", origin), logs("CartLogs", 1), logs("MailLogs", 3), logs("PayLogs", 5))
		u := w.open("shop.yaml").press("/")
		u.send(tea.PasteMsg{Content: "/shop/"})
		u.press("enter").sees(">[x] + CartLogs").press("n n").sees(">[x] + PayLogs").press("N esc").sees(">[x] + MailLogs")
		u.press("f").types("zzz").seesNo("CartLogs").press("esc").sees("CartLogs")
		u.press(":").types("pylgs").press("tab").sees(": PayLogs").press("enter").sees(">[x] + PayLogs")
	})
}

func TestFindAndTabScrollAPage(t *testing.T) {
	testtool.Concurrent(t)
	inWorld(t, func(w *world) {
		w.deploy("shop.yaml", role("Cart", ""), function("Cart", 128, cartCode(19, 50)))
		w.write("shop.yaml", role("Cart", ""), function("Cart", 128, cartCode(21, 40)))
		u := w.open("shop.yaml").on("CartFn").press("enter x").seesNo("ZONE_25")
		u.press("/").enters("ZONE_25").sees("ZONE_25").press("esc tab").sees("def ship").seesNo("ZONE_25 ")
	})
}

func TestAPlanCanBeSortedInTheOrderOfTheRun(t *testing.T) {
	testtool.Concurrent(t)
	inWorld(t, func(w *world) {
		w.small()
		u := w.open("shop.yaml")
		lossFirst := func() bool { return strings.Index(u.screen(), "MailLogs") < strings.Index(u.screen(), "PayLogs") }
		for _, want := range []bool{true, false, true} {
			if u.sees("MailLogs", "PayLogs"); lossFirst() != want {
				t.Fatalf("the loss comes first: want %v\n%s", want, u.screen())
			}
			u.press("v")
		}
	})
}

func TestEveryScreenCopiesItsNames(t *testing.T) {
	testtool.Concurrent(t)
	inWorld(t, func(w *world) {
		w.crash()
		time.Sleep(time.Hour)
		for _, c := range []struct{ keys, row, want string }{
			{"", "stack", "orders"},
			{"h", "run", "e-"},
			{"enter", "name", "OrdersApi"},
			{"enter z", "name", "OrdersApi"},
			{"o", "stack", "orders"},
			{"o down", "name", "Orders"},
			{"t", "type", "AWS::ApiGatewayV2::Api"},
		} {
			w.open("").press(c.keys + " y").on(c.row).press("enter").sees("Copied: " + c.want)
		}
	})
}

func TestEveryListFiltersByItsValues(t *testing.T) {
	testtool.Concurrent(t)
	inWorld(t, func(w *world) {
		w.deploy("first/orders.yaml", role("Orders", ""))
		w.deploy("site.yaml", file("Page", "x"))
		w.write("orders.yaml", role("Orders", ""), table("Stock", "id"), logs("PayLogs", 7))
		w.kill("orders.yaml", "CreateTable", "CreateLogGroup")
		w.open("").sees("site").press("f").enters("123456789012").sees("orders").seesNo("site")
		w.open("").press("h").sees("runner-7").press("f").enters("first/").sees("laptop").seesNo("runner-7")
		w.open("").press("enter").sees("Stock").press("f").enters("/shop/pay").sees("PayLogs").seesNo("Stock")
	})
}
