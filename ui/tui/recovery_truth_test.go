package tui

import (
	"fmt"
	"math/rand/v2"
	"os"
	"reflect"
	"slices"
	"testing"
	"time"

	"reclaim/engine/app/repair"
	"reclaim/engine/app/stackinfo"
	"reclaim/engine/enginetest/testtool"
	"reclaim/engine/model/event"
	"reclaim/engine/model/record"
	"reclaim/engine/support/command"
	"reclaim/engine/support/lists"
)

// A secondCommand follows the first release of writeEveryAction.
type secondCommand struct {
	name    string
	prepare func(*world) command.Invocation
	cause   string // of its failure, if it fails without a mishap
}

var secondCommands = []secondCommand{
	{"deploy", func(w *world) command.Invocation { return w.secondRelease(releaseVariant{}) }, ""},
	{"failing", func(w *world) command.Invocation { return w.secondRelease(releaseVariant{fails: true}) }, "OutOfMemory"},
	{"custom", func(w *world) command.Invocation { return w.secondRelease(releaseVariant{seeds: true}) }, "migration crashed"},
	{"automatic", func(w *world) command.Invocation {
		inv := w.secondRelease(releaseVariant{fails: true, reversible: true})
		inv.OnFailure = "rollback"
		return inv
	}, "OutOfMemory"},
	{"rollback", func(w *world) command.Invocation {
		began := time.Now()
		w.runUntil(mishap{}, w.secondRelease(releaseVariant{fails: true, reversible: true}), nil)
		time.Sleep(time.Hour)
		return command.ReleaseRollback(w.runSince(began).ID)
	}, ""},
	{"destroy", func(*world) command.Invocation { return wholeApp(command.Destroy) }, ""},
}

// An incident is a command with the way in which it ends.
type incident struct {
	secondCommand
	mishap
	isLate    bool       // AWS has time to finish before anybody looks
	isWatched bool       // a colleague watches the command from its start
	goal      cloudTruth // the cloud after the same command without a mishap, and before any automatic rollback
}

// A subtest's name has the command, the ending and the occasion, so -run and RAPID_SEED repeat a failure.
func TestEveryRowIsTrueAfterAnyEnding(t *testing.T) {
	testtool.Long(t)
	const sharedKills = 25 // A deploy that will fail begins like one that will succeed.
	t.Logf("RAPID_SEED=%d", testtool.Seed())
	dice := rand.New(rand.NewPCG(testtool.Seed(), 0))
	seen := map[string]bool{}
	var incidents []incident
	for _, c := range secondCommands {
		inShortWorld(t, func(w *world) {
			whole := w.play(incident{secondCommand: c, isWatched: c.cause != ""})
			t.Logf("%s has these occasions: %v", c.name, whole.occasions)
			whole.goal = whole.cloudNow()
			if whole.undone != nil {
				whole.goal = whole.atStart
			}
			whole.check(seen)
			for _, end := range lists.SortedKeys(whole.occasions) {
				for n := range whole.occasions[end] {
					if end == killed && c.cause != "" && n < sharedKills {
						continue
					}
					incidents = append(incidents, incident{secondCommand: c, mishap: mishap{end, n + 1},
						isLate: dice.IntN(2) == 0, isWatched: dice.IntN(4) == 0, goal: whole.goal})
				}
			}
		})
	}
	played := 0
	for _, in := range incidents {
		t.Run(fmt.Sprint(in.name, "-", in.ending, "-", in.occasion), func(t *testing.T) {
			played++
			inShortWorld(t, func(w *world) { w.play(in).check(seen) })
		})
	}
	if played < len(incidents) {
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

// aftermath is the world after an incident.
type aftermath struct {
	*world
	incident
	occasions map[ending]int
	watcher   *user // may be nil

	// These describe the command or, once that has begun, its automatic rollback.
	run      *record.Run
	atStart  cloudTruth
	cloudNow func() cloudTruth
	undone   *aftermath // the deploy before the automatic rollback, or nil
}

func (w *world) play(in incident) *aftermath {
	w.writeEveryAction(1, releaseVariant{})
	w.runUntil(mishap{}, wholeApp(command.Deploy), nil)
	firstRelease := len(w.cloud.Log())
	time.Sleep(time.Hour)
	inv := in.prepare(w)
	a := &aftermath{world: w, incident: in}
	startNow := func() {
		before := len(w.cloud.Log())
		a.cloudNow = func() cloudTruth { return w.truth(firstRelease, before) }
		a.atStart = a.cloudNow()
	}
	startNow()
	if in.ending == undisturbed {
		a.checkWordsBeforeRun(w.openWith(&inv))
	}
	began := time.Now()
	a.occasions = w.runUntil(in.mishap, inv, func(run event.Began) {
		if in.isWatched && a.watcher == nil {
			a.watcher = w.open("").on(run.Stack.Name).press("w")
			a.checkWordsBeforeRun(a.watcher)
		}
		if run.Verb == record.VerbRollback && inv.RollsBack() {
			a.undone = new(*a)
			startNow()
		}
	})
	a.run = w.runSince(began)
	if a.undone != nil {
		a.undone.run = a.run
		a.run = lists.Where(w.runsSince(began), func(run *record.Run) bool { return run.Of != "" })[0]
	}
	if in.isLate {
		time.Sleep(time.Hour)
	}
	return a
}

func (a *aftermath) check(seen map[string]bool) {
	sent := len(a.cloudNow().calls)
	stored := a.checkSteps(false, seen)
	checked := a.checkSteps(true, seen)
	isOfPlan := a.run.Plan != "" // Otherwise the command ended in its first move.
	// A destroy that is cancelled in its last call leaves an empty stack, which needs nobody.
	isEmptied := a.run.Verb == record.VerbDestroy && a.ending == cancelled && !a.hasRecords()
	if isOfPlan && !isEmptied && (a.run.HasStoppedShort() || a.undone != nil) {
		a.checkScreen(checked)
	}
	a.must(os.RemoveAll(".reclaim/events"))
	if again := a.steps(false); !reflect.DeepEqual(again, stored) {
		a.Errorf("without events, the steps are\n%+v\ninstead of\n%+v", again, stored)
	}
	if calls := a.cloudNow().calls; len(calls) > sent {
		a.Errorf("looking has sent %v", calls[sent:])
	}
}

// hasRecords reports whether any stack still manages a resource.
func (a *aftermath) hasRecords() bool {
	stacks, err := a.as("dev").StackInfo.Stacks(a.Context())
	a.must(err)
	return slices.ContainsFunc(stacks, func(s stackinfo.Status) bool { return len(s.Counts) > 0 })
}

func (a *aftermath) steps(check bool) []repair.Step {
	steps, err := a.as("dev").Repair.StepStates(a.Context(), a.run, check)
	a.must(err)
	return steps
}

func objectOfStep(s repair.Step) objectID { return objectID{changedResource(s.ID), s.Gen} }

// callOfStep returns the kind of call that a step sends. It is zero for a step that only changes the store.
func callOfStep(s repair.Step) changingCall {
	if !slices.Contains([]repair.StepAction{repair.StepCreate, repair.StepUpdate, repair.StepDelete}, s.Action) {
		return changingCall{}
	}
	return changingCall{changedResource(s.ID), s.Action == repair.StepDelete}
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
		return cloud.failed[callOfStep(s)]
	case repair.StepUnknown:
		wasUnderWay := a.ending != undisturbed && (!wasSent || cloud.calls[len(cloud.calls)-1] == callOfStep(s))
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
	goal := a.goal
	if a.undone != nil {
		goal = a.undone.atStart
	}
	return cloud.hasAsIn(goal, id) && !cloud.failed[changingCall{subject: id.subject}]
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
	return r != nil && r.Custom == nil && (r.AwaitsOutcome() || r.InFlight.DeleteAccepted())
}
