package tui

import (
	"errors"
	"math/rand/v2"
	"strings"
	"testing"
	"time"

	"reclaim/providers/awssim"
	"reclaim/ui/app"
)

// routes lead from the first screen to every other.
var routes = []string{"", "enter", "enter enter", "enter D", "G enter", "G enter enter", "G enter D",
	"G h", "G h p", "o", "o G 3 D", "t", "y", ":", "?"}

var harmlessKeys = strings.Fields("a b c d e f g h i j k l m n o p q r s t u v w x y z 0 1 2 3 4 5 6 7 8 9 space enter tab esc down / : ?")

// busyDay has a dead deploy, a plan with losses, and orphans. The function that it returns checks that nothing has changed.
func (w *world) busyDay() (u *user, unchanged func()) {
	w.crash()
	w.small()
	w.plan(w.as("ops"), "shop.yaml")
	state := func() string {
		export, _, err := w.store.Export(w.Context())
		w.must(err)
		return asJSON(export)
	}
	u, before := w.open(""), state()
	return u, func() {
		if u.sent(); state() != before {
			w.Error("the store has changed")
		}
	}
}

// hurry presses a key, and waits only for reads.
func (u *user) hurry(name string) {
	u.send(keyPress(name))
	for u.wait(time.Millisecond); u.m.top().base().busy != ""; {
		u.wait(time.Second)
	}
}

func (u *user) follow(route string) screen {
	u.m.goHome()
	u.m.home.field = nil
	u.m.home.search("", "")
	for name := range strings.FieldsSeq("g " + route) {
		u.hurry(name)
	}
	return u.wait(readingTime).m.top()
}

func TestNoLowerCaseKeyChangesAnything(t *testing.T) {
	inWorld(t, func(w *world) {
		u, unchanged := w.busyDay()
		for _, route := range routes {
			s := u.follow(route)
			for _, name := range harmlessKeys {
				u.hurry(name)
				u.screen()
				if u.m.top() != s || s.base().field != nil {
					u.hurry("esc")
				}
				if u.m.top() != s {
					s = u.follow(route)
				}
			}
		}
		unchanged()
	})
}

func TestRandomKeysWithoutYChangeNothingAndAlwaysFit(t *testing.T) {
	inWorld(t, func(w *world) {
		u, unchanged := w.busyDay()
		dice := rand.New(rand.NewPCG(1, 1))
		keys := append(strings.Fields("A B C D F G K R S U X Z up left end pgdown enter enter esc esc esc"), harmlessKeys...)
		for i := range 900 {
			if i%20 == 0 {
				u.follow(routes[i/20%len(routes)])
			}
			name := keys[dice.IntN(len(keys))]
			if u.size(40+dice.IntN(140), 12+dice.IntN(30)); i%3 == 0 {
				u.send(keyPress(name)) // the next key comes before any read has ended
			} else {
				u.hurry(name)
			}
			u.fits()
		}
		unchanged()
	})
}

func TestHostileTextIsShownAndNeverEmitted(t *testing.T) {
	const hostile = "\x1b[5m\x1b]0;x\a\r\u202e\u009b漢字e\u0301👩‍👩‍👧"
	inWorld(t, func(w *world) {
		w.deploy("site.yaml", file("Page", "old"))
		w.must(app.ReplaceFile("out/Page", []byte(hostile)))
		w.write(hostile+".yaml", file("Other", "x"))
		w.write("shop.yaml", role("Pay", ""))
		w.cloud.AddFault(awssim.Fault{Operation: "CreateLogGroup", Kind: awssim.Refused, Code: "InvalidParameterException", Status: 400, Message: hostile})
		w.slow(20*time.Second, "CreateRole")
		w.deploy("logs.yaml", logs("PayLogs", 7))
		w.begin(w.Context(), hostile, "shop.yaml")
		u := w.open("").wait(time.Second)
		for _, route := range []string{"", "enter", "enter enter", "enter y", "j enter", "j h", "j h enter",
			"j j enter", "j j enter enter", "j j enter D", "G z"} {
			u.follow(route)
			if u.fitsEverySize().size(200, 50).sees(`\x1b[5m`); strings.Contains(u.m.View().Content, "\x1b[5m") {
				t.Errorf("after %q, a style from outside reaches the terminal", route)
			}
		}
	})
}

func TestAnIdleScreenStaysTheSameAndAsksAWSNothing(t *testing.T) {
	inWorld(t, func(w *world) {
		w.small()
		u := w.open("shop.yaml")
		frame, requests := u.m.View().Content, len(w.cloud.Log())
		for range 30 {
			if u.wait(time.Second); u.m.View().Content != frame || len(w.cloud.Log()) != requests {
				t.Fatalf("something happened:\n%s", u.screen())
			}
		}
	})
}

func TestThePaletteDoesWhatTheKeyDoes(t *testing.T) {
	inWorld(t, func(w *world) {
		w.small()
		u := w.open("shop.yaml").press(":").enters("deploy what").sees("Go back").sent()
		u.press("esc :").enters("pylgs").sees(">[x] ~ PayLogs").press("?").types("untick").sees("untick all").seesNo("refresh")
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

// An editor or ctrl+z stops the UI in the middle of a read.
func TestTheStacksStayCurrentAfterAPause(t *testing.T) {
	inWorld(t, func(w *world) {
		u := w.open("").types("r")
		time.Sleep(time.Hour)
		u.settle()
		w.deploy("shop.yaml", role("Pay", ""))
		u.wait(3 * time.Second).sees("DEPLOYED")
	})
}
