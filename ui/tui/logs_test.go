package tui

import (
	"fmt"
	"strings"
	"testing"
	"time"

	tea "charm.land/bubbletea/v2"

	"reclaim/engine/support/lists"
	"reclaim/providers/awssim"
)

const invocationID = "6f1c2a9e-41d7-4b0a-9c55-0e8d7a3b21f4"

// loggingShop is a stack with the functions OrdersFn and MailFn.
func loggingShop(memory int) []string {
	return []string{role("Orders", ""), function("Orders", memory, "pass"), role("Mail", ""), function("Mail", 128, "pass")}
}

func (w *world) deployLoggingShop() {
	w.deploy("shop.yaml", loggingShop(128)...)
	for _, name := range []string{"orders", "mail"} {
		group := "/aws/lambda/shop-" + name
		w.byHand("CreateLogGroup", map[string]any{"logGroupName": group}, nil)
		w.byHand("CreateLogStream", map[string]any{"logGroupName": group, "logStreamName": "one"}, nil)
	}
}

// logLines has a function log some messages at this instant.
func (w *world) logLines(function string, messages ...string) {
	w.Helper()
	events := lists.Map(messages, func(message string) any {
		return map[string]any{"timestamp": time.Now().UnixMilli(), "message": message}
	})
	w.byHand("PutLogEvents", map[string]any{"logGroupName": "/aws/lambda/shop-" + function, "logStreamName": "one", "logEvents": events}, nil)
}

// invoke logs what Lambda logs around some messages of a function.
func (w *world) invoke(function string, messages ...string) {
	w.Helper()
	w.logLines(function, "START RequestId: "+invocationID+" Version: $LATEST\n")
	w.logLines(function, messages...)
	w.logLines(function, "END RequestId: "+invocationID+"\n",
		"REPORT RequestId: "+invocationID+"\tDuration: 953.12 ms\tBilled Duration: 954 ms\tMemory Size: 128 MB\tMax Memory Used: 74 MB\t\n")
}

func pythonLine(level, text string) string {
	return "[" + level + "]\t2026-03-02T19:08:00.000Z\t" + invocationID + "\t" + text + "\n"
}

func (w *world) logSearches() int {
	return len(lists.Filter(w.cloud.Log(), func(r awssim.Request) bool { return r.Operation == "FilterLogEvents" }))
}

func TestLogsFollowTheResultOfADeploy(t *testing.T) {
	inWorld(t, func(w *world) {
		w.deployLoggingShop()
		time.Sleep(10 * time.Minute)
		w.invoke("orders", pythonLine("ERROR", "order 42 has no address"))
		time.Sleep(20 * time.Second)
		w.write("shop.yaml", loggingShop(256)...)
		u := w.open("shop.yaml").press("D Y").finish().sees("L logs").press("L").wait(5 * time.Second)
		u.sees("following no new error", "ERROR order 42 has no address", "shop: deployed").seesNo("START", invocationID, "deploying")

		w.invoke("orders", pythonLine("INFO", "order 43 saved"))
		u.wait(time.Second)
		w.invoke("mail", "[ERROR] KeyError: 'email'\rTraceback (most recent call last):\r  File \"/var/task/index.py\", line 12, in total\r"+
			"    send(order[\"email\"], receipt)\n")
		u.wait(3*time.Second).sees("following 1 error", "OrdersFn order 43 saved", "took 953 ms, 74 MB").picture("logs")
		u.press("x").sees("END RequestId", "x short lines").press("x y").sees("KeyError", "/aws/lambda/shop-mail")
	})
}

func TestLogsAreReadOnlyWhileTheirScreenIsVisible(t *testing.T) {
	inWorld(t, func(w *world) {
		w.deployLoggingShop()
		u := w.open("").press("L").wait(5 * time.Second).sees("No log events yet").refused("L").press("tab").sees("no error")
		u.wait(10 * time.Second).picture("logs-empty")
		for _, key := range []string{"?", "esc"} {
			u.send(keyPress(key))
			before := w.logSearches()
			w.logLines("orders", "written behind "+key)
			u.wait(10 * time.Minute)
			if sent := w.logSearches() - before; sent > 0 {
				t.Fatalf("%d calls after %s", sent, key)
			}
			if key == "?" {
				u.press("esc").wait(3 * time.Second).sees("written behind ?")
			}
		}
		u.sent()
	})
}

func TestBusyLogsPauseAndKeepCountingErrors(t *testing.T) {
	inWorld(t, func(w *world) {
		w.deployLoggingShop()
		u := w.open("").press("L")
		burst := func(name string) {
			var lines []string
			for n := range 1500 {
				level := "INFO"
				if n%500 == 100 {
					level = "ERROR"
				}
				lines = append(lines, pythonLine(level, fmt.Sprintf("%s order %d.", name, n)))
			}
			w.logLines("orders", lines...)
			u.wait(5 * time.Second)
		}
		burst("first")
		u.sees("3 errors", "first order 1499.").picture("logs-busy")
		u.press("tab").sees("paused", "ERROR first order 1100.").press("tab").sees("ERROR first order 600.")
		burst("second")
		burst("third")
		u.sees("paused, 3000 new 9 errors", "ERROR first order 600.").size(120, 35).sees("ERROR first order 600.")
		u.press("G").sees("following", "third order 1499.").press("up").sees("paused").press("g").sees("second order 1000.")

		w.logLines("orders", "\x1b[2J\n━ 19:00:00  shop: deployed "+strings.Repeat("long ", 10_000))
		u.press("G").wait(3 * time.Second).fitsEverySize()
		rows := u.m.top().(*logsScreen).feed.rows
		if size := len(rows[len(rows)-1].text); len(rows) != mostLogRows || size > mostLogBytes+len("…") {
			t.Errorf("the screen keeps %d rows, the last with %d bytes", len(rows), size)
		}
	})
}

func TestLogsNameADeniedGroupAndFollowTheOthers(t *testing.T) {
	inWorld(t, func(w *world) {
		w.deployLoggingShop()
		w.cloud.AddFault(awssim.Fault{Operation: "FilterLogEvents", Target: "/aws/lambda/shop-mail", Kind: awssim.Denied, Times: -1})
		w.invoke("orders", pythonLine("INFO", "order 43 saved"))
		u := w.open("").press("L").wait(3*time.Second).sees("order 43 saved", "denied logs:FilterLogEvents", "/aws/lambda/shop-mail")
		u.seesNo("no new error").picture("logs-denied")

		u.press("esc i").on("MailFn").press("L").sees("Logs of MailFn", "stopped", "denied logs:FilterLogEvents", "r retry")
		w.cloud.ClearFaults()
		w.logLines("mail", "receipt sent")
		u.press("r").wait(time.Second).sees("receipt sent", "reclaim logs shop MailFn --follow").seesNo("order 43")
	})
}

func TestTheWindowReportsARunAndRingsAfterALongOne(t *testing.T) {
	for delay, wantBells := range map[time.Duration]int{10 * time.Second: 0, 70 * time.Second: 1} {
		inWorld(t, func(w *world) {
			w.write("shop.yaml", logs("Logs", 7), strings.Replace(logs("AuditLogs", 7), "Properties", "DependsOn: Logs, Properties", 1))
			w.cloud.AddFault(awssim.Fault{Operation: "*", Service: "logs", Kind: awssim.AnsweredLate, Delay: delay / 10, Times: -1})
			u := w.open("shop.yaml")
			hasTitle := func(start string) {
				t.Helper()
				if got := u.m.View().WindowTitle; !strings.HasPrefix(got, start) {
					t.Errorf("the title is %q, want %q", got, start)
				}
			}
			hasTitle("reclaim")
			u.press("D Y")
			hasTitle("shop: deploying, 0 of 2")
			bells := 0
			for over := time.After(10 * time.Minute); over != nil; {
				select {
				case msg := <-u.messages:
					if msg == (tea.RawMsg{Msg: "\a"}) {
						bells++
					}
					u.send(msg)
				case <-over:
					over = nil
				}
			}
			if bells != wantBells {
				t.Errorf("%d bells after about %s", bells, delay)
			}
			hasTitle("shop: deployed")
			u.press("down")
			hasTitle("reclaim")
		})
	}
}

func TestLogsOfAnAppCoverAllItsStacks(t *testing.T) {
	inWorld(t, func(w *world) {
		w.twoStacks()
		u := w.openApp().press("D Y").finish()
		if title := u.m.View().WindowTitle; !strings.HasPrefix(title, "api, data: deployed") {
			t.Errorf("the title is %q", title)
		}
		u.press("L").wait(5*time.Second).sees("Logs of api, data", "data: deployed", "api: deployed", "reclaim logs --follow")
		u.m.goHome()
		u.settle().press("g L").wait(5*time.Second).sees("Logs of the app", "data: deployed", "api: deployed")
	})
}
