package deploy

import (
	"context"
	"slices"
	"sync"
	"time"

	"reclaim/engine/model/action"
	"reclaim/engine/model/event"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/plan"
	"reclaim/engine/support/crash"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// A stack can list CloudWatch alarms in reclaim.yaml, like CloudFormation's rollback triggers (S80). Start at watching.
// For example, a deploy updates one topic and is to delete another, and the alarm "5xx" fires after the update. The
// deploy then fails, and the delete never starts.
//
// The watch reads the alarms before the first write (begin), during the changes (check), and for alarm-time afterwards
// (linger). The run's lock says that a watch is needed, and only the end of a run says that one has passed. So after a
// kill, the next deploy "owes" the watch. An alarm is "lifted" if this deploy removes it from the list.

// watching calls changes, which runs the creates and updates. If the run needs an alarm watch, it polls the alarms
// before, during and after that call.
func (d *deployment) watching(ctx context.Context, changes func()) {
	if !d.lock.Basis.NeedsWatch && !d.owesWatch {
		changes()
		return
	}
	w := &alarmWatch{deployment: d, alarms: d.req.Plan.Watch.Alarms}
	if !w.begin(ctx) {
		changes() // The run is draining, so this only reports each item as not started.
		return
	}
	polling, stop := context.WithCancel(ctx)
	var poller sync.WaitGroup
	poller.Go(func() {
		for w.env.Clock.Sleep(polling, crash.Scale(alarmInterval)) == nil && w.check(polling) {
		}
	})
	changes()
	stop()
	poller.Wait()
	w.linger(ctx)
}

const (
	alarmInterval = 15 * time.Second
	// alarmTries is how many reads in a row may fail without a denial, as when CloudWatch throttles.
	alarmTries = 4
)

// An AlarmStop says that the alarms have failed a deploy.
type AlarmStop struct {
	// Passable are the alarms that stopped it before its first write, if --allow-unguarded can pass all of them.
	Passable []string
	// Early is set if it has stopped before its first write.
	Early bool
}

// alarmWatch is one deploy's watch.
type alarmWatch struct {
	*deployment
	alarms []plan.Alarm // those that count in this run
}

// needsWatch reports whether a run has alarms, and may change something.
func (r *Request) needsWatch() bool { return len(r.Plan.Watch.Alarms) > 0 && r.part().HasChanges() }

// owesWatch reports whether a plan has alarms, and an earlier deploy, other than run, has not passed its alarm watch.
func owesWatch(runs []record.Run, p *plan.Plan, run string) bool {
	if len(p.Watch.Alarms) == 0 {
		return false
	}
	earlier := slices.DeleteFunc(slices.Clone(runs), func(e record.Run) bool { return e.ID == run })
	return record.Unwatched(earlier) != nil
}

// begin reads the alarms before the first write, and reports whether the run may continue. It stops watching the alarms
// that the user has allowed the run to ignore.
func (w *alarmWatch) begin(ctx context.Context) bool {
	isNamed := func(a plan.Alarm) bool { return slices.Contains(w.req.PassedAlarms, a.Name) }
	w.alarms = lists.Filter(w.alarms, func(a plan.Alarm) bool { return !(a.Lifted && isNamed(a)) })
	troubles, answered := w.read(ctx)
	if !answered {
		return false
	}
	var stopping []trouble
	for _, t := range troubles {
		if !t.firing || !isNamed(t.alarm) {
			stopping = append(stopping, t)
			continue
		}
		w.out.emit(event.Warning{Text: words.AlarmPassed.With(t.alarm.Name).String()})
		w.alarms = lists.Filter(w.alarms, func(a plan.Alarm) bool { return a != t.alarm })
	}
	if len(stopping) == 0 {
		return true
	}
	w.fail(earlyStop(stopping))
	return false
}

// earlyStop returns the AlarmStop and the messages for alarm problems that stop a deploy before its first write.
func earlyStop(troubles []trouble) (*AlarmStop, words.Messages) {
	stop := &AlarmStop{Early: true}
	if i := slices.IndexFunc(troubles, func(t trouble) bool { return !t.firing && !t.alarm.Lifted }); i >= 0 {
		return stop, words.Messages{troubles[i].why, words.AlarmNeedsMending.With()}
	}
	stop.Passable = lists.Map(troubles, func(t trouble) string { return t.alarm.Name })
	return stop, words.Messages{troubles[0].why, words.AlarmBeforeStart.With()}
}

// check reads the alarms once, and reports whether the watch continues. It fails the deploy if an alarm has a problem.
func (w *alarmWatch) check(ctx context.Context) bool {
	troubles, answered := w.read(ctx)
	if len(troubles) > 0 {
		w.fail(&AlarmStop{}, words.Messages{troubles[0].why})
	}
	return answered && len(troubles) == 0
}

// linger keeps watching the alarms for the configured time after the last create or update, and ends with a final read.
func (w *alarmWatch) linger(ctx context.Context) {
	if w.halt.draining() != "" {
		return
	}
	until := w.now()
	hasChanged := w.journal.wrote.Load()
	if (hasChanged || w.owesWatch) && len(w.alarms) > 0 {
		until = until.Add(crash.Scale(w.req.Plan.Basis.Obeyed().AlarmTime()))
	}
	isShown := until.After(w.now())
	if isShown {
		listed := lists.Map(w.alarms, func(a plan.Alarm) string { return a.Name })
		w.out.emit(event.Phase{ID: event.WatchID, Phase: "wait", Detail: words.Watching.With(words.Some(listed, 5)).String(), Until: until})
	}
	passed := w.check(ctx)
	for passed && w.now().Before(until) {
		passed = w.sleepUntilInterrupt(ctx, min(crash.Scale(alarmInterval), until.Sub(w.now()))) && w.check(ctx)
	}
	result := ItemResult{ID: event.WatchID, Action: action.Watch, Result: event.Done}
	switch {
	case passed:
		// A rollout that is blocked or not selected goes on in AWS, and may set off an alarm yet.
		w.watchPassed = !slices.ContainsFunc(w.startedWork(), w.outlastsCleanUp)
		if isShown {
			w.settle(result, true)
		}
	case w.alarmStop == nil:
		w.halt.drain(whyInterrupted)
		result.Result = event.Skipped
		result.Reason = words.WatchCutShort.With().String()
		w.addResult(&plan.Item{ID: event.WatchID}, w.settle(result, true))
	}
}

// outlastsCleanUp reports whether the plan leaves a record's object in place. Deleting the object would end its
// rollout.
func (d *deployment) outlastsCleanUp(r record.Record) bool {
	it := d.remover(r.Ref())
	return it == nil || it.Action != action.Delete
}

// confirmWatch marks the alarm watch as not passed if a rollout is still running after the clean-up.
func (d *deployment) confirmWatch() {
	d.watchPassed = d.watchPassed && len(d.startedWork()) == 0
}

// fail ends the deploy as a failed resource would, and stops the rollouts that are under way.
func (w *alarmWatch) fail(stop *AlarmStop, why words.Messages) {
	w.alarmStop = stop
	w.halt.drain(whyAlarm)
	w.halt.cancelWork(why[0])
	w.addResult(&plan.Item{ID: event.WatchID}, w.settle(ItemResult{ID: event.WatchID, Action: action.Watch, Result: event.Failed, Reason: why.Error()}, true))
}

// read returns the alarms that are firing, missing or unreadable, and retries a failed read. answered is false if the
// run was stopped first.
func (w *alarmWatch) read(ctx context.Context) (troubles []trouble, answered bool) {
	for try := 1; ; try++ {
		troubles, err := readAlarms(ctx, w.env.Cloud, w.stack.Scope, lists.Map(w.alarms, w.target))
		w.drainExpired(err)
		isFinal := resource.Is(err, resource.AccessDenied) || resource.Is(err, resource.Expired) || try == alarmTries
		switch {
		case err == nil:
			return troubles, true
		case ctx.Err() != nil:
		case isFinal:
			return unread(w.alarms, err), true
		case w.sleepUntilInterrupt(ctx, crash.Scale(alarmInterval)):
			continue
		}
		if w.interrupted() {
			w.halt.drain(whyInterrupted)
		}
		return nil, false
	}
}

// target returns the name under which an alarm is read. One of the stack's own alarms may be missing until it has been
// created and its visibility delay has passed.
func (w *alarmWatch) target(a plan.Alarm) alarmTarget {
	if a.ID == "" {
		return outsideTarget(a)
	}
	it := w.req.Plan.Item(a.ID, 0)
	t := alarmTarget{alarm: a, mayLack: it.BringsNew() && !w.hasSucceeded(a.ID)}
	r := w.records.Current(a.ID)
	p, known := w.env.Cloud.Provider(it.Type)
	switch {
	case r != nil && known:
		t.name = r.Physical
		t.mayLack = t.mayLack || (it.BringsNew() && w.now().Before(windowEnd(r, p.Schema())))
	case it.MovesTo.ID != "": // Its record has gone to another stack.
		t.name = it.Physical
	default:
		t.mayLack = t.mayLack || it.Removal // It has made way for a successor.
	}
	return t
}
