package tui

import (
	"slices"
	"strings"
	"testing"
	"time"

	tea "charm.land/bubbletea/v2"

	"reclaim/engine/plan"
	"reclaim/ui/text/describe"
	"reclaim/ui/tui/theme"
)

func TestAListOpensOnItsAnswerOrOnOneThatLosesNothing(t *testing.T) {
	for _, c := range []struct {
		answers string // as for press; the row's answer ends in *
		want    int
	}{
		{"<keep> <delete> <later>", 0},
		{"<keep> <delete>* <later>", 1},
		{"<create> <wait> <later>", 1},
		{"<create> <replace> <let-go> <delete> <later>", 2},
		{"<create> <replace> <delete> <forget> <take-over> <name> <later>", 6},
	} {
		var choices []choice
		for name := range strings.FieldsSeq(c.answers) {
			name, isChosen := strings.CutSuffix(name, "*")
			choices = append(choices, choice{purpose: purposes[name], chosen: isChosen})
		}
		if got := firstChoice(choices); got != c.want {
			t.Errorf("%s: opens on %d, want %d", c.answers, got, c.want)
		}
	}
}

// S25
func TestPressingEnterTwiceOnEveryRowChoosesNoLoss(t *testing.T) {
	inWorld(t, func(w *world) {
		w.crash()
		w.orphans()
		w.small()
		for _, u := range []*user{w.open("").on("orders").press("enter"), w.open("").press("o"), w.open("shop.yaml")} {
			answered := 0
			for range u.m.top().base().list.Rows() {
				if u.answers() != nil {
					u.press("enter enter")
					answered++
				}
				if slices.ContainsFunc(u.answers(), func(c choice) bool { return c.chosen && (c.isDanger() || c.purpose == describe.ToTakeOver) }) {
					w.Errorf("a loss is chosen:\n%s", u.screen())
				}
				u.press("down")
			}
			if answered == 0 {
				w.Errorf("no row has answers:\n%s", u.screen())
			}
		}
	})
}

func TestTheArrowsChooseAmongCandidatesBesideTheirComparison(t *testing.T) {
	inShortWorld(t, func(w *world) {
		w.crash()
		time.Sleep(time.Hour)
		theCopy := w.cloud.State().Apis[1].ID
		u := w.open("").press("enter").refused("1").sees("Press enter")
		u.press("enter down").sees(">○ reclaim the second", "cors all", "requested")
		if lit := u.m.canvas.Theme.Style(theme.Marked, "second "+theCopy); !strings.Contains(u.m.View().Content, lit) {
			w.Errorf("the second column is not lit:\n%s", u.screen())
		}
		u.refused("2").refused("D").refused("G").press("esc").sees("which is yours?")
		u.press("enter up").sees(">○ later").press("j j enter").sees("✓ reclaim the second").press("enter").sees(">● reclaim the second")
		u.press("z").sees("IS IT YOURS?").press("esc D").sees("OrdersApi, second").press("Y").finish()
		if !slices.ContainsFunc(w.plan(w.as("ops"), "orders.yaml").Plan.Items, func(it plan.Item) bool { return it.Physical == theCopy }) {
			w.Error("the stack does not have the second API")
		}
	})
}

func TestATerminalWithoutADetailPaneShowsTheAnswersAlone(t *testing.T) {
	inWorld(t, func(w *world) {
		w.crash()
		time.Sleep(time.Hour)
		u := w.open("").size(40, 12).press("enter enter down down").sees("reclaim the first", ">○ let both go", "later", "they stay in AWS")
		u.press("enter z").sees("OrdersApi api: reasons")
	})
}

// clicks clicks on the first place of the screen that has a text.
func (u *user) clicks(text string) *user {
	u.Helper()
	for y, l := range strings.Split(u.wholeScreen(), "\n") {
		if before, _, found := strings.Cut(l, text); found {
			u.send(tea.MouseClickMsg{Button: tea.MouseLeft, X: len([]rune(before)), Y: y})
			return u.settle()
		}
	}
	u.Fatalf("no %q to click on:\n%s", text, u.screen())
	return u
}

func TestAClickSelectsAnAnswerAndASecondOneChoosesIt(t *testing.T) {
	inWorld(t, func(w *world) {
		w.small()
		for _, size := range [][2]int{{80, 24}, {80, 40}, {140, 40}} {
			u := w.open("shop.yaml").size(size[0], size[1])
			u.clicks("let it go").sees(">○ let it go").clicks("delete it").sees(">○ delete it", "[ ] - MailLogs")
			u.clicks("delete it").sees("[x] - MailLogs")
			u.clicks("later").clicks("PayLogs").sees(">[x] ~ PayLogs", "[x] - MailLogs").sent()
		}
	})
}
