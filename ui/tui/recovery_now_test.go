package tui

import (
	"fmt"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"reclaim/engine/app/stackinfo"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/providers/awssim"
	"reclaim/ui/text/describe"
)

// killReplacement kills a deploy after it has deleted a function's role, and finished six updates. The create of the new
// role gets the fault.
func (w *world) killReplacement(fault awssim.FaultKind) {
	release := func(path string, days int) []string {
		groups := many(6, func(n string) string { return logs("Logs"+n, days) })
		return append(groups, role("Hook", "RoleName: partner, Path: "+path), function("Hook", 128, "pass"))
	}
	w.deploy("shop.yaml", release("/", 7)...)
	w.write("shop.yaml", release("/new/", 14)...)
	w.cloud.AddFault(awssim.Fault{Operation: "CreateRole", Kind: fault, Delay: time.Hour, Times: -1})
	w.kill("shop.yaml")
	w.cloud.ClearFaults()
	time.Sleep(14 * time.Minute)
}

func TestADeletedRoleIsDownAndAnyFolderFinishesItsRelease(t *testing.T) {
	inShortWorld(t, func(w *world) {
		w.killReplacement(awssim.Throttled)
		w.alive.Store("ci", resource.Perhaps)
		w.must(os.Remove("shop.yaml"))
		u := w.open("").size(80, 24).press("enter").picture("recovery-down")
		u.sees("DOWN HookRole (role) deleted, not created again; used by HookFn", "now down", "plans the rest of the release from the store")
		if count := len(regexp.MustCompile(`\S*\w\S*`).FindAllString(u.screen(), -1)); count > 150 {
			w.Errorf("the screen has %d words:\n%s", count, u.screen())
		}
		u.sees("killed while waiting").seesNo("FAILED").refused("F")
		u.press("P Y").enters("runner-7").finish().sees("HookFn").press("D Y").finish().sees("deployed")
		if role := w.cloud.State().Functions[0].Role; !strings.HasSuffix(role, "/new/partner") {
			w.Errorf("the function has the role %s", role)
		}
	})
}

func TestARecreatedRoleIsDownUntilItsUserHasIt(t *testing.T) {
	inWorld(t, func(w *world) {
		w.killReplacement(awssim.AnsweredLate)
		w.open("").press("enter D Y").finish()
		w.open("").press("enter").sees("DOWN HookRole (role) replaced; the deleted one is still used by HookFn")
	})
}

func TestOnlyARecentDeathIsSuggestedForFinishing(t *testing.T) {
	inWorld(t, func(w *world) {
		w.small()
		w.kill("shop.yaml", retention)
		w.open("").press("enter").sees("plans the rest from this folder").press(":").types("finish").sees("finish from the store")
		w.must(os.Remove("shop.yaml"))
		w.open("").press("enter").sees("plans the rest of the release from the store").seesNo("in a checkout").press("P").sees("Expect a wait of up to")
		time.Sleep(25 * time.Hour)
		u := w.open("").press("enter").sees("in a checkout: reclaim deploy shop.yaml", "PayLogs").refused("P")
		u.press(":").enters("finish from").press("Y").finish().sees("PayLogs", "MailLogs")
	})
}

func TestARejectedCreateThatSucceedsLaterIsCreated(t *testing.T) {
	inWorld(t, func(w *world) {
		w.write("shop.yaml", logs("Audit", 7))
		w.fault(awssim.Denied, "CreateLogGroup", 1)
		w.begin(w.Context(), "ops", "shop.yaml")()
		w.open("").press("enter P").finish().press("D Y").finish().sees("✓ + Audit").seesNo("not created")
	})
}

func TestALongListFoldsWhatNeedsNobody(t *testing.T) {
	inWorld(t, func(w *world) {
		var edited []string
		for i, days := range []int{3, 5, 7, 14, 30, 60, 90, 120, 150, 180, 365, 400} {
			edited = append(edited, logs(fmt.Sprintf("Logs%02d", i), days))
		}
		w.deploy("shop.yaml", many(len(edited), func(n string) string { return logs("Logs"+n, 1) })...)
		w.write("shop.yaml", append(edited, role("Mail", ""), role("Pay", ""), with("DependsOn: PayRole", table("Orders", "id")))...)
		w.kill("shop.yaml", "CreateRole", "CreateRole")
		u := w.open("").size(80, 24).press("enter").sees("MailRole", "Orders table not created", "DONE Logs00, Logs01, Logs02, … ▸ 12 more")
		u.press("G enter").sees("▾ 12 more").press("G").sees("Logs11 retention")
		u.size(80, 60).sees("Logs05").seesNo("▾")
	})
}

// checkCondition compares the top of the screen with the cloud. The release's own command must be the last one.
func (a *aftermath) checkCondition(c *stackinfo.Condition) {
	cloud := a.cloudNow()
	exists := func(s stackinfo.Subject) bool {
		return cloud.has(objectID{changedResource(s.ID), 1}) || cloud.has(objectID{changedResource(s.ID), 2})
	}
	isDown := map[string]bool{}
	for _, o := range c.Down {
		isDown[changedResource(o.ID)] = true
		if o.State == stackinfo.Deleted && o.ID != stackinfo.WholeStack && exists(o.Subject) {
			a.Errorf("%s is said to be deleted", o.ID)
		}
	}
	if !isDown["stock"] && !isDown[""] && !exists(stackinfo.Subject{ID: "Stock"}) {
		a.Errorf("Stock does not exist, and is not said to be down: %+v", c)
	}
	untouched, finished := c.Old, c.New
	if c.Verb == record.VerbRollback {
		untouched, finished = finished, untouched
	}
	isOfCommand := c.Verb == a.run.Verb && a.undone == nil
	for _, s := range untouched {
		id := objectID{changedResource(s.ID), 1}
		if isOfCommand && a.atStart.has(id) && !cloud.hasAsIn(a.atStart, id) && !slices.Contains([]string{"audit", "shared"}, id.subject) {
			a.Errorf("%s is said to be unchanged by the %s", s.ID, c.Verb)
		}
	}
	for _, s := range finished {
		for _, id := range []objectID{{changedResource(s.ID), 1}, {changedResource(s.ID), 2}} {
			if isOfCommand && a.goal.has(id) && !cloud.hasAsIn(a.goal, id) {
				a.Errorf("%s is said to be finished by the %s", s.ID, c.Verb)
			}
		}
	}
}

func TestUncertainCreatesAreNeverFolded(t *testing.T) {
	inWorld(t, func(w *world) {
		topics := many(11, func(n string) string { return "Later" + n + ": {Type: AWS::SNS::Topic}" })
		w.deploy("shop.yaml", append(topics, role("Pay", "Description: old"))...)
		groups := many(4, func(n string) string { return logs("Logs"+n, 7) })
		later := many(11, func(n string) string {
			return "Later" + n + ": {Type: AWS::SNS::Topic, DependsOn: Logs00, Properties: {DisplayName: topic " + n + "}}"
		})
		w.write("shop.yaml", slices.Concat(groups, later, []string{role("Pay", "Description: new")})...)
		w.kill("shop.yaml", append(slices.Repeat([]string{"CreateLogGroup"}, len(groups)), "UpdateRole")...)
		time.Sleep(time.Hour)
		u := w.open("").press("enter").picture("recovery-folded")
		u.sees("UNCERTAIN CREATES", "Logs00 log group: yours", "Logs03 log group: yours", "MAY BE DONE ? ~ PayRole", "NOT DONE", "▸ 11 more")
	})
}

func TestTheResultOfARecoveryStaysAboveThePlanUntilTheNextRun(t *testing.T) {
	inWorld(t, func(w *world) {
		w.crash()
		time.Sleep(time.Hour)
		const result = "✓ reclaimed Orders, OrdersApi; created OrdersRole; still uncertain: TrailLogs"
		u := w.open("").size(100, 24).press("enter <keep> P Y").finish().sees("Plan:", result).press("P").sees(result)
		u.press("D Y").finish().press("P").sees("plan").seesNo("Recovered")
	})
}

func TestANewRouteThatIsNotServedYetIsNotSaidToBeDown(t *testing.T) {
	inWorld(t, func(w *world) {
		w.deploy("shop.yaml", cdkRestAPI(1, "notes")...)
		w.fault(awssim.Denied, "UpdateResource", -1)
		w.deploy("shop.yaml", cdkRestAPI(2, "notes", "tags")...)
		w.open("").size(120, 40).press("enter").sees("FAILED", "Stage").seesNo(describe.MayBeDown)

		w.deploy("shop.yaml", cdkRestAPI(2, "notes", "tags")...) // The retry finds the route unchanged.
		w.open("").size(120, 40).press("enter").sees("FAILED", "Stage").seesNo(describe.MayBeDown)
	})
}
