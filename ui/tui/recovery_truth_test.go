package tui

import (
	"fmt"
	"math/rand/v2"
	"os"
	"reflect"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"reclaim/engine/app/repair"
	"reclaim/engine/enginetest/testtool"
	"reclaim/engine/model/record"
	"reclaim/engine/support/command"
	"reclaim/engine/support/lists"
	"reclaim/ui/tui/widget"
)

// A killedCommand follows the first release of writeEveryAction.
type killedCommand struct {
	name    string
	prepare func(*world) command.Invocation
}

var killedCommands = []killedCommand{
	{"deploy", func(w *world) command.Invocation { return w.secondRelease(releaseVariant{}) }},
	{"failing", func(w *world) command.Invocation { return w.secondRelease(releaseVariant{fails: true}) }},
	{"rollback", func(w *world) command.Invocation {
		began := time.Now()
		w.runUntil(noKill, w.secondRelease(releaseVariant{fails: true, reversible: true}))
		time.Sleep(time.Hour)
		return command.ReleaseRollback(w.runSince(began).ID)
	}},
	{"destroy", func(*world) command.Invocation { return wholeApp(command.Destroy) }},
}

// A kill is one occasion at which a command dies.
type kill struct {
	killedCommand
	occasion int
	isLate   bool       // AWS has time to finish before anybody looks
	goal     cloudTruth // the cloud after the same command without a kill
}

// A subtest's name has the command and the occasion, so -run and RAPID_SEED repeat a failure.
func TestEveryRowIsTrueAfterAnyKill(t *testing.T) {
	const killsIfShort = 30
	t.Logf("RAPID_SEED=%d", testtool.Seed())
	dice := rand.New(rand.NewPCG(testtool.Seed(), 0))
	seen := map[string]bool{}
	var kills []kill
	for _, c := range killedCommands {
		inShortWorld(t, func(w *world) {
			whole := w.play(kill{killedCommand: c, occasion: noKill})
			whole.goal = whole.cloudNow()
			whole.checkSteps(false, seen)
			t.Logf("%s has %d occasions", c.name, whole.occasions)
			for n := range whole.occasions {
				kills = append(kills, kill{killedCommand: c, occasion: n + 1, isLate: dice.IntN(2) == 0, goal: whole.goal})
			}
		})
	}
	played := 0
	for _, k := range testtool.Sample(t, len(kills)/killsIfShort, kills) {
		t.Run(fmt.Sprint(k.name, "-", k.occasion), func(t *testing.T) {
			played++
			inShortWorld(t, func(w *world) { w.play(k).check(seen) })
		})
	}
	if played < len(kills) {
		return
	}
	for _, action := range []repair.StepAction{repair.StepCreate, repair.StepUpdate, repair.StepDelete, repair.StepRetain,
		repair.StepMove, repair.StepRestore} {
		for _, state := range []repair.StepState{repair.StepDone, repair.StepNotStarted} {
			if !seen[fmt.Sprint(action, state)] {
				t.Errorf("no %s was ever %s", action, state)
			}
		}
	}
}

// aftermath is the world after a kill.
type aftermath struct {
	*world
	kill
	occasions int
	run       *record.Execution
	atStart   cloudTruth
	cloudNow  func() cloudTruth
}

func (w *world) play(k kill) *aftermath {
	w.writeEveryAction(1, releaseVariant{})
	w.runUntil(noKill, wholeApp(command.Deploy))
	firstRelease := len(w.cloud.Log())
	time.Sleep(time.Hour)
	inv := k.prepare(w)
	before := len(w.cloud.Log())
	a := &aftermath{world: w, kill: k, cloudNow: func() cloudTruth { return w.truth(firstRelease, before) }}
	a.atStart = a.cloudNow()
	began := time.Now()
	a.occasions = w.runUntil(k.occasion, inv)
	a.run = w.runSince(began)
	if k.isLate {
		time.Sleep(time.Hour)
	}
	return a
}

func (a *aftermath) check(seen map[string]bool) {
	sent := len(a.cloudNow().calls)
	stored := a.checkSteps(false, seen)
	checked := a.checkSteps(true, seen)
	a.must(os.RemoveAll(".reclaim/events"))
	if again := a.steps(false); !reflect.DeepEqual(again, stored) {
		a.Errorf("without events, the steps are\n%+v\ninstead of\n%+v", again, stored)
	}
	if a.run.Plan != "" { // Otherwise the command died in its first move, and only has locks.
		a.checkScreen(checked)
	}
	if calls := a.cloudNow().calls; len(calls) > sent {
		a.Errorf("looking has sent %v", calls[sent:])
	}
}

func (a *aftermath) steps(check bool) []repair.Step {
	steps, err := a.as("dev").Repair.StepStates(a.Context(), a.run, check)
	a.must(err)
	return steps
}

func objectOfStep(s repair.Step) objectID { return objectID{subjectOf(s.ID), s.Gen} }

// callOfStep returns the kind of call that a step sends. It is zero for a step that only changes the store.
func callOfStep(s repair.Step) changingCall {
	if !slices.Contains([]repair.StepAction{repair.StepCreate, repair.StepUpdate, repair.StepDelete}, s.Action) {
		return changingCall{}
	}
	return changingCall{subjectOf(s.ID), s.Action == repair.StepDelete}
}

// checkSteps compares the states with the cloud, and notes them in seen.
func (a *aftermath) checkSteps(check bool, seen map[string]bool) []repair.Step {
	steps := a.steps(check)
	cloud := a.cloudNow()
	for _, call := range cloud.calls {
		if !slices.ContainsFunc(steps, func(s repair.Step) bool { return callOfStep(s) == call && s.State.HasStarted() }) {
			a.Errorf("check=%v: no step has started for the call %+v", check, call)
		}
	}
	for _, s := range steps {
		seen[fmt.Sprint(s.Action, s.State)] = true
		if !a.isTrue(s, cloud, check) {
			a.Errorf("check=%v: the %s of %s/%d is not %s (%s): %+v", check, s.Action, s.ID, s.Gen, s.State, s.Reason, cloud)
		}
	}
	unknown := lists.Filter(steps, func(s repair.Step) bool { return s.State == repair.StepUnknown })
	if stacks := lists.GroupBy(unknown, func(s repair.Step) record.StackID { return s.Stack }); len(unknown) > len(stacks) {
		a.Errorf("check=%v: a stack has only one step under way, but these are unknown: %+v", check, unknown)
	}
	return steps
}

func (a *aftermath) isTrue(s repair.Step, cloud cloudTruth, check bool) bool {
	id := objectOfStep(s)
	wasSent := cloud.wasSent(callOfStep(s))
	switch s.State {
	case repair.StepNotStarted, repair.StepLeftOut:
		return !wasSent
	case repair.StepRunning:
		return wasSent && cloud.busy[id.subject]
	case repair.StepFailed:
		return wasSent && cloud.failed[id.subject]
	case repair.StepUnknown:
		wasUnderWay := a.occasion != noKill && (!wasSent || cloud.calls[len(cloud.calls)-1] == callOfStep(s))
		return wasUnderWay && (!check || !a.hasRequestID(s))
	case repair.StepDone:
		return a.hasEffect(s, cloud)
	}
	return false
}

func (a *aftermath) hasEffect(s repair.Step, cloud cloudTruth) bool {
	id := objectOfStep(s)
	switch s.Action {
	case repair.StepDelete, repair.StepForget:
		return !cloud.has(id)
	case repair.StepCreate, repair.StepUpdate:
		return a.isLive(id, cloud)
	case repair.StepRetain:
		return cloud.has(id) && a.recordOf(s) == nil
	default:
		return cloud.has(id) && a.recordOf(s) != nil
	}
}

// isLive reports whether an object is as the whole command would have left it.
func (a *aftermath) isLive(id objectID, cloud cloudTruth) bool {
	return cloud.has(id) && cloud.settings[id] == a.goal.settings[id] && !cloud.failed[id.subject]
}

func (a *aftermath) recordOf(s repair.Step) (found *record.Record) {
	a.must(a.store.Read(a.Context(), func(v record.View) error {
		r, exists, err := v.Record(s.Stack, s.ID, s.Gen)
		if exists {
			found = &r
		}
		return err
	}))
	return found
}

func (a *aftermath) hasRequestID(s repair.Step) bool {
	r := a.recordOf(s)
	return r != nil && (r.AwaitsOutcome() || r.InFlight.DeleteAccepted())
}

// checkScreen opens the recovery, and reads each row with its pane.
func (a *aftermath) checkScreen(steps []repair.Step) {
	u := a.open("")
	u.m.openRecovery(a.run.Stack, "")
	u.send(step(func() {})) // Any message starts the screen's reads.
	screen := u.settle().m.top().(*recoveryScreen)
	cloud := a.cloudNow()
	var shown []repair.Step
	var heading string
	for _, row := range screen.list.Rows() {
		if row.Key == "" {
			heading = row.Name
			continue
		}
		screen.list.Seek(1, func(other *widget.Row) bool { return other.Key == row.Key })
		shown = append(shown, a.checkRow(heading, row, screen.frame().Detail, steps, cloud)...)
	}
	for _, s := range steps {
		isSame := func(other repair.Step) bool { return stepKey(&other) == stepKey(&s) && other.State == s.State }
		if !slices.ContainsFunc(shown, isSame) {
			a.Errorf("the screen lacks the %s of %s/%d", s.Action, s.ID, s.Gen)
		}
	}
	if a.Failed() {
		a.Log("\n" + u.size(120, 35).screen())
	}
}

// checkRow checks the words of a row and of its pane, and returns the steps that they show.
func (a *aftermath) checkRow(heading string, row widget.Row, pane widget.Detail, steps []repair.Step,
	cloud cloudTruth) (shown []repair.Step) {
	switch data := row.Data.(type) {
	case []*topic:
		f := data[0].finding
		a.checkWords(row.Text, objectID{subjectOf(f.ID), f.Gen}, cloud)
		return lists.Filter(steps, func(s repair.Step) bool { return s.ID == f.ID && s.Gen == f.Gen })
	case *editRow:
		a.checkWords(heading+" "+row.Text, objectOfStep(*data.parts[0].step), cloud)
		for i, p := range data.parts {
			text := strings.Join(lists.Map(pane.Body[i].Spans, func(s widget.Span) string { return s.Text }), " ")
			a.checkWords(text, objectOfStep(*p.step), cloud)
			shown = append(shown, *p.step)
		}
	}
	return shown
}

// claims matches the words that state a fact about an object, with a preceding word that negates or weakens them.
var claims = regexp.MustCompile(`\b(not |being |been |partly )?(created|live|deleted|lost|still)\b`)

func (a *aftermath) checkWords(text string, id objectID, cloud cloudTruth) {
	isGone := a.atStart.has(id) && !cloud.has(id)
	facts := map[string]bool{
		"created":     cloud.has(id),
		"not created": !cloud.has(id),
		"live":        a.isLive(id, cloud),
		"deleted":     isGone,
		"not deleted": cloud.has(id),
		"lost":        isGone,
		"still":       cloud.has(id) && cloud.settings[id] == a.atStart.settings[id],
	}
	for _, claim := range claims.FindAllString(strings.ToLower(text), -1) {
		if isTrue, isFact := facts[claim]; isFact && !isTrue {
			a.Errorf("%q is not true of %v: %s", claim, id, text)
		}
	}
}
