package e2e

import (
	"fmt"
	"regexp"
	"strings"
	"syscall"
	"testing"

	"reclaim/engine/enginetest/testtool"
	"reclaim/engine/model/resource"
	"reclaim/store"
)

// running opens the interface on a deploy that waits for the answer to CreateRole.
func (w *world) running() (s *screen, release func()) {
	w.t.Helper()
	s = w.terminal(80, 24)
	w.example("checkout.yaml")
	release = w.stall("CreateRole")
	s.command("reclaim checkout.yaml")
	s.shows("4 of 4 ticked")
	s.confirms()
	w.until("CreateRole is under way", func() bool { return w.sent("CreateRole") == 1 })
	s.shows("2 of 4")
	return s, release
}

func TestALiveRunIsDrawnAfterTheTerminalChangesItsSize(t *testing.T) {
	testtool.Concurrent(t)
	t.Parallel()
	w := newWorld(t)
	s, release := w.running()
	for _, size := range [][2]int{{200, 50}, {41, 13}, {30, 5}, {120, 40}, {80, 24}} {
		s.must("resize-window", "-x", fmt.Sprint(size[0]), "-y", fmt.Sprint(size[1]))
		want := "CheckoutRole"
		if size[0] < 40 {
			want = "needs 40 columns"
		}
		s.shows(want)
	}
	release()
	s.shows("deployed: 4 of 4")
	s.press("q", "q")
	s.restored(0)
}

func TestCtrlCDuringALiveRunDrainsIt(t *testing.T) {
	testtool.Concurrent(t)
	t.Parallel()
	w := newWorld(t)
	s, release := w.running()
	s.shows("CheckoutRole")
	s.press("C-c")
	s.shows("stopping")
	w.untilDraining()
	release()
	s.shows("deploy stopped", "NOT DONE")
	w.drained()
	s.press("C-c")
	s.restored(0)
}

func TestCtrlCTwiceStopsNow(t *testing.T) {
	testtool.Concurrent(t)
	t.Parallel()
	w := newWorld(t)
	s, _ := w.running()
	s.press("C-c")
	s.shows("stopping")
	s.press("C-c")
	s.shows("under way: ", "CheckoutRole", prompt)
	s.restored(130)
	if left := w.status(); len(left.Uncertain) != 1 || left.Lock == nil || left.Lock.Alive != "no" {
		t.Errorf("it left %+v, want the role uncertain under the lock of a dead process", left)
	}
}

func TestASignalEndsTheInterfaceAndRestoresTheTerminal(t *testing.T) {
	testtool.Concurrent(t)
	t.Parallel()
	for _, sig := range []syscall.Signal{syscall.SIGTERM, syscall.SIGHUP} {
		t.Run(sig.String(), func(t *testing.T) {
			t.Parallel()
			w := newWorld(t)
			w.crash()
			s := w.terminal(80, 24)
			s.command("reclaim")
			s.shows("3 uncertain")
			s.turnsMouseOn()
			s.press("?") // opens a page
			s.shows("only capitals")
			s.signal(sig)
			s.restored(143)
		})
	}
}

func TestASignalDuringALiveRunDrainsItFirst(t *testing.T) {
	testtool.Concurrent(t)
	t.Parallel()
	for _, sig := range []syscall.Signal{syscall.SIGTERM, syscall.SIGHUP} {
		t.Run(sig.String(), func(t *testing.T) {
			t.Parallel()
			w := newWorld(t)
			s, release := w.running()
			s.shows("CheckoutRole")
			s.signal(sig)
			s.shows("stopping")
			w.untilDraining()
			release()
			s.restored(143)
			w.drained()
		})
	}
}

// drained checks that the stack is unlocked and nothing is uncertain.
func (w *world) drained() {
	w.t.Helper()
	if after := w.status(); after.Lock != nil || len(after.Uncertain) > 0 || !strings.Contains(after.Last.Result, "interrupted") {
		w.t.Errorf("after the drain: %+v", after)
	}
}

// Closing the terminal sends SIGHUP. Calls in flight are still finished and recorded.
func TestAWindowThatIsClosedDrainsALiveRun(t *testing.T) {
	testtool.Concurrent(t)
	t.Parallel()
	w := newWorld(t)
	s, release := w.running()
	s.shows("CheckoutRole")
	owner := w.status().Lock.Owner
	s.must("kill-pane")
	w.untilDraining()
	release()
	w.until("the process has ended", func() bool { return store.Alive(owner) == resource.No })
	w.drained()
}

// Suspending restores the terminal. Resuming redraws the same state at the new size.
// This test cannot run under the race detector: on resume, bubbletea v2.4.2 sets its terminal again (initInput) while
// its own resize listener reads it.
func TestTheInterfaceIsSuspendedAndResumed(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	w.crash()
	s := w.terminal(80, 24)
	s.command("reclaim")
	s.shows("3 uncertain")
	s.turnsMouseOn()
	s.press("R")
	s.shows("2 need you")
	for _, size := range [][2]int{{120, 40}, {80, 24}} {
		s.press("C-z")
		s.shows("Stopped")
		s.sane()
		s.must("resize-window", "-x", fmt.Sprint(size[0]), "-y", fmt.Sprint(size[1]))
		s.command("fg")
		s.shows("2 need you", "─ CheckoutApi")
		s.until("is as wide as the terminal", s.text, func(text string) bool {
			return regexp.MustCompile(fmt.Sprintf(`\n╰.{%d}╯\n`, size[0]-2)).MatchString(text)
		})
		s.await(func() string {
			return s.must("display-message", "-p", "alternate screen and mouse: #{alternate_on}#{mouse_any_flag}")
		}, "mouse: 11")
	}
	s.press("q")
	s.shows("3 uncertain")
	s.press("q")
	s.restored(0)
}

func TestALiveRunIsNotSuspended(t *testing.T) {
	testtool.Concurrent(t)
	t.Parallel()
	w := newWorld(t)
	s, release := w.running()
	s.press("C-z")
	s.shows("Not while")
	release()
	s.shows("deployed: 4 of 4")
}
