package tui

import (
	"strings"
	"testing"
	"time"

	"github.com/charmbracelet/x/ansi"

	"reclaim/ui/tui/theme"
	"reclaim/ui/tui/widget"
)

// hasRedBorder checks the colour of the dialog that is open.
func (u *user) hasRedBorder(want bool) *user {
	u.Helper()
	if u.m.compose().Dialog == nil || strings.Contains(u.m.View().Content, u.m.canvas.Theme.Style(theme.Bad, "╭─")) != want {
		u.Fatalf("a dialog with a red border: want %v\n%s", want, u.wholeScreen())
	}
	return u
}

func TestADialogIsRedOnlyForADeleteOrATypedName(t *testing.T) {
	inWorld(t, func(w *world) {
		w.small()
		u := w.open("shop.yaml").size(120, 35).press("D").hasRedBorder(false)
		if screen := u.wholeScreen(); !strings.Contains(screen, "Plan: 3 edits") || !strings.Contains(screen, "Deploy shop?") {
			t.Errorf("the dialog does not lie over the plan:\n%s", screen)
		}
		u.press("esc").on("MailRole").press("space D").hasRedBorder(true)
	})
}

func TestReplacingARevisionIsNoReasonForARedDialog(t *testing.T) {
	inWorld(t, func(w *world) {
		w.deploy("shop.yaml", restRelease(1, "first")...)
		w.write("shop.yaml", restRelease(2, "second")...)
		w.open("shop.yaml").press("D").hasRedBorder(false).press("Y").finish()
		w.wantServed("second")
	})
}

func TestEachStepOfTheBreadcrumbIsOneEsc(t *testing.T) {
	inWorld(t, func(w *world) {
		w.small()
		u := w.open("shop.yaml").size(120, 35).on("PayLogs").press("enter ?").sees("reclaim › shop plan › PayLogs › help")
		u.press("esc").sees("reclaim › shop plan › PayLogs").seesNo("› help")
		u.press("esc D").sees("reclaim › shop plan").seesNo("plan ›")
		u.press("esc esc").seesNo("›")
	})
}

func TestTheSpinnerTurnsOnlyWhileOneIsVisible(t *testing.T) {
	inWorld(t, func(w *world) {
		u := w.deploying().wait(time.Second)
		turns := func() bool {
			before := u.m.spinner.View()
			return u.wait(250*time.Millisecond).m.spinner.View() != before
		}
		if !turns() || strings.Contains(u.wholeScreen(), widget.Spinning) {
			t.Errorf("the spinner of a running row stands still:\n%s", u.wholeScreen())
		}
		if u.finish(); turns() {
			t.Errorf("the spinner turns after the run:\n%s", u.wholeScreen())
		}
	})
}

// fitsASCII checks that a terminal without UTF-8 gets a sign for everything that the frame draws.
func (u *user) fitsASCII() {
	u.Helper()
	text := widget.ASCII.Replace(spinnerFrame.ReplaceAllString(ansi.Strip(u.m.View().Content), "|"))
	if strings.ContainsFunc(text, func(r rune) bool { return r > 127 }) {
		u.Errorf("a sign has no ASCII form:\n%s", text)
	}
}
