package tui

import (
	"html"
	"strings"
	"testing"

	tea "charm.land/bubbletea/v2"

	"reclaim/engine/enginetest/library"
	"reclaim/engine/enginetest/rig"
	"reclaim/engine/support/command"
	"reclaim/ui/text"
	"reclaim/ui/text/describe"
)

func TestOneSmallScreenNamesAllEditsOfARealApp(t *testing.T) {
	inWorld(t, func(w *world) {
		w.deployLibrary()
		w.release(library.Mixed)
		w.openLibrary().size(80, 24).sees("6 edits",
			"Catalog LOSES DATA: may hold rows;", "Waitlist LOSES DATA: empty for now;", "+ in tcp 5432", "EVERYONE",
			"+ dynamodb:*", "Search/Task replaces it: image", "2.7.0", "Overdue Grace.Seconds 259200 → 604800", "+ StorageEncrypted true forces replacement",
			"MasterUserPassword (sensitive) UNVERIFIED")
	})
}

func TestThePullRequestCommentStartsWithAllEdits(t *testing.T) {
	inWorld(t, func(w *world) {
		w.deployLibrary()
		w.release(library.Mixed)
		change, err := rig.Plan(w.Context(), w.as("dev"), rig.Request{Target: library.Assembly, Stack: library.Stack})
		w.must(err)
		comment := html.UnescapeString(text.Page{}.Markdown(describe.NewReview(describe.Alone(change.Plan)), command.Advice{}, ""))
		top := strings.Join(strings.SplitN(comment, "\n", 30)[:29], "\n")
		for _, want := range []string{"6 edits", "Catalog<", "Waitlist<", "tcp 5432 from EVERYONE", "dynamodb:*", "2.8.0", "604800"} {
			if !strings.Contains(top, want) {
				t.Errorf("no %q in\n%s", want, top)
			}
		}
	})
}

func TestAFirstPlanFoldsByConstruct(t *testing.T) {
	inWorld(t, func(w *world) {
		library.Bootstrap(w, w.cloud)
		w.release(library.First)
		u := w.openLibrary().sees("71 new resources", "Catalog new database", "▸ 4 more").seesNo("SubnetGroup")
		u.on("Catalog").press("right").sees("▾ 4 more", "SubnetGroup").picture("plan-fold")
		u.press("space").sees("[ ] + Catalog", "[ ] + SubnetGroup", "67 of 71 ticked")
		u.on("SubnetGroup").press("space").sees("1/4 + Catalog")
		u.press("T").seesNo("▸").press("/").enters("Catalog/Secret").sees("Catalog/Secret")
	})
}

func TestAFoldOfDeletesCountsAsOneRow(t *testing.T) {
	inWorld(t, func(w *world) {
		part := func(id string) string { return with(`Metadata: {"aws:cdk:path": shop/Team/`+id+`}`, role(id, "")) }
		w.deploy("shop.yaml", part("Pay"), part("Cart"), role("Mail", ""), role("Kept", ""))
		w.write("shop.yaml", role("Kept", ""))
		u := w.open("shop.yaml").on("Team").press("space").sees("1 of 2 ticked")
		u.press("U").on("Team").press("B").sees("2 of 2 ticked")
		u.press("D Y").sent("DeleteRole", "DeleteRole", "DeleteRole")
	})
}

func TestAClickSelectsARowAndASecondOneOpensIt(t *testing.T) {
	inWorld(t, func(w *world) {
		w.write("shop.yaml", logs("PayLogs", 7), role("Pay", ""))
		u := w.open("shop.yaml")
		secondRow := tea.MouseClickMsg{Button: tea.MouseLeft, X: 10, Y: 3}
		u.send(secondRow)
		u.sees(">[x] + PayRole")
		u.send(secondRow)
		u.settle().sees("AWS::IAM::Role").seesNo("PayLogs")
	})
}

func TestABlockedRowKeepsItsSignAndItsChange(t *testing.T) {
	inWorld(t, func(w *world) {
		w.byHand("CreateLogGroup", named("/shop/audit"), auditTeam)
		w.deploy("shop.yaml", table("Stock", "id"))
		w.write("shop.yaml", logs("AuditLogs", 14), with("DependsOn: AuditLogs", table("Stock", "sku")))
		w.open("shop.yaml").size(200, 40).sees("! -+ Stock replaces the table, loses all items: key id → sku",
			"! + AuditLogs new log group: /shop/audit the name is taken").on("Stock").sees("AuditLogs", "id → sku")
	})
}

// S61
func TestARoleIsLeftOutWithItsFunction(t *testing.T) {
	inWorld(t, func(w *world) {
		w.deploy("shop.yaml", role("Pay", ""), function("Pay", 128, "pass"))
		w.write("shop.yaml", role("Pay", costTag), function("Pay", 256, "pass"))
		u := w.open("shop.yaml").on("PayFn").press("space").sees("1 of 2 ticked, 1 waits", "waits for PayFn")
		u.press("U").on("PayFn").press("B").on("PayFn").press("space D").sees("Nothing can be sent yet")
		u.on("PayRole").press("space").on("PayRole").press("space D").sees("Nothing can be sent yet")
	})
}
