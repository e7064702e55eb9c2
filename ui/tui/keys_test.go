package tui

import (
	"math/rand/v2"
	"strings"
	"testing"
	"time"

	"reclaim/engine/enginetest/testtool"
)

// routes lead from the first screen to every other.
var routes = []string{"", "enter", "enter enter", "enter D", "G enter", "G enter enter", "G enter D",
	"G h", "G h enter", "o", "o G enter", "o G space D", "t", "y", ":", "?"}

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
		for _, route := range testtool.Sample(t, 5, routes) {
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
		u := w.open("shop.yaml").press(":").enters("deploy what").asked(true).sent()
		u.press("esc :").enters("pylgs").sees(">[x] ~ PayLogs").press("?").types("untick").sees("untick all").seesNo("refresh")
	})
}

// An editor or ctrl+z stops the UI in the middle of a read.
func TestTheStacksStayCurrentAfterAPause(t *testing.T) {
	inWorld(t, func(w *world) {
		u := w.open("").types("r")
		time.Sleep(time.Hour)
		u.settle()
		w.deploy("shop.yaml", role("Pay", ""))
		u.wait(3 * time.Second).sees("> shop")
	})
}
