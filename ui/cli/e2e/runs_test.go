package e2e

import (
	"testing"
)

// The interface that is opened while another process deploys shows that run as it goes on, and its end; the run itself is
// neither slowed nor touched by it.
func TestADeployOfAnotherProcessIsWatchedInTheInterface(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	s := w.terminal(80, 24)
	p, release := w.waiting()
	s.command("reclaim")
	s.shows("* 1 running", "checkout@"+scope, "is running", "CheckoutRole: create (", "enter watches it")
	s.press("Enter")
	s.shows("watching: ", "watched", "* create      CheckoutRole", ". waits       Settings", "same as: reclaim status checkout --follow")
	s.press("q") // left, and back again: it is followed from its beginning
	s.shows("* 1 running")
	s.press("w")
	s.shows("watching: ", "* create      CheckoutRole")
	release()
	s.shows("The run has ended", "ended, exit 0", "4 of 4 settled", "4 done")
	if code := p.wait(); code != 0 {
		t.Errorf("the deploy exits %d\n%s", code, p.stderr.String())
	}
	s.press("q")
	s.shows("= settled", "hold: none", "last run: deploy e-")
	s.press("q")
	s.restored(0)
}

// A run that is killed while it is watched is said to be dead, and the way on is one key.
func TestAWatchedDeployThatIsKilledLeadsToItsRecovery(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	s := w.terminal(80, 24)
	p, _ := w.waiting()
	s.command("reclaim")
	s.shows("* 1 running")
	s.press("Enter")
	s.shows("* create      CheckoutRole")
	p.kill()
	s.shows("died", "is dead, and left its hold", "? create      CheckoutRole", "cut off", "next: reclaim recover checkout --take-hold e-", "R recover")
	s.press("R")
	s.shows("recover › checkout@"+scope, "CheckoutRole", "is dead")
	s.press("q", "q")
	s.shows("? 1 uncertain", "* 1 held")
	s.press("C-c")
	s.restored(0)
}

// What ran is listed with its steps, shown again from its events, and taken back by a plan of its own, all by keys.
func TestWhatRanIsShownAgainAndRolledBackByKeys(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	s := w.terminal(80, 24)
	w.example("checkout.yaml")
	w.exits(0, "deploy", "checkout.yaml", "--yes", "--scope", scope)
	s.command("reclaim")
	s.shows("= settled")
	s.press("h")
	s.shows("+ done     e-", "deploy", "4 done", "by        ", "state:persist:")
	s.press("p")
	s.shows("replay › e-", "ended, exit 0", "4 of 4 settled")
	s.press("Home")
	s.shows("event 0 of ", "before the first event")
	s.press("Right")
	s.shows("event 1 of ", "deploy began: 4 resources", "0 of 4 settled")
	s.press("Space")
	s.shows("4 of 4 settled", "ended, exit 0")
	s.press("q")
	s.shows("history › checkout")
	changes := w.changes()
	s.press("B")
	s.shows("4 delete", "rollback ", "approved 0 of the 4")
	if w.changes() != changes {
		t.Errorf("%d changing calls were sent by looking", w.changes()-changes)
	}
	s.press("q")
	s.shows("history › checkout")
	s.press("q")
	s.shows("= settled")
	s.press("t")
	s.shows("2 of the local disk", "a second create would make a duplicate")
	s.press("q", "q")
	s.restored(0)
}
