package app

import (
	"testing"
	"time"

	"reclaim/engine/plan"
	"reclaim/engine/recovery"
)

func planOfOne(it plan.Item) func(*backend) {
	return func(b *backend) {
		b.plan = planOf(free, shop)
		b.plan.Items = []plan.Item{it}
	}
}

func TestAKeyPlansTheAdoptionOfAForeignObject(t *testing.T) {
	o := at(StartPlan, planOfOne(plan.Item{ID: "Logs", Gen: 1, Action: plan.Blocked, Reason: plan.Foreign, Physical: "theirs",
		Detail: "theirs exists; to take it over: --adopt Logs=theirs"}))(t)
	o.sees("A plans its adoption")
	o.seesNot("--adopt")
	o.press("A")
	if asked, shown := o.b.replanned.Items[0].Action, o.b.plan.Items[0].Action; asked != plan.Adopt || shown != plan.Blocked {
		t.Errorf("asked for %s, and the old plan says %s", asked, shown)
	}
}

func TestThePlanRefreshesOnceWhenACountdownEnds(t *testing.T) {
	f := &recovery.Finding{Until: newBackend().Now().Add(time.Hour)}
	o := at(StartPlan, planOfOne(plan.Item{ID: "Logs", Gen: 1, Action: plan.Wait, Finding: f}))(t)
	for _, want := range []int{0, 1, 1} {
		if o.send(ageMsg{}); len(o.b.replans) != want {
			t.Fatalf("%d refreshes, want %d", len(o.b.replans), want)
		}
		f.Until = o.b.Now().Add(-time.Second)
	}
}

func TestRecoveryRefreshesOnceWhenACountdownEnds(t *testing.T) {
	looks := 0
	o := at(StartRecovery, func(b *backend) {
		list := must(told[[]recovery.Finding](killed, "Findings", shop, true))
		list[0].Until = b.Now().Add(-time.Second)
		b.findings = func(look bool) []recovery.Finding {
			if look {
				looks++
			}
			return list
		}
	})(t)
	o.send(ageMsg{})
	o.send(ageMsg{})
	if looks != 1 {
		t.Errorf("%d refreshes, want 1", looks)
	}
}
