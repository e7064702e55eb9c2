package e2e

import (
	"regexp"
	"testing"
)

var askedName = regexp.MustCompile(`To confirm, type (\S+)`)

// approves presses a key that asks for a resource's name, and types that name.
func (s *screen) approves(key string) {
	s.w.t.Helper()
	s.command(askedName.FindStringSubmatch(s.key(key, "To confirm, type", "Type the name"))[1])
}

func TestStoryTheDemoLeadsThroughRecoveryReviewAndOrphans(t *testing.T) {
	t.Parallel()
	s := newSlowWorld(t).terminal(80, 24)
	s.command("reclaim demo")
	s.shows(demoStory, "demo 1/3", "Press enter")
	s.key("Enter", "reclaim the first", "Press 1")
	s.key("1", "Press ↓")
	s.key("Down", "Press 4")
	s.approves("4")
	s.shows("Press P")
	s.confirmsAfter("P")

	s.shows("Plan: ", "demo 2/3", "Press ↓")
	s.key("Down", "Press K")
	s.key("K", "DRIFT THAT STAYS")
	s.key("Home", "Press space")
	s.approves("Space")
	s.shows("128 → 512", "BLOCKED", "UNVERIFIED", "Press D")
	s.confirms()
	s.shows("deployed: ", "demo 3/3", "press o")

	s.key("o", "PreviewApi", "Press ↓")
	s.key("Down", "3 delete it", "Press ↑")
	s.key("Up", "Press X")
	s.confirmsAfter("X")
	s.shows("Destroy: ", "Press D")
	s.confirms()
	s.shows("type preview")
	s.command("preview")
	s.shows("destroyed", "That was the tour")
	s.key("C-c", "To return to the demo")
	s.restored(0)

	s.command("cd reclaim-demo && reclaim sim --state cloud.json -- reclaim plan checkout.yaml --keep-drift Receipts --detailed-exitcode; echo plan=$?=")
	s.shows("plan=0=")
}
