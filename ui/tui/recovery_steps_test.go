package tui

import (
	"strings"
	"testing"
	"time"

	"reclaim/providers/awssim"
	"reclaim/ui/tui/widget"
)

// unnamedTable is a table with a generated name, so that its replacement is created first.
func unnamedTable(id, key string) string {
	return strings.Replace(table(id, key), "TableName: shop-"+strings.ToLower(id)+", ", "", 1)
}

// replaceSessions deploys a table, and writes a template that replaces the table and then edits a log group.
func (w *world) replaceSessions() {
	w.deploy("shop.yaml", unnamedTable("Sessions", "id"), with("DependsOn: Sessions", logs("Audit", 7)))
	w.write("shop.yaml", unnamedTable("Sessions", "token"), with("DependsOn: Sessions", logs("Audit", 30)))
}

const intactTable = "table not deleted; it still has its items"

func TestTheOldTableHasARowBesideAnUncertainCreate(t *testing.T) {
	inShortWorld(t, func(w *world) {
		w.replaceSessions()
		w.kill("shop.yaml", "CreateTable")
		u := w.open("").press("enter").sees("Sessions", intactTable).seesNo("lost").press("D Y").finish()
		u.press("esc enter").sees("✓ + Sessions table created", intactTable).picture("recovery-replacement")

		w.fault(awssim.Denied, retention, -1)
		w.begin(w.Context(), "ops", "shop.yaml")()
		u.press("r").sees("A later run", "table not deleted").seesNo("still")
	})
}

func TestTheResultOfAFailedRunShowsBothTables(t *testing.T) {
	inShortWorld(t, func(w *world) {
		w.replaceSessions()
		w.fault(awssim.Denied, retention, -1)
		u := w.open("shop.yaml").on("Sessions").press("space D Y").typesWord().finish()
		u.sees("✓ + Sessions table created", intactTable, ">✗ ~ Audit").seesNo("lost").picture("run-failed-replacement")
	})
}

// killServiceUpdate kills a deploy of a new image once AWS has accepted the update. The fault ends it after five minutes.
func (w *world) killServiceUpdate(fault awssim.Fault) {
	w.deploy("shop.yaml", service("web:1")...)
	w.write("shop.yaml", service("web:2")...)
	fault.Operation = "UpdateResource"
	fault.Delay = 5 * time.Minute
	w.cloud.AddFault(fault)
	w.kill("shop.yaml")
}

func TestARefreshShowsHowAnAcceptedUpdateHasEnded(t *testing.T) {
	for want, fault := range map[string]awssim.Fault{
		"OutOfMemory":          {Kind: awssim.RolledBack, Code: "NotStabilized", Message: "OutOfMemory"},
		"AWS reported success": {Kind: awssim.RolledBack},
		"DONE":                 {Kind: awssim.Slow},
	} {
		inShortWorld(t, func(w *world) {
			w.killServiceUpdate(fault)
			u := w.open("").press("enter").sees(">"+widget.Spinning, "being updated")
			time.Sleep(time.Hour)
			u.press("r").sees(want).sent()
			if fault.Code != "" {
				u.picture("recovery-failed-update")
			}
		})
	}
}

func TestAnUpdateThatHasJustBeenRolledBackIsNotCalledRunning(t *testing.T) {
	inShortWorld(t, func(w *world) {
		w.deploy("shop.yaml", service("web:1")...)
		w.write("shop.yaml", service("web:2")...)
		w.cloud.AddFault(awssim.Fault{Operation: "UpdateResource", Kind: awssim.RolledBack, Delay: 5 * time.Second})
		w.kill("shop.yaml")
		time.Sleep(10 * time.Second)
		w.open("").size(200, 40).press("enter").sees("AWS has finished the request").seesNo(">" + widget.Spinning)
	})
}

func TestAFailedReadLeavesAStepUnknown(t *testing.T) {
	inShortWorld(t, func(w *world) {
		w.killServiceUpdate(awssim.Fault{Kind: awssim.Slow})
		w.fault(awssim.Denied, "GetResourceRequestStatus", -1)
		w.open("").size(80, 35).press("enter").sees("may be done", "read blocked", "AWS accepted it").press("D").asked(true)
	})
}

// killBeforeCreate kills a deploy that is updating a role, and whose create of another role has not reached AWS.
func (w *world) killBeforeCreate() {
	w.deploy("shop.yaml", role("Pay", "Description: old"))
	w.write("shop.yaml", role("Pay", "Description: new"), role("Debug", ""))
	w.fault(awssim.NotExecutedUnanswered, "CreateRole", 1)
	w.kill("shop.yaml", "UpdateRole")
	time.Sleep(time.Hour)
}

func TestRollingBackSendsNoCreate(t *testing.T) {
	for _, answer := range []string{"", "U <create>"} { // The retry is preselected, or chosen by hand.
		inWorld(t, func(w *world) {
			w.killBeforeCreate()
			u := w.open("").press("enter "+answer).sees("✓ create it").press("Z").sees("Unlock shop?", "skip answer DebugRole")
			if answer == "" {
				u.picture("recovery-unlock")
			}
			u.press("Y").sent().sees("Roll back")
			u.press("esc enter Z").sees("Roll back").asked(false) // No lock is left to ask about.
			u.press("D Y").sent("UpdateRole")
		})
	}
}

func TestRollingBackAppliesAnAnswerThatWasChosenByHand(t *testing.T) {
	inShortWorld(t, func(w *world) {
		w.killBeforeCreate()
		w.open("").press("enter <let-go> Z").sees("1 answer").press("Y").sent().sees("✓ let go DebugRole", "back to the deploy of 18:58", "Roll back: 1 edit")
	})
}

// S32: only the killed run knew the secret, so nothing could mask it in AWS's reason.
func TestTheReasonOfAFailedUpdateWithASecretIsWithheld(t *testing.T) {
	inShortWorld(t, func(w *world) {
		hub := func(description string) string {
			return "Hub: {Type: AWS::EC2::TransitGateway, Properties: {Description: " + description +
				", Tags: [{Key: key, Value: !Ref Key}]}}\nParameters: {Key: {Type: String, NoEcho: true, Default: hunter2zebra}}"
		}
		w.deploy("shop.yaml", hub("old"))
		w.write("shop.yaml", hub("new"))
		w.cloud.AddFault(awssim.Fault{Operation: "UpdateResource", Kind: awssim.RolledBack, Delay: time.Minute,
			Code: "NotStabilized", Message: "hunter2zebra is not allowed"})
		w.kill("shop.yaml")
		time.Sleep(time.Hour)
		w.open("").press("enter").sees("FAILED", "NotStabilized").seesNo("hunter2zebra")
	})
}

func TestAResourceIsNotCalledIntactOnceItsContentsAreBeingDeleted(t *testing.T) {
	inShortWorld(t, func(w *world) {
		stream := "Stream: {Type: AWS::Logs::LogStream, Properties: {LogGroupName: !Ref Audit}}"
		w.deploy("shop.yaml", role("Pay", ""), logs("Audit", 7), stream)
		w.write("shop.yaml", role("Pay", ""))
		w.kill("shop.yaml", "DeleteLogStream", "DeleteResource")
		w.open("").press("enter").sees("Audit log group not deleted").seesNo("still has")
	})
}

func TestAPastRunIsNotCreditedWithALaterDelete(t *testing.T) {
	inShortWorld(t, func(w *world) {
		w.replaceSessions()
		w.fault(awssim.Denied, retention, 1)
		w.begin(w.Context(), "ops", "shop.yaml")()
		u := w.open("").press("enter")
		w.begin(w.Context(), "ops", "shop.yaml")()
		u.wait(3*time.Second).size(120, 35).sees("A later run", "Sessions table created", "table deleted in a later run", "✗ ~ Audit")
	})
}
