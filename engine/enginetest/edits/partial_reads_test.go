//go:build long

package edits

import (
	"fmt"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"pgregory.net/rapid"

	"reclaim/engine/enginetest/rig"
	"reclaim/engine/enginetest/seeded"
	"reclaim/engine/enginetest/testtool"
	"reclaim/engine/model/action"
	"reclaim/engine/plan"
	"reclaim/engine/support/lists"
)

// Where nobody has meddled, reading less must not change what is planned, also after a failure or a kill.
func TestAPlanThatReadsLessPlansTheSame(t *testing.T) { // S69
	t.Parallel()
	about := subject{kinds: catalog, mishaps: []mishapKind{killed}, rollbackEvery: 1}
	stories := rapid.Custom(about.drawStory)
	var drawn, compared int
	seeded.Check(t, func(rt *rapid.T) {
		s := stories.Draw(rt, "story")
		drawn++
		compared += len(lists.Filter(s, func(st step) bool { return !st.changesStack }))
		var difference string
		synctest.Test(t, func(*testing.T) { difference = compareReadings(s) })
		if difference != "" {
			rt.Fatalf("%s\n%s", difference, s)
		}
	})
	testtool.WantPlayed(t, "compared plans", compared, 2*drawn)
}

// compareReadings deploys a story's templates in turn, and returns the first difference between the plans of one, or "".
func compareReadings(s story) (difference string) {
	pl := &player{world: newWorld()}
	defer func() {
		pl.close()
		time.Sleep(rest) // Every timer runs out.
		if cause := recover(); cause != nil {
			difference = fmt.Sprintf("%v\n%s", cause, pl.log.String())
		}
	}()
	for i, step := range s {
		if step.changesStack {
			continue
		}
		time.Sleep(rest)
		if difference := pl.comparePlans(step.template); difference != "" {
			return fmt.Sprintf("step %d, %s", i+1, difference)
		}
		pl.deploy(step.template, step.mishap, nil, nil)
		if pl.lacksHandler() {
			pl.deploy(step.template, mishap{}, nil, nil)
		}
	}
	return ""
}

func (pl *player) comparePlans(t template) string {
	p := pl.start()
	defer p.end()
	full := pl.plan(p, t).Plan
	for _, it := range full.Items {
		if it.Action == action.Noop {
			continue
		}
		only := []string{it.ID}
		narrow := must(rig.Plan(p.ctx, p.App, rig.Request{Target: full.Template.Path, Only: only})).Plan
		if got, want := changesOf(must(narrow.Select(only))), changesOf(must(full.Select(only))); got != want {
			return fmt.Sprintf("--only %s plans\n%sand a full plan has\n%s", it.ID, got, want)
		}
	}
	p.Asked.NoRefresh = true
	if got, want := changesOf(pl.plan(p, t).Plan), changesOf(full); got != want {
		return fmt.Sprintf("--no-refresh plans\n%sand a full plan has\n%s", got, want)
	}
	return ""
}

func changesOf(p *plan.Plan) string {
	var text strings.Builder
	for _, it := range p.Items {
		if it.Action != action.Noop {
			fmt.Fprintln(&text, " ", it.Action, it.Ref(), it.Order, it.Needs, len(it.Calls), it.After, it.DeletesFirst)
		}
	}
	return text.String()
}
