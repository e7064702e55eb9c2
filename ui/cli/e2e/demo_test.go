package e2e

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"

	"reclaim/engine/support/lists"
	"reclaim/providers/awssim"
)

var hintedKey = regexp.MustCompile(`demo \d/3 .*[Pp]ress (\S+) to\b.*\. [─╯]`)

// A tourist takes the demo's tour, and presses only what the screen tells them to.
type tourist struct {
	*screen
	keys int
}

// reads waits for a screen with some evidence, and presses the key that its hint names.
func (u *tourist) reads(evidence ...string) (key string) {
	u.w.t.Helper()
	text := u.until(fmt.Sprintf("shows %q and a whole hint", evidence), u.text, func(text string) bool {
		lacks := func(part string) bool { return !strings.Contains(text, part) }
		return hintedKey.MatchString(text) && !slices.ContainsFunc(evidence, lacks)
	})
	u.keys++
	key = hintedKey.FindStringSubmatch(text)[1]
	switch key {
	case "Y":
		u.answersYes()
	default:
		u.press(strings.NewReplacer("↓", "Down", "enter", "Enter").Replace(key))
	}
	return key
}

func TestStoryTheDemoLeadsThroughReviewRecoveryAndOrphans(t *testing.T) {
	t.Parallel()
	for _, size := range [][2]int{{80, 24}, {120, 35}} {
		t.Run(fmt.Sprintf("%dx%d", size[0], size[1]), func(t *testing.T) {
			t.Parallel()
			u := &tourist{screen: newSlowWorld(t).terminal(size[0], size[1])}
			u.command("reclaim demo")
			u.reads("demo 1/3", "2 items; deletes the table")
			u.reads("it is a rename", "to choose it")
			u.reads("was Carts", "select Charge")
			u.reads("BLOCKED", "UNVERIFIED", "blocked, 1 unverified", "Press D")
			u.reads("Deploy checkout?", "Press Y")

			u.reads("demo 2/3", demoStory, "3 uncertain", "colleague")
			u.reads("2 need you", "which is yours?", "checkout-loadtest")
			if strings.Contains(u.shows("enter choose", "Press "), "to select") { // The copy may come first.
				u.key("Down", "Press enter")
			}
			u.reads("This one matches the request")
			u.reads("That API matches the request")
			u.reads("yours, but path differs", "reclaim or replace?", "/shop/", "cannot be changed in place. Press")
			u.reads(`select "replace it"`)
			u.reads("Nothing uses the role yet")
			u.reads("✓ replace it", "select AccessLogs")
			u.reads("It has your deploy's tag", "Press P")
			u.reads("Recover checkout?", "Press Y")
			u.reads("reclaimed AccessLogs, CheckoutApi; replaced RefundRole", "Plan: 1 edit", "CheckoutStage")
			u.reads("Deploy checkout?", "Press Y")
			u.reads("demo 3/3", "deployed: 1 of 1 edit")

			u.reads("3 creating records", "not created", "cannot tell", "exists, yours", "probably a copy", "select Logs")
			u.reads("select PreviewApi")
			u.reads("A creating record", "to answer")
			u.reads("Reclaim remembers the request")
			u.reads("select Worker")
			u.reads("select Coupons")
			u.reads("3 items; retained", "Its 3 items stay")
			u.reads("You did not choose this API")
			u.reads("It stays as it is. Press")
			u.reads("Press A")
			u.reads("The preview is ticked")
			u.reads("DELETES 1", "LETS GO 2", "Press Y")
			u.shows("Tour complete", "Saved data", "Left alone")
			if u.keys > 30 {
				t.Errorf("the tour took %d keys", u.keys)
			}
			u.key("q", "To return to the demo")
			u.restored(0)

			u.w.wantsCloudAfterTour()
			u.command("cd reclaim-demo && reclaim sim --state cloud.json -- reclaim plan checkout.yaml --detailed-exitcode; echo plan=$?=")
			u.shows("plan=0=")
		})
	}
}

func (w *world) wantsCloudAfterTour() {
	w.t.Helper()
	cloud, err := awssim.New(awssim.Config{StateFile: w.path("reclaim-demo/cloud.json")})
	must(w.t, err)
	state := cloud.State()
	must(w.t, cloud.Close())
	got := slices.Concat(
		lists.Map(state.Apis, func(a *awssim.Api) string {
			return fmt.Sprint("API ", a.Name, " ", a.Cors.AllowOrigins, " ", len(a.Stages))
		}),
		lists.Map(state.Roles, func(r *awssim.Role) string { return "role " + r.Path + withoutSuffix(r.Name) }),
		lists.Map(state.Tables, func(t *awssim.Table) string { return "table " + withoutSuffix(t.Name) }),
	)
	slices.Sort(got)
	want := []string{
		"API checkout [https://a.test] 1", "API checkout-loadtest [https://b.test] 0",
		"role /checkout-ChargeRole", "role /shop/checkout-RefundRole",
		"table checkout-Carts", "table checkout-Coupons",
	}
	if !slices.Equal(got, want) {
		w.t.Errorf("the cloud has %q, want %q", got, want)
	}
}

// withoutSuffix removes the random end of a generated name.
func withoutSuffix(name string) string { return name[:strings.LastIndex(name, "-")] }

// The killed UI has changed the terminal's modes, and the second UI would take those for the ones to restore.
func TestTheDemoRestoresTheTerminalAfterItsKill(t *testing.T) {
	t.Parallel()
	s := newSlowWorld(t).terminal(80, 24)
	s.command("reclaim demo")
	s.shows("Press enter")
	s.turnsMouseOn()
	s.chooses("it is a rename")
	s.shows("was Carts")
	s.confirms()
	s.shows(demoStory)
	s.key("q", "To return to the demo")
	s.restored(0)
}
