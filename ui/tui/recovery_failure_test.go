package tui

import (
	"os"
	"strings"
	"testing"
	"time"

	"reclaim/engine/model/event"
	"reclaim/engine/support/command"
	"reclaim/providers/awssim"
)

// writeClinic writes three stacks, each of which imports from the one before it.
func (w *world) writeClinic(days, memory int, code string) {
	w.write("data.yaml", logs("JobLogs", days)+"\nOutputs: {Jobs: {Value: !Ref JobLogs, Export: {Name: jobs}}}")
	w.write("api.yaml", role("Pay", "Description: !ImportValue jobs"),
		function("Pay", memory, code)+"\nOutputs: {Pay: {Value: !Ref PayFn, Export: {Name: pay}}}")
	w.write("web.yaml", role("Site", "Description: !ImportValue pay"), logs("SiteLogs", days))
	stacks := "stacks: {data: {template: data.yaml}, api: {template: api.yaml}, web: {template: web.yaml}}"
	w.must(os.WriteFile("reclaim.yaml", []byte(stacks), 0o600))
}

// prepareHalfUpdate prepares a release in which Lambda accepts a function's new memory, and refuses its new code.
func (w *world) prepareHalfUpdate() {
	over := time.After(time.Hour)
	w.writeClinic(7, 256, "old")
	w.runUntil(mishap{}, wholeApp(command.Deploy), nil)
	<-over
	w.writeClinic(30, 512, "new")
	w.fault(awssim.Denied, "UpdateFunctionCode", 1)
}

func rollingBack(undoUpdates bool) command.Invocation {
	inv := wholeApp(command.Deploy)
	inv.OnFailure = "rollback"
	inv.UndoUpdates = &undoUpdates
	return inv
}

func TestScreensOfAFailedRelease(t *testing.T) {
	inWorld(t, func(w *world) {
		w.prepareHalfUpdate()
		w.runUntil(mishap{}, wholeApp(command.Deploy), nil)
		time.Sleep(2 * time.Minute)
		u := w.open("").sees("1 needs you", "api:PayFn").seesNo("X destroy").picture("stacks-failed")
		u.press("R").sees("deploy failed 2m ago", "lambda:UpdateFunctionCode", "1 edit done, 1 failed, 1 stack not done")
		u.sees("AWS shows 0 of 2", "MemorySize 256 512 256")
		u.sees("P continue… Z roll back… e edit y copy the error x timeline").picture("recovery-failed")
		u.press("]").sees(">· web").press("[ y").sees("Copied: PayFn").refused("R")
		u.press("e")
		if !strings.HasSuffix(strings.Join(u.program.Args, " "), "api.yaml") {
			w.Errorf("e runs %v", u.program.Args)
		}
		u.size(120, 50).press("enter").sees("CALLS", "UpdateFunctionConfiguration").press("esc").sent()
		u.press("x").sees("timeline", "P continue…").press("P D Y").finish().press("esc").seesNo("needs you", "deploy failed")
	})
}

func TestScreensOfAnAutomaticRollback(t *testing.T) {
	inWorld(t, func(w *world) {
		w.prepareHalfUpdate()
		var watcher *user
		w.runUntil(mishap{}, rollingBack(true), func(run event.Began) {
			if watcher == nil && run.Stack.Name == "api" {
				watcher = w.open("").on("api").press("w")
			}
		})
		const rows = "DONE ✓ ~ data JobLogs retention 7 → 30 days ✓ api the whole stack rolled back"
		watcher.wait(time.Minute).sees("lambda:UpdateFunctionCode", rows)
		u := w.open("").sees("1 needs you", "failed, rolled back").picture("stacks-rolled-back")
		u.press("enter").sees("rolled back in part", "lambda:UpdateFunctionCode", rows).press("G").picture("recovery-rolled-back")
		u.press("Z").sees("Roll back", "JobLogs")
	})
}

func TestARollbackThatLeavesUpdatesDoesNotHideThem(t *testing.T) {
	for _, undoUpdates := range []bool{false, true} {
		inWorld(t, func(w *world) {
			w.must(os.WriteFile("reclaim.yaml", []byte("stacks: {shop: {template: shop.yaml}}"), 0o600))
			w.deploy("shop.yaml", role("Pay", "Description: old"))
			w.write("shop.yaml", role("Pay", "Description: new"), role("Mail", ""), with("DependsOn: [PayRole, MailRole]", api("Api", origin)))
			w.fault(awssim.Denied, "CreateApi", -1)
			w.runUntil(mishap{}, rollingBack(undoUpdates), nil)
			u := w.open("").size(120, 35)
			if undoUpdates {
				u.sees("failed, rolled back").seesNo("needs you", "in part").press("R").sees("CAUSE", "the whole stack rolled back")
				return
			}
			u.sees("1 needs you").press("enter").sees("in part", "✓ ~ PayRole description old → new", "MailRole rollback: role deleted")
		})
	}
}

func TestTryingAgainDoesNotRepeatARejectedCreate(t *testing.T) {
	for _, isKilled := range []bool{false, true} {
		inWorld(t, func(w *world) {
			w.write("shop.yaml", role("Pay", "Description: invalid"))
			w.cloud.AddFault(awssim.Fault{Operation: "CreateRole", Kind: awssim.Refused, Code: "ValidationError", Status: 400,
				Message: "1 validation error detected: the description is invalid"})
			keys := "P"
			if isKilled { // The slow read lets the API's create begin before the role fails.
				w.write("shop.yaml", role("Pay", "Description: invalid"), api("Api", origin))
				w.cloud.AddFault(awssim.Fault{Operation: "GetRole", Skip: 1, Kind: awssim.AnsweredLate, Delay: time.Second})
				w.kill("shop.yaml", "CreateApi")
				keys = "P Y"
			} else {
				w.begin(w.Context(), "ops", "shop.yaml")()
			}
			time.Sleep(time.Hour)
			u := w.open("").press("enter").on("PayRole").sees("FAILED >✗ + PayRole", "description is invalid", "○ create it").seesNo("● create it")
			if !isKilled {
				u.picture("recovery-rejected-create")
			}
			w.edit("shop.yaml", "invalid", "fixed")
			u.press(keys).sent().press("D Y").sent("CreateRole")
			if got := *w.cloud.State().Roles[0].Description; got != "fixed" {
				w.Errorf("the description is %q", got)
			}
		})
	}
}

func TestAColleaguesFixJoinsTheOpenList(t *testing.T) {
	inWorld(t, func(w *world) {
		w.prepareHalfUpdate()
		w.runUntil(mishap{}, wholeApp(command.Deploy), nil)
		u := w.open("").press("enter")
		w.begin(w.Context(), "ops", "api.yaml")()
		u.press("r").sees("deploy unfinished", "DONE ✓ ~ data JobLogs", "✓ ~ api PayFn").seesNo("CAUSE")
	})
}

func TestAReleaseWhoseDeletesFailedIsLive(t *testing.T) {
	inWorld(t, func(w *world) {
		w.deploy("shop.yaml", role("Mail", ""), logs("PayLogs", 7))
		w.fault(awssim.Denied, "DeleteRole", -1)
		w.deploy("shop.yaml", logs("PayLogs", 30))
		w.open("").press("enter").sees("live, clean-up failed", "FAILED >✗ - MailRole", "DONE ✓ ~ PayLogs", "Z roll back…")
	})
}

func TestAFailedHandlersLogIsShownLater(t *testing.T) {
	inWorld(t, func(w *world) {
		w.deployFailingHandler()
		w.deploy("shop.yaml", seed)
		w.open("").press("enter").sees("the migration crashed", "KeyError: customers").picture("recovery-failed-handler")
	})
}

func TestAValueThatMayBeLateIsReadOnceMore(t *testing.T) {
	inWorld(t, func(w *world) {
		w.deploy("shop.yaml", role("Pay", "Description: old"))
		w.write("shop.yaml", role("Pay", "Description: new"))
		w.cloud.AddFault(awssim.Fault{Operation: "UpdateRole", Kind: awssim.ExecutedLate, Delay: 10 * time.Second, Times: -1})
		w.kill("shop.yaml")
		u := w.open("").press("enter").sees("AWS may lag").picture("recovery-late-read")
		u.wait(3*time.Minute).sees("may be done", "Description old new new")
		reads := len(w.cloud.Log())
		u.wait(3 * time.Minute)
		if more := w.cloud.LogAfter(reads); len(more) > 0 {
			w.Errorf("the screen keeps reading: %v", more)
		}
	})
}

func TestAFailureIsShownWithoutCredentials(t *testing.T) {
	inWorld(t, func(w *world) {
		w.prepareHalfUpdate()
		w.runUntil(mishap{}, wholeApp(command.Deploy), nil)
		w.fault(awssim.Expired, "*", -1)
		u := w.open("").press("enter").sees("lambda:UpdateFunctionCode", "FAILED", "P continue…").seesNo("checked just now")
		u.picture("recovery-no-credentials")
	})
}

func TestNoKeyWaitsForTheReadsOfManyFailures(t *testing.T) {
	inWorld(t, func(w *world) {
		roles := many(200, func(n string) string { return role("R"+n, "") })
		w.deploy("shop.yaml", append(roles, logs("PayLogs", 7))...)
		w.fault(awssim.Denied, "DeleteRole", -1)
		w.deploy("shop.yaml", logs("PayLogs", 7))
		for _, slow := range []string{"GetCallerIdentity", "GetRole"} {
			w.cloud.ClearFaults()
			w.cloud.AddFault(awssim.Fault{Operation: slow, Kind: awssim.AnsweredLate, Delay: 5 * time.Second, Times: -1})
			u := w.open("").types("R").wait(time.Second).sees("CAUSE", "FAILED", "200").seesNo("checked just now")
			u.types("x").wait(time.Second).sees("timeline").types("qP")
			if _, isPlan := u.m.top().(*planScreen); !isPlan {
				w.Errorf("P waits for %s:\n%s", slow, u.screen())
			}
		}
	})
}

func TestACancelledDeploySaysSoBesideABlockedRow(t *testing.T) {
	inWorld(t, func(w *world) {
		w.must(os.WriteFile("reclaim.yaml", []byte("stacks: {shop: {template: shop.yaml}}"), 0o600))
		w.deploy("other.yaml", logs("AuditLogs", 7))
		w.write("shop.yaml", logs("AuditLogs", 7), role("Pay", ""), with("DependsOn: PayRole", api("Api", origin)))
		// The slow response lets the run reach the blocked row before it is cancelled.
		w.cloud.AddFault(awssim.Fault{Operation: "CreateRole", Kind: awssim.AnsweredLate, Delay: time.Second})
		w.runUntil(mishap{cancelled, 2}, wholeApp(command.Deploy), nil)
		w.open("").on("shop").press("enter").sees("deploy stopped", "Somebody cancelled this deploy", "Z roll back…")
	})
}
