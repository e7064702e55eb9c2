package tui

import (
	"os"
	"testing"
	"time"

	tea "charm.land/bubbletea/v2"

	"reclaim/providers/awssim"
)

// S25: data is chosen on its own row, never in bulk, and the review asks for one typed word.
func TestALossNeedsItsOwnTickAndTheStacksName(t *testing.T) {
	inWorld(t, func(w *world) {
		w.small()
		u := w.open("shop.yaml").press("U B").sees("1 of 3 ticked")
		u.on("MailRole").press("B").sees("2 of 3 ticked", "1 needs you")
		u.on("MailLogs").press("space").sees("3 of 3 ticked").seesNo("needs you")
		u.press("D Y").sees("To deploy, type shop").send(tea.PasteMsg{Content: "shop"})
		u.press("ctrl+v enter").enters("MailLogs").sees("does not match").sent()
		u.press("esc Y").enters("shop").sent(retention, "DeleteRole", "DeleteLogGroup")
	})
}

// S25
func TestTheLossesOfSeveralStacksTakeOneWord(t *testing.T) {
	inWorld(t, func(w *world) {
		w.must(os.WriteFile("reclaim.yaml", []byte("stacks:\n  api: {template: api.yaml}\n  data: {template: data.yaml}\n"), 0o600))
		w.deploy("api.yaml", logs("ALogs", 30))
		w.deploy("data.yaml", logs("BLogs", 30))
		w.write("api.yaml", logs("ALogs", 7))
		w.write("data.yaml", logs("BLogs", 1))
		u := w.openApp().press("space space D").sees("Deploy api, data?", "LOSES DATA 2")
		u.press("Y").enters("api").sent().press("esc Y").enters("2-stacks").sent(retention, retention)
	})
}

// fillTable writes an item to a table of the function table.
func (w *world) fillTable(name string) {
	w.byHand("PutItem", map[string]any{"TableName": name, "Item": map[string]any{"id": map[string]any{"S": "1"}}}, nil)
}

func TestALossSaysWhatItHoldsWithoutDelayingAKey(t *testing.T) {
	inWorld(t, func(w *world) {
		w.deploy("shop.yaml", table("Users", "id"), role("Pay", ""))
		w.fillTable("shop-users")
		w.write("shop.yaml", role("Pay", ""))
		w.slow(10*time.Second, "Scan")
		u := w.open("shop.yaml").sees("may hold items; deletes the table").press("space D").asked(true).sees("may hold items")
		u.wait(11 * time.Second).sees("1 item; deletes the table").press("esc").sees("1 item; deletes the table")

		w.fault(awssim.Denied, "Scan", -1)
		w.open("shop.yaml").sees("may hold items (count failed)", "not authorized")
	})
}

// S25
func TestAnEmptyTableOfAPlanStillNeedsTheWord(t *testing.T) {
	inWorld(t, func(w *world) {
		w.deploy("shop.yaml", table("Users", "id"), role("Pay", ""))
		w.write("shop.yaml", role("Pay", ""))
		w.open("shop.yaml").sees("[ ] - Users empty for now").press("space D Y").sent().enters("shop").sent("DeleteTable")
	})
}

// S25
func TestARecoveryListsItsLossAndAsksForTheWord(t *testing.T) {
	inShortWorld(t, func(w *world) {
		w.write("orders.yaml", table("Orders", "id"), table("Carts", "id"))
		w.kill("orders.yaml", "CreateTable", "CreateTable")
		time.Sleep(time.Minute)
		w.fillTable("shop-orders")
		u := w.open("").press("enter").on("Orders").press("<delete> B").sees("0 more answered")
		u.press("D").sees("Orders LOSES DATA:", "1 item").press("Y").sent().enters("orders").sent("DeleteTable")
	})
}

// S25: a ticked preview is a destroy. A skips a stack whose table somebody has filled.
func TestAClearsPreviewsWithTheirQueuesButSkipsAFilledTable(t *testing.T) {
	inWorld(t, func(w *world) {
		const queue, topic = "Work: {Type: AWS::SQS::Queue}", "Alerts: {Type: AWS::SNS::Topic, DependsOn: Work}"
		more := map[string]string{"first": table("Users", "id"), "pr-1": with(retain, logs("Audit", 7)), "pr-2": role("Pay", "")}
		for _, name := range []string{"first", "pr-1", "pr-2"} {
			w.write(name+".yaml", queue, topic, more[name])
			w.kill(name+".yaml", "CreateTopic")
		}
		time.Sleep(time.Minute)
		w.fillTable("shop-users")
		u := w.open("").press("o A").sees("1 with data").press("D").picture("orphans-review-previews")
		u.sees("LOSES DATA 2", "pr-1 Work queue: about 0 messages", "STAYS 1", "retained: Audit")
		u.press("Y").sent().enters("2-stacks").finish().sees("Still to decide: first", "Stays in AWS: pr-1:Audit").seesNo("All done")
		if cloud := w.cloud.State(); len(cloud.Tables) != 1 {
			w.Errorf("the filled table is gone")
		}
		u.press("esc esc").wait(longestPause).sees("first", "2 destroyed stacks, 1 retained in AWS").seesNo("pr-1", "pr-2")
	})
}

// S25
func TestASkipsAStackWhoseQueueMayHaveMessages(t *testing.T) {
	inWorld(t, func(w *world) {
		for _, name := range []string{"first", "pr-1"} {
			w.write(name+".yaml", "Work: {Type: AWS::SQS::Queue, Properties: {QueueName: "+name+"}}", "Alerts: {Type: AWS::SNS::Topic, DependsOn: Work}")
			w.kill(name+".yaml", "CreateTopic")
		}
		time.Sleep(time.Minute)
		w.byHand("SendMessage", map[string]any{"QueueUrl": "https://sqs.eu-west-1.amazonaws.com/123456789012/first", "MessageBody": "order"}, nil)
		u := w.open("").press("o A").sees("Ticked 1, with all of pr-1. Skipped: 1 with data")
		u.press("D Y").enters("pr-1").sent("DeleteQueue", "DeleteTopic")

		w.fault(awssim.Denied, "GetQueueAttributes", -1)
		w.open("").press("o A").sees("Ticked 0. Skipped: 1 with data")
	})
}

func TestTheWordOfACleanUpCountsTheStacksOfItsTitle(t *testing.T) {
	inWorld(t, func(w *world) {
		const topic = "Alerts: {Type: AWS::SNS::Topic, DependsOn: Work}"
		for name, work := range map[string]string{"pr-1": "SQS::Queue", "pr-2": "SQS::Queue", "pr-3": "Events::EventBus, Properties: {Name: pr-3}"} {
			w.write(name+".yaml", "Work: {Type: AWS::"+work+"}", topic)
			w.kill(name+".yaml", "CreateTopic")
		}
		time.Sleep(time.Minute)
		w.open("").press("o A D").sees("Clean up 3 stacks?", "LOSES DATA 2", "Y Clean up…").press("Y").sees("type 3-stacks")
	})
}
