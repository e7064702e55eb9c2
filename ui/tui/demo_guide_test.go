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
		case key == nil:
			u.Fatalf("no hint names a key:\n%s", screen)
		case key[1] == "ctrl+c":
			return u
		default:
			u.wantFooterWords(hintLine.FindString(screen), key[1])
			u.press(keyNames.Replace(key[1]))
		}
	}
	u.Fatalf("the hints lead in a circle:\n%s", u.screen())
	return u
}

// wantFooterWords checks that a hint names a key's action as the footer does. A numbered answer has its words in the pane.
func (u *user) wantFooterWords(hint, key string) {
	u.Helper()
	lines := strings.Split(strings.TrimSpace(u.screen()), "\n")
	for entry := range strings.SplitSeq(strings.TrimSpace(lines[len(lines)-1]), "   ") {
		action, isOfKey := strings.CutPrefix(strings.TrimSuffix(entry, "…"), key+" ")
		if isOfKey && !strings.HasSuffix(action, "choose") && !strings.Contains(hint, action) {
			u.Errorf("the footer says %q, but the hint is %q", entry, hint)
		}
	}
}

func TestNoAnswerInTheDemoLeadsToADeadEnd(t *testing.T) {
	const deploy = "1 D Y"
	for detour, keys := range map[string]struct{ beforeKill, afterKill string }{
		"none":                         {},
		"answer the rename later":      {beforeKill: "0"},
		"deny the rename":              {beforeKill: "3"},
		"untick everything":            {beforeKill: "1 U"},
		"leave out the API":            {beforeKill: "1 down down space D Y"},
		"leave out the role":           {beforeKill: "1 down down down down space D Y"},
		"leave the plan":               {beforeKill: "esc"},
		"clear an orphan first":        {beforeKill: "o down down down 3 D Y"},
		"reclaim the copy":             {deploy, "enter 1 down enter"},
		"let both APIs go":             {deploy, "enter 2"},
		"reclaim the role":             {deploy, "enter down 1"},
		"let the role go":              {deploy, "enter down 2"},
		"delete the role":              {deploy, "enter down 3"},
		"let the log group go":         {deploy, "enter down down 2"},
		"leave the API for later":      {deploy, "enter 0 D Y"},
		"plan without any answer":      {deploy, "enter P Y"},
		"plan right after recovering":  {deploy, "enter 1 enter down 4 D P"},
		"only recover":                 {deploy, "enter 1 enter down 4 D Y"},
		"plan before recovering":       {deploy, "P"},
		"recover the preview first":    {deploy, "down enter D Y"},
		"reclaim the preview's role":   {beforeKill: "o down down down 1 D Y"},
		"wander to the preview's past": {deploy, "down h"},
	} {
		t.Run(detour, func(t *testing.T) {
			inWorld(t, func(w *world) {
				u := w.openDemo().press(keys.beforeKill).finishOrRestart().press(keys.afterKill).followHints()
				if p := w.plan(w.as("ops"), "checkout.yaml").Plan; p.HasChanges() || p.CountBlocked() > 0 {
					w.Errorf("the release is not complete:\n%s", u.open("checkout.yaml").screen())
				}
			})
		})
	}
}

func TestAWrongAnswerInTheDemoGetsItsTrueResult(t *testing.T) {
	inWorld(t, func(w *world) {
		u := w.openDemo().press("1 D Y").finishOrRestart()
		u.press("enter 1 down enter").sees("changes 3 properties", "That changes the other API!")
		u.press("down 1").sees("the next plan asks to replace it", "The next plan then replaces it")
		u.press("P Y").finish().sees("[ ] +- RefundRole", "path / → /shop/")
		u.followHints().press("o").sees("probably a copy")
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
