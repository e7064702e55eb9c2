package tui

import (
	"strings"
	"testing"

	"reclaim/engine/enginetest/library"
	"reclaim/engine/support/command"
	"reclaim/providers/awssim"
)

const testScope = "123456789012 eu-west-1"

func (u *user) seesOnce(parts ...string) *user {
	u.Helper()
	for _, part := range parts {
		if n := strings.Count(u.screen(), part); n != 1 {
			u.Fatalf("%q is on the screen %d times, want once:\n%s", part, n, u.screen())
		}
	}
	return u
}

func TestALongDestroyShowsItsAccountAndEachKeyOnce(t *testing.T) {
	inWorld(t, func(w *world) {
		name := "shop-" + strings.Repeat("long-", 9) + "name"
		w.deploy(name+".yaml", many(20, func(n string) string { return logs("Job"+n, 7) })...)
		u := w.open("").press("X D").sees(testScope).seesOnce("enter ", " Y ")
		u.press("pgdown Y").sees(testScope, "enter destroy").seesOnce("enter ")
		u.enters(name).finish().sees("destroyed", testScope)
	})
}

func TestAnEditWithAFailedResourceIsNotCompleted(t *testing.T) {
	inWorld(t, func(w *world) {
		w.deployLibrary()
		w.release(library.NewRoute)
		u := w.openWith(new(command.PlanOf(library.Assembly, ""))).sees("Api/Deployment").seesNo("Deployment@", "OTHER CHANGES")
		w.fault(awssim.Denied, "AddPermission", 1)
		u.press("D").seesNo("OTHER CHANGES").press("Y").finish()
		u.sees("1 edit failed", testScope).seesOnce("continue…")
	})
}

func TestACommandThatDoesNotFitIsOnlyCopied(t *testing.T) {
	inWorld(t, func(w *world) {
		w.small()
		u := w.open("shop.yaml").size(200, 50).sees("same as: reclaim deploy")
		u.size(80, 24).seesNo("same as").press("y").sees("reclaim deploy --plan")
	})
}

func TestTheRowOfUnchangedResourcesTakesOneLine(t *testing.T) {
	inWorld(t, func(w *world) {
		shop := func(days int) string {
			return "Parameters: {Stage: {Type: String, Default: dev}}\nResources:\n  " +
				strings.Join([]string{logs("PayLogs", days), logs("MailLogs", 7), logs("CartLogs", 7)}, "\n  ")
		}
		w.writeText("shop.yaml", shop(7))
		w.deployCommand(withParameters(command.PlanOf("shop.yaml", ""), "Stage=prod")) // The next plan notes that it keeps this value.
		w.writeText("shop.yaml", shop(14))
		w.open("shop.yaml").press("G").sees("do not change; 1 note").size(40, 100).sees("resources do not change").seesNo("1 note")
	})
}
