package tui

import (
	"os"
	"regexp"
	"strings"
	"testing"
	"time"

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
	return w.start(Options{InDemo: true})
}

var (
	hintLine   = regexp.MustCompile(`demo \d/3 .*\. ─`)
	hintedKey  = regexp.MustCompile(`[Pp]ress (\S+) to`)
	askedName  = regexp.MustCompile(`To (?:confirm|destroy), type ([^\s:]+)`)
	arrowNames = strings.NewReplacer("↑", "up", "↓", "down")
)

// followHints does only what the demo's hints say, until the tour ends.
func (u *user) followHints() *user {
	for range 50 {
		screen := u.finish().wait(noticeTime).screen()
		key := hintedKey.FindStringSubmatch(hintLine.FindString(screen))
		switch name := askedName.FindStringSubmatch(screen); {
		case name != nil:
			u.enters(name[1])
		case key == nil:
			u.Fatalf("no hint names a key:\n%s", screen)
		case key[1] == "ctrl+c":
			return u
		default:
			u.wantFooterWords(hintLine.FindString(screen), key[1])
			u.press(arrowNames.Replace(key[1]))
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
	for detour, keys := range map[string]string{
		"none":                         "",
		"reclaim the copy":             "enter 2",
		"let both APIs go":             "enter 3",
		"reclaim the log group":        "enter down 1",
		"let the log group go":         "enter down 2",
		"delete the log group":         "enter down 3",
		"leave the API for later":      "enter 0 D Y",
		"plan right after recovering":  "enter 1 D P",
		"only recover":                 "enter 1 D Y",
		"plan before recovering":       "P",
		"recover the preview first":    "down enter D Y",
		"let the preview's API go":     "o down 2 D Y",
		"delete the preview's API":     "o down 3 D Y",
		"destroy the preview first":    "o X Y",
		"wander to the preview's past": "down h",
	} {
		t.Run(detour, func(t *testing.T) {
			inWorld(t, func(w *world) {
				w.openDemo().press(keys).followHints()
				w.must(os.WriteFile("reclaim.yaml", []byte("drift: keep"), 0o600)) // The tour keeps one outside change.
				if p := w.plan(w.as("ops"), "checkout.yaml").Plan; p.HasChanges() || p.CountBlocked() > 0 {
					w.Errorf("the release is not complete:\n%s", w.open("checkout.yaml").screen())
				}
			})
		})
	}
}
