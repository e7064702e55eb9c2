package tui

import (
	"strings"
	"testing"

	"reclaim/ui/tui/theme"
)

func TestANewRevisionIsADiffAndItsSteps(t *testing.T) {
	inWorld(t, func(w *world) {
		w.deploy("shop.yaml", service("web:1.41.3")...)
		w.write("shop.yaml", service("web:1.42.0")...)
		u := w.open("shop.yaml").picture("plan-revision").seesNo("in place")
		u.sees("- Image web:1.41.3 + Image web:1.42.0 forces replacement", "+ new revision ~ Service switches to it - revision 1")
		u.press("enter").sees("in place").press("esc")

		styles := u.m.canvas.Theme
		short := u.size(160, 12).m.View().Content
		oneLine := styles.Style(theme.Dim, "web:1.41.3") + styles.Style(theme.Change, " → ") + styles.Style(theme.Created, "web:1.42.0")
		if !strings.Contains(short, oneLine) {
			w.Errorf("a short pane lacks the old value dimmed before the new value:\n%s", short)
		}
	})
}
