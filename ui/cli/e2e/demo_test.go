package e2e

import "testing"

func TestStoryTheDemoLeadsThroughReviewRecoveryAndOrphans(t *testing.T) {
	t.Parallel()
	s := newSlowWorld(t).terminal(80, 24)
	s.command("reclaim demo")
	s.shows("renamed to Baskets?", "demo 1/3", "Press 1")
	s.key("1", "was Carts", "Press ↓")
	s.key("Down", "128 → 512", "BLOCKED", "UNVERIFIED", "Press D")
	s.confirms()

	s.shows(demoStory, "2 uncertain", "demo 2/3", "Press enter")
	s.key("Enter", "reclaim it", "Press 4")
	s.key("4", "Press P")
	s.confirmsAfter("P")
	s.shows("CheckoutStage", "Press D")
	s.confirms()
	s.shows("deployed: ", "demo 3/3", "press o")

	s.key("o", "PreviewApi", "Press ↓")
	s.key("Down", "Press 3")
	s.key("3", "Press D")
	s.confirms()
	s.shows("cleaned up", "That was the tour")
	s.key("C-c", "To return to the demo")
	s.restored(0)

	s.command("cd reclaim-demo && reclaim sim --state cloud.json -- reclaim plan checkout.yaml --detailed-exitcode; echo plan=$?=")
	s.shows("plan=0=")
}

// The killed UI has changed the terminal's modes, and the second UI would take those for the ones to restore.
func TestTheDemoRestoresTheTerminalAfterItsKill(t *testing.T) {
	t.Parallel()
	s := newSlowWorld(t).terminal(80, 24)
	s.command("reclaim demo")
	s.shows("Press 1")
	s.key("m", "Mouse on")
	s.key("1", "was Carts")
	s.confirms()
	s.shows(demoStory)
	s.key("q", "To return to the demo")
	s.restored(0)
}
