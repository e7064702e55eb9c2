package tui

import (
	"testing"
	"time"

	tea "charm.land/bubbletea/v2"
)

func TestOnlyACapitalYThatWasNotTypedAheadSends(t *testing.T) {
	inWorld(t, func(w *world) {
		w.small()
		u := w.open("shop.yaml").press("Y D enter D esc D tab enter").asked(false)
		u.types("DY").wait(100 * time.Millisecond).types("Y").settle().press("y space").asked(true)
		u.send(tea.PasteMsg{Content: "Y"})
		u.size(30, 8).press("Y").sees("needs 40 columns").size(80, 24).sent()
		u.press("Y").sent(retention)
	})
}

func TestEveryLossOfADestroyMustHaveBeenOnTheScreen(t *testing.T) {
	inWorld(t, func(w *world) {
		w.deploy("site.yaml", many(20, func(n string) string { return logs("Job"+n, 7) })...)
		u := w.open("").press("X").size(60, 12).press("D").refused("Y").press("G").refused("Y").sees("Read all")
		for u.press("g"); !u.m.top().base().pager.Shown(21); {
			u.press("pgdown")
		}
		u.press("Y").refused("enter").enters("site").finish().sees("destroyed: 20 of 20")
	})
}

func TestAQuestionIsVoidOnceSomebodyElseDeploys(t *testing.T) {
	inWorld(t, func(w *world) {
		w.small()
		u := w.open("shop.yaml").press("D")
		w.write("theirs/shop.yaml", logs("MailLogs", 14), role("Mail", ""), logs("PayLogs", 90))
		w.slow(5*time.Second, retention)
		w.begin(w.Context(), "ops", "theirs/shop.yaml")
		u.wait(2*time.Second).press("Y").sees("Not now", "Deploy shop?").wait(10 * time.Second).press("Y").sees("deployed after you planned")
		u.press("esc").sees("0 of 3 ticked").refused("D").sent(retention)
	})
}

func TestTheQuestionWarnsOfExpiringCredentials(t *testing.T) {
	inWorld(t, func(w *world) {
		w.write("shop.yaml", table("Stock", "id"))
		w.expires = time.Now().Add(time.Minute)
		w.open("shop.yaml").press("D").sees("credentials expire")
	})
}

func TestNoQuestionIsAskedWhenEverythingTickedWaits(t *testing.T) {
	inWorld(t, func(w *world) {
		w.write("shop.yaml", role("Pay", ""), function("Pay", 128, "pass"))
		w.open("shop.yaml").press("space").sees("waits for PayRole").press("D").asked(false)
	})
}

func TestTheQuestionListsExactlyWhatIsSent(t *testing.T) {
	inWorld(t, func(w *world) {
		w.deploy("shop.yaml", logs("PayLogs", 7), with("DependsOn: PayLogs", role("Pay", "")), role("Cart", ""))
		w.write("shop.yaml", logs("PayLogs", 14), with("DependsOn: PayLogs", role("Pay", costTag)), role("Cart", costTag))
		u := w.open("shop.yaml").on("PayLogs").press("space D").sees("1 of 3", "~ CartRole + tag", "for PayLogs PayRole")
		u.press("Y").sent("TagRole").sees("deployed: 1 of 3 edits, 2 not ticked")
	})
}

func TestAQuestionThatDidNotFitWasNotRead(t *testing.T) {
	inWorld(t, func(w *world) {
		w.small()
		w.open("shop.yaml").types("D").size(30, 8).settle().size(80, 24).asked(true).types("Y").sent()
	})
}

// Other tests check only that a key is refused. This one has the wording.
func TestARefusedKeySaysWhy(t *testing.T) {
	inWorld(t, func(w *world) {
		w.small()
		u := w.open("shop.yaml").press("U").refused("D").sees("Nothing is ticked")
		u.on("MailLogs").press("space D Y").refused("enter").sees("does not match")
		u.press("esc esc U").on("PayLogs").press("space")
		w.open("").press("p D Y").finish()
		u.wait(time.Second).refused("D").sees("has already run")
	})
}
