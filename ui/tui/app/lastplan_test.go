package app

import (
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"reclaim/engine/plan"
	"reclaim/engine/record"
	"reclaim/ui/tui/screen"
)

// Nobody approves again what was done: the plan says which run carried it out and how that ended, and every key that approves says the same.
func TestAPlanThatWasCarriedOutInvitesNothing(t *testing.T) {
	const ran = "his plan was run by execution e-d798c9bf, exit 3: 1 done, 1 uncertain"
	o := at(StartPlan, lost)(t)
	o.size(120, 40)
	o.sees("t"+ran+"; l makes a new one", "was run:")
	o.seesNot("approved 0")
	for _, key := range []string{"A", "B", "D", "space", "g"} {
		o.press(key)
		o.sees("T" + ran)
		o.press("up")
		o.seesNot("T" + ran)
	}
	o.press("l") // a look makes a plan of its own, whatever ran before
	o.seesNot(ran)
	if o.b.changed() != 0 {
		t.Error("something was changed")
	}
}

// What a run that did not end left is for R; what somebody carries out now is watched.
func TestAPlanThatIsBeingCarriedOutSaysByWhom(t *testing.T) {
	for alive, want := range map[string]string{
		"running":        "this plan is being run by execution e-29cbf1b1; w on the stacks screen follows it",
		"dead (boot id)": "this plan was run by execution e-29cbf1b1, which holds the stack and has not ended; R steps through what it left",
	} {
		b := newBackend()
		b.holder(alive)
		b.plan = planOf(running, shop)
		o := operate(t, b, Options{Start: StartPlan, Stack: shop, Theme: "none"})
		o.size(160, 40)
		o.sees(want)
	}
}

// A destroy that was planned and not carried out is said before it is opened, and is no dead end: l leads back to the template. A rollback
// that was asked for just now stays one.
func TestADestroyThatWasLeftLeadsBackToTheTemplate(t *testing.T) {
	o := at(StartStacks, destroying)(t)
	o.on("refunds-prod")
	o.sees("the last plan is a destroy of 3, not carried out", "goes back to a plan of")
	o.press("enter")
	o.sees("approved 0 of the 3 that can run", "l goes back to the template")
	o.b.plan = nil
	o.press("l")
	o.sees("This is a plan of the template again, and not the destroy")

	o = at(StartStacks, nil, append([]string{"h"}, down(4, "B")...)...)(t)
	o.press("l")
	if d := cmp.Diff([]plan.Verb{plan.VerbRollback}, o.b.replans); d != "" {
		t.Errorf("of the rollback: %s", d)
	}
}

// A destroy that went wrong is tried again, and one that is done leads back to the template.
func TestWhatALookMakesAfterADestroy(t *testing.T) {
	for why, c := range map[string]struct {
		exit int
		want plan.Verb
	}{
		"it is done":    {0, plan.VerbDeploy},
		"it went wrong": {1, plan.VerbDestroy},
	} {
		o := at(StartPlan, func(b *backend) {
			destroying(b)
			history := must(b.History(t.Context(), refunds))
			history.Runs = []record.Execution{{ID: "e-9", Verb: "destroy", Plan: b.plan.Fingerprint, Began: b.clock, Ended: b.clock, Exit: c.exit}}
			b.history = func() (screen.History, error) { return history, nil }
		}, "l")(t)
		if d := cmp.Diff([]plan.Verb{c.want}, o.b.replans); d != "" {
			t.Errorf("%s: %s", why, d)
		}
	}
}

// Keys that would do nothing are not offered.
func TestBulkApprovalIsOfferedWhereThereIsSomeOfIt(t *testing.T) {
	at(StartPlan, nil)(t).sees("A approves one, B all ordinary ones")
	o := at(StartPlan, destroying)(t)
	o.seesNot("B all")
	o.press("D")
	o.sees("Nothing is approved. A approves the line under the cursor.")
	o.seesNot("B all")
}

// What to do next stands at the end of a notice, and is never cut off on a usual screen. The list keeps its lines.
func TestANoticeIsReadToItsEnd(t *testing.T) {
	o := at(StartPlan, held, down(4, "A", "D")...)(t)
	o.sees("─ Held by execution e-29cbf1b1. R steps through what it left, and takes the\n  hold.\n", "approved 1 of the 3")
	o.r.notice = strings.Repeat("word ", 100)
	lines := strings.Split(strings.TrimSuffix(o.screen(), "\n"), "\n")
	if len(lines) != 24 || !strings.HasPrefix(lines[20], "─ word") || !strings.HasSuffix(lines[22], "…") {
		t.Errorf("want three lines and a mark:\n%s", o.screen())
	}
}

// A name wins over what only speaks of it: enter opens what was typed.
func TestANameInThePaletteWins(t *testing.T) {
	o := at(StartPlan, nil, ":", "stacks")(t)
	o.sees(" > stacks ")
	o.press("enter")
	o.sees("4 stacks")
	o.press(":")
	o.write("stacks")
	o.press("enter")
	o.sees("This is the stacks screen.")
	o.press(":")
	o.write("look")
	o.sees(" > look  ") // of another screen, and its name for all that
}

func TestAnotherPlanOfTheStackIsOnlyANote(t *testing.T) {
	b := newBackend()
	b.plan = planOf(free, shop)
	b.plan.Template.Path = "shop/mine.yaml"
	o := operate(t, b, Options{Start: StartPlan, Stack: shop, Theme: "none"})
	o.size(160, 40)
	theirs := *b.plan
	theirs.Fingerprint, theirs.Template.Path = "other", "old/theirs.yaml"
	b.plan = &theirs
	o.send(screen.Shown{})
	o.sees("─ shop/mine.yaml", "note: somebody made another plan of this stack meanwhile: deploy old/theirs.yaml")
}
