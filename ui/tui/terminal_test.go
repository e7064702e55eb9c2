package tui

import (
	"errors"
	"strings"
	"testing"
	"time"

	"reclaim/engine/support/fileutil"
	"reclaim/providers/awssim"
)

func TestHostileTextIsShownAndNeverEmitted(t *testing.T) {
	const hostile = "\x1b[5m\x1b]0;x\a\r\u202e\u009b漢字e\u0301👩‍👩‍👧"
	inWorld(t, func(w *world) {
		w.deploy("site.yaml", file("Page", "old"))
		w.must(fileutil.Replace("out/Page", []byte(hostile)))
		w.write(hostile+".yaml", file("Other", "x"))
		w.write("shop.yaml", role("Pay", ""))
		w.cloud.AddFault(awssim.Fault{Operation: "CreateLogGroup", Kind: awssim.Refused, Code: "InvalidParameterException", Status: 400,
			Message: hostile, Times: -1})
		w.slow(20*time.Second, "CreateRole")
		w.deploy("logs.yaml", logs("PayLogs", 7))
		w.begin(w.Context(), hostile, "shop.yaml")
		u := w.open("").wait(time.Second)
		for _, route := range []string{"", "enter", "enter enter", "enter y", "j enter", "j h", "j h enter",
			"j j P", "j j P enter", "j j P D", "G z"} {
			u.follow(route)
			if u.fitsEverySize().size(200, 50).sees(`\x1b[5m`); strings.Contains(u.m.View().Content, "\x1b[5m") {
				t.Errorf("after %q, a style from outside reaches the terminal", route)
			}
		}
	})
}

func TestPlainTerminals(t *testing.T) {
	inWorld(t, func(w *world) {
		a := w.as("dev")
		a.Getenv = func(name string) string { return map[string]string{"NO_COLOR": "0", "LANG": "C"}[name] }
		m, err := New(w.Context(), a, Options{})
		w.must(err)
		if text := m.View().Content; strings.Contains(text, "38;") || strings.ContainsFunc(text, func(r rune) bool { return r > 127 }) {
			t.Errorf("colours or signs in %q", text)
		}
		if err := Run(w.Context(), a, Options{}); !errors.Is(err, ErrNoTerminal) {
			t.Errorf("without a terminal: %v", err)
		}
	})
}

func TestAPrintedPageFollowsAResize(t *testing.T) {
	inWorld(t, func(w *world) {
		u := w.open("").size(50, 24).press("t enter").size(160, 45)
		if resized := u.screen(); resized != u.press("esc enter").screen() {
			t.Errorf("it keeps its old width:\n%s", resized)
		}
	})
}
