package tui

import (
	"os"
	"strings"
	"testing"
	"time"

	"reclaim/engine/enginetest/testtool"
	"reclaim/providers/awssim"
)

// testedShop deploys a good release of an app whose test fails while the file "broken" exists.
func (w *world) testedShop() {
	testtool.Git(w, ".", "init", "--initial-branch", "main")
	w.put(".gitignore", ".reclaim\n.cache\nbroken\n")
	w.put("reclaim.yaml", "verify: sh smoke.sh\nstacks: {shop: {template: shop.yaml}}")
	w.put("smoke.sh", "echo GET /health 200; if [ -e broken ]; then echo POST /orders 500; exit 1; fi")
	w.commitShop("Open the shop", "good", partner)
	w.deployWithYes()
	time.Sleep(time.Hour)
}

// Whom the role Pay trusts. Going back to the partner opens access, so that rollback is not plain.
const (
	partner    = `AWS: "arn:aws:iam::999999999999:root"`
	onlyLambda = "Service: lambda.amazonaws.com"
)

func (w *world) commitShop(subject, description, trusted string) {
	w.write("shop.yaml", strings.Replace(role("Pay", "Description: "+description), onlyLambda, trusted, 1))
	w.commitAs(subject)
}

// beginBadRelease returns once the user has confirmed a release that will fail its test.
func (w *world) beginBadRelease(trusted string) *user {
	w.testedShop()
	w.commitShop("Cache prices for an hour", "bad", trusted)
	w.put("broken", "")
	w.slow(3*time.Second, "UpdateRole")
	return w.openApp().press("D Y")
}

// untilUndoIsPlanned returns while the rollback's plan waits for AWS.
func (u *user) untilUndoIsPlanned() *user {
	u.Helper()
	for range 1000 {
		if u.m.undoUnseen != nil {
			return u
		}
		u.send(<-u.messages)
	}
	u.Fatalf("no rollback is planned:\n%s", u.screen())
	return u
}

func (w *world) wantDescription(want string) {
	w.Helper()
	if got := asJSON(w.cloud.State().Roles); !strings.Contains(got, `"`+want+`"`) {
		w.Errorf("the role lacks the description %s: %s", want, got)
	}
}

func TestAReleaseThatFailsItsTestIsUndoneUnasked(t *testing.T) {
	inWorld(t, func(w *world) {
		u := w.beginBadRelease(partner).finish()
		u.sees("The release was bad. ✓ The earlier release is live again", "live Open the shop", "held Cache prices for an hour", "why The test exited 1",
			"POST /orders 500").picture("bad-undone")
		w.wantDescription("good")
		u.press("esc h").sees("Cache prices for an hour bad, rolled back, held", "Open the shop live")
	})
}

func TestLeavingDoesNotCancelTheRollbackOfABadRelease(t *testing.T) {
	for name, c := range map[string]struct {
		leave func(*user)
		quits bool
	}{
		"esc and q": {func(u *user) { u.send(keyPress("esc")); u.types("qq") }, false},
		"ctrl+c":    {func(u *user) { u.send(keyPress("ctrl+c")) }, true},
		"a signal":  {func(u *user) { u.send(step(u.m.leave)) }, true},
	} {
		t.Run(name, func(t *testing.T) {
			inWorld(t, func(w *world) {
				u := w.beginBadRelease(partner).untilUndoIsPlanned()
				w.slow(20*time.Second, "UpdateRole")
				c.leave(u)
				if u.wait(10 * time.Second); u.quit {
					w.Fatal("the UI has ended before the rollback")
				}
				if u.finish(); u.quit != c.quits {
					w.Errorf("the UI has ended: %t", u.quit)
				}
				w.wantDescription("good")
			})
		})
	}
}

func TestABadReleaseIsUndoneAfterTheTerminalHasGone(t *testing.T) {
	inWorld(t, func(w *world) {
		u := w.beginBadRelease(partner).untilUndoIsPlanned()
		u.m.finish()
		u.m.undoUnseen = nil
		w.must(u.m.result)
		w.wantDescription("good")
	})
}

func TestARollbackThatIsNotPlainWaitsOnTheScreenWithItsReasons(t *testing.T) {
	inWorld(t, func(w *world) {
		u := w.beginBadRelease(onlyLambda).finish().wait(time.Minute)
		u.sees("The release is bad, and is still live", "undoes Cache prices", "would open access").picture("bad-plan")
		w.wantDescription("bad")

		u.press("esc").sees("bad, still live", "would open access", "Press Z", "POST /orders 500").picture("bad-live")
		w.open("").sees("bad, still live", "Press Z").picture("bad-list").press("enter").sees("BAD The release is bad").picture("bad-recovery").
			seesNo("continue").refused("P").press("esc P").settle().sees("would keep the bad release live")
		u.press("Z").settle().press("D Y").finish().sees("The earlier release is live again")
		w.wantDescription("good")
	})
}

func TestTheReasonsReachAUserWhoHasLeftTheRun(t *testing.T) {
	inWorld(t, func(w *world) {
		w.beginBadRelease(onlyLambda).press("esc").finish().sees("bad, still live", "would open access", "Press Z")
	})
}

func TestARollbackThatCannotReadAWSLeavesTheDecisionToTheUser(t *testing.T) {
	inWorld(t, func(w *world) {
		u := w.beginBadRelease(partner).untilUndoIsPlanned()
		w.fault(awssim.Denied, "GetRole", -1)
		u.finish().sees("is still live", "decide")
		w.wantDescription("bad")
	})
}

func TestOnlyTheEndOfTheHoldFollowsABadReleaseThatIsLive(t *testing.T) {
	inWorld(t, func(w *world) {
		w.beginBadRelease(onlyLambda).finish()
		w.openApp().sees("judged bad", "would keep the bad release live").press("D").sees("only if the release is good after all").
			press("E").sees("type e-")

		w.commitShop("Cache prices for a minute", "fixed", onlyLambda)
		w.must(os.Remove("broken"))
		u := w.openApp().sees("differ from the held release in PayRole").press("A D").seesNo("Deploy once").picture("bad-fix")
		u.refused("Y").press("E").enters("fixed").finish().sees("The hold has ended")
		w.wantDescription("fixed")
	})
}

func TestZAfterAFailedFixReturnsToTheGoodRelease(t *testing.T) {
	for name, keys := range map[string]string{"on the result": "Z", "on the first screen": "esc Z"} {
		t.Run(name, func(t *testing.T) {
			inWorld(t, func(w *world) {
				w.beginBadRelease(onlyLambda).finish()
				w.commitShop("Cache prices for a minute", "worse", onlyLambda)
				u := w.openApp().press("A D E").enters("fixed").finish().sees("bad, still live", "was still live when it began")
				u.press(keys).settle().sees("back to Open the shop").press("D Y").finish().sees("live Open the shop")
				w.wantDescription("good")
			})
		})
	}
}

func TestAFirstReleaseThatFailsItsTestSaysThatItStays(t *testing.T) {
	inWorld(t, func(w *world) {
		w.put("reclaim.yaml", "verify: exit 1\nstacks: {shop: {template: shop.yaml}}")
		w.write("shop.yaml", role("Pay", ""))
		w.openApp().press("D Y").finish().wait(time.Minute).sees("there is no earlier one")
	})
}
