package tui

import (
	"context"
	"regexp"
	"strings"
	"testing"
	"time"

	"reclaim/engine/model/resource"
	"reclaim/engine/support/command"
	"reclaim/providers/awssim/sandbox"
)

// openDemo prepares the stacks of reclaim demo, and opens the UI as that command does.
func (w *world) openDemo() *user {
	_, err := sandbox.StageDemo(w.cloud, w.dir, func(file string, killWhen func() bool) error {
		if killWhen != nil {
			w.kill(file)
			return nil
		}
		over := time.After(time.Minute) // No picture may depend on how fast the deploy was.
		w.begin(w.Context(), "ops", file)()
		<-over
		return nil
	})
	w.must(err)
	return w.startAs("ana", Options{InDemo: true, Plan: new(command.PlanOf("checkout.yaml", ""))})
}

// restartDemo kills the demo's UI during its deploy, and opens the UI again.
func (u *user) restartDemo() *user {
	u.killRun(func(context.Context) (wait func()) {
		return func() {
			u.m.runs[0].control.abort()
			u.m.finish()
		}
	})
	u.alive.Store("ana", resource.No)
	_, err := sandbox.AfterKill(u.cloud)
	u.must(err)
	return u.start(Options{InDemo: true})
}

// finishOrRestart waits for the user's runs, and kills a deploy that hangs, as the demo does.
func (u *user) finishOrRestart() *user {
	if u.m.guide.isBeforeKill && len(u.wait(4*time.Second).m.runs) > 0 && u.m.runs[0].stack.Name == demoStack {
		return u.restartDemo()
	}
	return u.finish()
}

var (
	hintLine  = regexp.MustCompile(`demo \d/3 .*\. ─`)
	hintedKey = regexp.MustCompile(`[Pp]ress (\S+) to`)
	askedName = regexp.MustCompile(`To [^:]*, type ([^\s:]+)`)
	keyNames  = strings.NewReplacer("↑", "up", "↓", "down")
)

// followHints does only what the demo's hints say, until the tour ends.
func (u *user) followHints() *user {
	for range 80 {
		u = u.finishOrRestart()
		screen := u.wait(noticeTime).screen()
		key := hintedKey.FindStringSubmatch(hintLine.FindString(screen))
		switch name := askedName.FindStringSubmatch(screen); {
		case name != nil:
			u.enters(name[1])
		case strings.Contains(hintLine.FindString(screen), "Wait"):
			u.wait(10 * time.Second)
		case strings.Contains(screen, "Tour complete"):
			return u
		case key == nil:
			u.Fatalf("no hint names a key:\n%s", screen)
		default:
			u.wantFooterWords(hintLine.FindString(screen), key[1])
			u.press(keyNames.Replace(key[1]))
		}
	}
	u.Fatalf("the hints lead in a circle:\n%s", u.screen())
	return u
}

// wantFooterWords checks that a hint names a key's action as the footer does.
func (u *user) wantFooterWords(hint, key string) {
	u.Helper()
	lines := strings.Split(strings.TrimSpace(u.screen()), "\n")
	for entry := range strings.SplitSeq(strings.TrimSpace(lines[len(lines)-1]), "   ") {
		action, isOfKey := strings.CutPrefix(strings.TrimSuffix(entry, "…"), key+" ")
		if isOfKey && key != "↑↓" && !strings.Contains(hint, action) {
			u.Errorf("the footer says %q, but the hint is %q", entry, hint)
		}
	}
}

func TestNoAnswerInTheDemoLeadsToADeadEnd(t *testing.T) {
	const deploy, answers = "<keep> D Y", "enter <keep> down <replace>"
	for detour, keys := range map[string]struct{ beforeKill, afterKill string }{
		"none":                         {},
		"answer the rename later":      {beforeKill: "<later>"},
		"deny the rename":              {beforeKill: "<delete>"},
		"untick everything":            {beforeKill: "<keep> U"},
		"leave out the API":            {beforeKill: "<keep> down down space D Y"},
		"leave out the role":           {beforeKill: "<keep> down down down down space D Y"},
		"leave the plan":               {beforeKill: "esc"},
		"clear an orphan first":        {beforeKill: "o down down down <delete> D Y"},
		"reclaim the copy":             {deploy, "enter enter down enter"},
		"let both APIs go":             {deploy, "enter <let-go>"},
		"reclaim the role":             {deploy, "enter down <keep>"},
		"let the role go":              {deploy, "enter down <let-go>"},
		"delete the role":              {deploy, "enter down <delete>"},
		"let the log group go":         {deploy, "enter down down <let-go>"},
		"leave the API for later":      {deploy, "enter <later> D Y"},
		"plan without any answer":      {deploy, "enter P Y"},
		"plan right after recovering":  {deploy, answers + " D P"},
		"only recover":                 {deploy, answers + " D Y"},
		"plan before recovering":       {deploy, "P"},
		"recover the preview first":    {deploy, "down enter D Y"},
		"reclaim the preview's role":   {beforeKill: "o down down down <keep> D Y"},
		"wander to the preview's past": {deploy, "down h"},
	} {
		t.Run(detour, func(t *testing.T) {
			inWorld(t, func(w *world) {
				u := w.openDemo().press(keys.beforeKill).finishOrRestart().press(keys.afterKill).followHints()
				u.press("enter")
				if keepsPreview := detour == "recover the preview first"; keepsPreview {
					u.sees("1 needs you", "preview - - deploy interrupted")
				} else {
					u.seesNo("needs you", "need you")
				}
				if p := w.plan(w.as("ops"), "checkout.yaml").Plan; p.HasChanges() || p.CountBlocked() > 0 {
					w.Errorf("the release is not complete:\n%s", u.open("checkout.yaml").screen())
				}
			})
		})
	}
}

func TestAWrongAnswerInTheDemoGetsItsTrueResult(t *testing.T) {
	inWorld(t, func(w *world) {
		u := w.openDemo().press("<keep> D Y").finishOrRestart()
		u.press("enter enter down enter").sees("changes 3 properties", "That changes the other API!")
		u.press("down <keep>").sees("the next plan asks to replace it", "The next plan then replaces it")
		u.press("P Y").finish().sees("[ ] +- RefundRole", "path / → /shop/")
		u.followHints().press("enter o").sees("probably a copy")
		for _, role := range w.cloud.State().Roles {
			if strings.Contains(role.Name, demoRole) && role.Path != "/shop/" {
				w.Errorf("the reclaimed role still has the path %s", role.Path)
			}
		}
		for _, api := range w.cloud.State().Apis {
			if api.Name != "checkout" {
				w.Errorf("the reclaimed copy is still named %s", api.Name)
			}
		}
	})
}

func TestTheTourEndsWithWhatTheUserHasDone(t *testing.T) {
	inWorld(t, func(w *world) {
		u := w.openDemo().followHints().picture("demo-summary")
		u.sees("✓ Saved data the table Carts is now Baskets", "✓ Recovered reclaimed AccessLogs, CheckoutApi; replaced RefundRole",
			"✓ Deployed the rest of the killed release; checkout has 8 resources", "✓ Cleaned up destroyed the killed preview; let go PreviewApi",
			"✓ Left alone the other API, and the retained table Coupons")
		u.press("enter").size(120, 40)
		for _, route := range []string{"", "P", "h", "i", "o", "o x", "x G", "x G h"} {
			u.follow(route)
			u.settle().seesNo("needs you", "need you", "what to do?", " ! ", ">!", "Tour complete")
		}
	})
}

func TestTheSummaryOfTheTourClaimsNothingThatWasNotDone(t *testing.T) {
	inWorld(t, func(w *world) {
		u := w.openDemo().press("<delete>").followHints().sees("Tour complete", "Deployed").seesNo("Saved data")
		if u.press("q"); !u.quit {
			w.Error("q does not quit")
		}
	})
	inWorld(t, func(w *world) {
		u := w.openDemo().press("<keep> D Y").finishOrRestart().press("enter <keep> Z Y")
		u.followHints().sees("✓ Rolled back").seesNo("Saved data", "Deployed")
	})
}
