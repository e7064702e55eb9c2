package tui

import (
	"strings"
	"testing"
	"time"

	"reclaim/providers/awssim"
)

// tableWithKey returns the name of the table whose key is the given one.
func (w *world) tableWithKey(key string) string {
	w.Helper()
	for _, t := range w.cloud.State().Tables {
		if strings.Contains(asJSON(t), `"`+key+`"`) {
			return t.Name
		}
	}
	w.Fatalf("no table has the key %s", key)
	return ""
}

func TestAnUncertainReplacementHasItsNameInAWS(t *testing.T) {
	inWorld(t, func(w *world) {
		w.deploy("shop.yaml", unnamedTable("Users", "id"))
		w.write("shop.yaml", unnamedTable("Users", "userId"))
		w.kill("shop.yaml", "CreateTable")
		time.Sleep(time.Hour)
		second := w.tableWithKey("userId")
		u := w.open("").size(120, 35).press("enter").sees(second + " new table for Users: yours")
		u.press("<let-go> D").sees("let go " + second).press("Y").sent().sees("✓ let go " + second)
	})
}

func TestAnAbandonedReplacementHasItsNameInAWS(t *testing.T) {
	inWorld(t, func(w *world) {
		reader := role("Pay", "Description: !Ref Users")
		w.deploy("shop.yaml", unnamedTable("Users", "id"), reader)
		w.fault(awssim.Denied, "UpdateRole", 1)
		w.deploy("shop.yaml", unnamedTable("Users", "userId"), reader)
		second := w.tableWithKey("userId")
		w.fault(awssim.Denied, "DeleteTable", -1)
		u := w.open("").size(120, 35).press("enter Z")
		u.on(second).press("space D Y").typesWord().finish()
		u.sees("recovery", "- "+second+" table delete failed")
	})
}

func TestTheLeftoverOfAnEarlierReleaseHasItsNameInAWS(t *testing.T) {
	inWorld(t, func(w *world) {
		w.deploy("shop.yaml", unnamedTable("Users", "id"))
		first := w.tableWithKey("id")
		w.fault(awssim.Denied, "DeleteTable", 1)
		w.deploy("shop.yaml", unnamedTable("Users", "userId"))
		w.write("shop.yaml", unnamedTable("Users", "userId"), role("Pay", ""))
		w.kill("shop.yaml", "CreateRole")
		time.Sleep(time.Hour)
		w.open("").size(120, 35).press("enter").sees("- " + first + " table not deleted").seesNo("- Users")
	})
}
