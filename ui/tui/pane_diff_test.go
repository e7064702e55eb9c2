package tui

import (
	"testing"
)

func TestANewRevisionIsADiffAndItsSteps(t *testing.T) {
	inWorld(t, func(w *world) {
		w.deploy("shop.yaml", service("web:1.41.3")...)
		w.write("shop.yaml", service("web:1.42.0")...)
		u := w.open("shop.yaml").picture("plan-revision").seesNo("in place")
		u.sees("- Image web:1.41.3 + Image web:1.42.0 forces replacement", "+ new revision ~ Service switches to it - revision 1")
		u.press("enter").sees("in place")
	})
}
