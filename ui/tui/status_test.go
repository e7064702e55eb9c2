package tui

import (
	"strings"
	"testing"

	"reclaim/providers/awssim"
	"reclaim/ui/text"
)

func TestRecoverOpensOnItsScreenAndEndsWithIt(t *testing.T) {
	inShortWorld(t, func(w *world) {
		w.small()
		w.kill("shop.yaml", retention)
		stack := w.open("").m.home.subject()
		u := w.start(Options{Recover: stack}).settle().sees("shop recovery", "P continue plans the rest from this folder", "Z roll back")
		if u.press("enter q"); u.quit {
			w.Error("leaving a page has ended the UI")
		}
		if u.press("q"); !u.quit {
			w.Errorf("q has not ended the UI:\n%s", u.screen())
		}
	})
}

func TestTheFirstScreenAndStatusSayWhatIsDown(t *testing.T) {
	inShortWorld(t, func(w *world) {
		w.deploy("auth.yaml", role("Auth", ""))
		w.killReplacement(awssim.Throttled)
		w.open("").sees("✗ shop", "DOWN: HookRole is deleted;", "1 needs you").picture("stacks-down")

		a := w.as("dev")
		statuses, err := a.StackInfo.Stacks(w.Context())
		w.must(err)
		rows := StackRows(w.Context(), a, statuses)
		const end = "✗ shop  DOWN: HookRole is deleted; deploy died 14m ago\nnext: reclaim recover shop\n"
		if got := (text.Page{}).StackRows(rows); !strings.HasSuffix(got, end) || !strings.HasPrefix(got, "  auth  deployed ") {
			w.Errorf("status prints\n%s", got)
		}
		one := (text.Page{}).StatusBriefly(rows[1], statuses[1])
		if strings.Count(one, "\n") > 6 || !strings.Contains(one, "used by HookFn") || !strings.HasSuffix(one, "next: reclaim recover shop\n") {
			w.Errorf("status shop prints\n%s", one)
		}
	})
}
