package app

import (
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"reclaim/engine/recovery"
)

// What is beyond doubt is chosen together, when its number is typed; everything else stays with the operator.
func TestBulkChoosesOnlyWhatIsBeyondDoubt(t *testing.T) {
	b := newBackend()
	b.at(killed)
	b.findings = func(look bool) []recovery.Finding {
		list := findings(look)
		more := list[0]
		more.ID, more.Facts, more.Rev = "OrdersRole2", "facts-role2", 9
		return append(list, more)
	}
	o := operate(t, b, Options{Start: StartRecovery, Stack: shop, Theme: "none"})
	o.press("B")
	o.sees("No record without a choice is beyond doubt") // nothing was looked at yet
	o.press("l", "B")
	o.sees("Choose for 2 records", "Type 2 and press enter", "OrdersRole2")
	o.seesNot("reclaim  OrdersApi")
	o.press("B", "enter")
	o.sees("not the same")
	o.press("backspace", "2", "enter")
	o.sees("decided 2 of 4", "record 2 of 4")
	o.press("n", "n", "U") // the record on the screen has a choice of its own
	o.sees("Taken back: reclaim of OrdersRole2", "decided 1 of 4")
	if b.changed() != 0 {
		t.Error("a choice changed something")
	}
	if got := o.r.top().Command(); !strings.HasSuffix(got, "--decide OrdersRole=reclaim:"+findings(true)[0].Physical) {
		t.Errorf("same as: %s", got)
	}
}

// The last choice is undone from wherever the operator is by then.
func TestTheLastChoiceIsUndoneFromTheNextRecord(t *testing.T) {
	o := at(StartRecovery, held, "l", "C", "down", "C")(t)
	o.sees("record 3 of 3", "decided 2 of 3")
	o.press("U")
	o.sees("Taken back: reclaim of OrdersApi", "record 2 of 3", "decided 1 of 3")
	o.press("n", "U")
	o.sees("Taken back: reclaim of OrdersRole", "record 1 of 3", "decided 0 of 3")
	o.press("U")
	o.sees("Nothing to take back here")
}

// What happened is told from the hold to the looks; where there is no room, the create itself is what stays.
func TestTimelineTellsOfHoldCrashAndLooks(t *testing.T) {
	o := at(StartRecovery, held, "l")(t)
	o.size(120, 40)
	want := []string{"hold taken by " + dead().Execution + ": deploy, ops on ci-7, pid 48213", "intent written", "attempt 1 going out; no answer recorded",
		"crash: pid 48213 is dead", "look: GetRole: " + findings(true)[0].Physical}
	var got []string
	for _, l := range strings.Split(o.screen(), "\n") {
		for _, w := range want {
			if strings.Contains(l, w) {
				got = append(got, w)
			}
		}
	}
	if d := cmp.Diff(want, got); d != "" {
		t.Errorf("%s\n%s", d, o.screen())
	}
	o.size(80, 20)
	o.sees("attempt 1 going out")
	o.seesNot("look: GetRole")
	o = at(StartRecovery, nil, "l")(t) // no hold: nothing is said to have crashed
	o.size(120, 40)
	o.seesNot("crash")
	o.b.holder("running")
	o.press("l")
	o.sees("hold taken by " + dead().Execution)
	o.seesNot("crash")
}

// Zoomed, all of the evidence is on a small screen, and still the choice that C takes.
func TestZoomedEvidenceKeepsTheChoice(t *testing.T) {
	first, second := copied()
	o := at(StartRecovery, held, "l", "n")(t)
	o.sees("+3 neutral; enter shows all", "reclaim 2 "+second)
	o.press("z", "down")
	o.sees("not shown equal to what was sent", ">  reclaim 1 "+first)
	o.seesNot("enter shows all")
	o.seesNot("reclaim 2 " + second)
	o.press("down")
	o.sees(">  reclaim 2 " + second)
	o.press("enter", "z") // from a page, it is the stepper that is zoomed
	o.sees(">  reclaim 2 "+second, "VERDICT  ambiguous")
	o.press("z")
	o.sees("reclaim 1 " + first)
}

// What was being read is there again, when the screen is opened again; what was chosen is not.
func TestRecoveryIsOpenedAgainAsItWasLeft(t *testing.T) {
	o := at(StartStacks, held, "R", "l", "n", "z", "down", "C", "p", "d")(t)
	first, second := copied()
	o.sees("CANDIDATES", "1  "+first)
	o.press("esc", "d", "esc", "q")
	o.sees("Leave and drop 1 choice?")
	o.press("tab", "enter")
	o.b.clock = now.Add(time.Minute)
	o.press("R")
	o.sees("record 2 of 3", "decided 0 of 3", "looked 1m ago") // what was seen is older, not gone
	o.seesNot("reclaim 2 " + second)                           // still zoomed
	o.b.findings = func(look bool) []recovery.Finding {
		list := findings(look)
		list[1].Rev++
		return list
	}
	o.press("q", "R")
	o.sees("record 2 of 3", "not looked at yet") // the record moved: what was seen of it is void
}
