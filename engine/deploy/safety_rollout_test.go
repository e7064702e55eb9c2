package deploy

import (
	"context"
	"errors"
	"slices"
	"strings"
	"testing"
	"time"

	"reclaim/engine/decide"
	"reclaim/engine/enginetest/fakes"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/support/invariant"
	"reclaim/engine/words"
)

// scriptedRollouts is a service with rollouts. Each list has the answers to one kind of call, and its last one repeats.
type scriptedRollouts struct {
	fakes.Provider
	resource.RolloutProvider
	s             *situation
	checks, polls []rolloutAnswer
	starts, stops []resource.Kind
}

type rolloutAnswer struct {
	state resource.JobState
	id    string
	fails resource.Kind
}

var (
	noRollout        = rolloutAnswer{state: resource.JobAbsent}
	othersRollout    = rolloutAnswer{state: resource.JobBusy}
	rolloutRunning   = rolloutAnswer{state: resource.JobRunning, id: "d-1"}
	rolloutPassed    = rolloutAnswer{state: resource.JobSucceeded, id: "d-1"}
	rolloutFailed    = rolloutAnswer{state: resource.JobFailed, id: "d-1"}
	rolloutThrottled = rolloutAnswer{fails: resource.Throttled}
	rolloutDenied    = rolloutAnswer{fails: resource.AccessDenied}
)

func (r *scriptedRollouts) Prepare(context.Context, resource.FollowUp) (resource.Prepared, error) {
	next := nextOf(&r.checks)
	if next == othersRollout {
		return resource.Prepared{Busy: "d-9"}, nil
	}
	return resource.Prepared{}, refusedAs(next.fails)
}

func (r *scriptedRollouts) Start(context.Context, resource.Job) (string, error) {
	r.s.sent = append(r.s.sent, "Start")
	return "d-1", refusedAs(nextOf(&r.starts))
}

func (r *scriptedRollouts) Poll(context.Context, resource.Job) (resource.Progress, error) {
	next := nextOf(&r.polls)
	return resource.Progress{State: next.state, ID: next.id}, refusedAs(next.fails)
}

func (r *scriptedRollouts) Stop(context.Context, resource.Job) error {
	r.s.sent = append(r.s.sent, "Stop")
	return refusedAs(nextOf(&r.stops))
}

// ifRollingOut records that this run has just started the rollout d-1 of Orders, which passes at its third poll.
func ifRollingOut(s *situation) {
	service := &scriptedRollouts{s: s, checks: []rolloutAnswer{noRollout},
		polls:  []rolloutAnswer{rolloutRunning, rolloutRunning, rolloutPassed},
		starts: []resource.Kind{""}, stops: []resource.Kind{""}}
	s.service = func(p fakes.Provider) resource.Provider {
		service.Provider = p
		return service
	}
	job := resource.Job{FollowUp: resource.FollowUp{Call: "Start", Cancel: "Stop"}, ID: "d-1", SentAt: fakes.Now}
	ifRecorded("Orders", inStatus(record.Updating), func(r *record.Record) {
		r.PendingRollout = &record.PendingRollout{Job: job, RunID: currentRun, Policy: fakes.Params()}
	})(s)
}

func ifRolloutService(change func(*scriptedRollouts)) premise {
	return ifSoFar(func(s *situation) { change(s.provider.(*scriptedRollouts)) })
}

func ifRolloutShows(answers ...rolloutAnswer) premise {
	return ifRolloutService(func(r *scriptedRollouts) { r.polls = answers })
}

func ifRolloutIs(change func(*record.PendingRollout)) premise {
	return func(s *situation) { change(s.stored[0].PendingRollout) }
}

var (
	ifRolloutsCancelled = ifSoFar(func(s *situation) { s.halt.cancelWork(errors.New("an alarm is ringing")) })
	ifRolloutPresumed   = ifRolloutIs(func(r *record.PendingRollout) { r.Presumed = true })
	ifStartUnanswered   = ifRolloutIs(func(r *record.PendingRollout) { r.ID = "" })
)

func TestARolloutStartsOnlyOnceAndNeverBesideAnother(t *testing.T) {
	checks := func(answers ...rolloutAnswer) premise {
		return ifRolloutService(func(r *scriptedRollouts) { r.checks = answers })
	}
	starts := func(refusals ...resource.Kind) premise {
		return ifRolloutService(func(r *scriptedRollouts) { r.starts = refusals })
	}
	start := func(resumes bool) func(*situation) string {
		return func(s *situation) string {
			rec := s.record()
			return s.story(s.afterWrite(s.ctx, rec, decide.Work{Next: &rec.PendingRollout.FollowUp, Resumes: resumes}))
		}
	}
	when := safetyRule(t, start(false), ifRollingOut)
	when("nothing is in the way", "Start, goes on")
	when("another rollout has to end first", "decides again", checks(othersRollout, noRollout))
	when("another rollout runs, and the run stops", "skipped", checks(othersRollout, noRollout), ifDraining(whyFailed))
	when("the check is throttled", "Start, goes on", checks(rolloutThrottled, noRollout))
	when("the run is cancelled meanwhile", "failed", checks(rolloutThrottled, noRollout), ifCancelled)
	when("the check is denied", "failed", checks(rolloutDenied, noRollout))
	when("the start is throttled", "Start, Start, goes on", starts(resource.Throttled, ""))
	when("the run is cancelled after that", "Start, failed", starts(resource.Throttled, ""), ifCancelled)
	when("the start is denied", "Start, failed", starts(resource.AccessDenied, ""))
	when("the run has cancelled its rollouts", "failed", ifRolloutsCancelled)
	safetyRule(t, start(true), ifRollingOut)("an earlier run has started it", "goes on")
}

func TestARecordIsUnfinishedWhileItOwesARollout(t *testing.T) {
	when := safetyRule(t, func(s *situation) record.Status {
		subject := invariant.Must(s.observe(s.ctx))
		s.owe(subject, decide.Work{Next: &resource.FollowUp{Call: "Start"}})
		return subject.Record.Status
	})
	when("the object was deployed", record.Updating, ifRecorded("Orders"))
	when("it is current again after a replacement", record.Updating, ifRecorded("Orders", inStatus(record.Retired)))
	when("it is new", record.Acknowledged, ifRecorded("Orders", inStatus(record.Acknowledged)))
}

func TestOnlyARolloutThatHasPassedCountsAsDeployed(t *testing.T) {
	timeout := ifType(ordersType, func(s *resource.Schema) { s.Deadlines.Follow = time.Minute })
	slow := ifRolloutShows(append(slices.Repeat([]rolloutAnswer{rolloutRunning}, 200), rolloutPassed)...)
	when := safetyRule(t, func(s *situation) string { return s.story(s.awaitSuccess(s.ctx, s.record())) }, ifRollingOut)
	when("it passes", "goes on")
	when("it fails", "failed", ifRolloutShows(rolloutRunning, rolloutFailed))
	when("it is slow", "goes on", slow)
	when("it passes within --timeout", "goes on", timeout)
	when("it outlasts --timeout", "failed", slow, timeout)
	when("it shows late", "goes on", ifStartUnanswered, ifRolloutShows(noRollout, rolloutPassed))
	when("it never shows", "decides again", ifStartUnanswered, ifRolloutShows(noRollout))
	when("one poll is throttled", "goes on", ifRolloutShows(rolloutThrottled, rolloutPassed))
	when("a poll is denied", "failed", ifRolloutShows(rolloutDenied, rolloutPassed))
	when("the user interrupts the wait", "skipped", ifInterrupted)
	when("the run is cancelled", "skipped", ifCancelled)
}

func TestARunStopsOnlyARolloutThatIsCertainlyItsOwn(t *testing.T) {
	stops := func(refusals ...resource.Kind) premise {
		return ifRolloutService(func(r *scriptedRollouts) { r.stops = refusals })
	}
	await := func(superseded bool) func(*situation) string {
		return func(s *situation) string {
			_, end := s.awaitWork(s.ctx, s.record(), superseded)
			return s.story(end)
		}
	}
	when := safetyRule(t, await(false), ifRollingOut)
	when("the run has cancelled its rollouts", "Stop, goes on", ifRolloutsCancelled)
	when("the rollout is only presumed ours", "failed", ifRolloutsCancelled, ifRolloutPresumed)
	when("no call has started it", "failed", ifRolloutsCancelled,
		ifRolloutIs(func(r *record.PendingRollout) { r.Call = "" }))

	superseded := safetyRule(t, await(true), ifRollingOut)
	superseded("it is ours", "Stop, goes on")
	superseded("it is only presumed ours", "goes on", ifRolloutPresumed)
	superseded("three stops fail for a moment", "Stop, Stop, Stop, Stop, goes on",
		stops(resource.Throttled, resource.Busy, resource.Uncertain, ""))
	superseded("the stop is denied", "Stop, failed", stops(resource.AccessDenied, ""))
	superseded("the run is cancelled between stops", "Stop, failed", stops(resource.Busy, ""), ifCancelled)
	superseded("the service stays busy", strings.Repeat("Stop, ", maxStopTries)+"failed",
		stops(append(slices.Repeat([]resource.Kind{resource.Busy}, 50), "")...))

	unattended := safetyRule(t, func(s *situation) bool {
		s.deployment.stopUnattendedWork(s.ctx)
		return slices.Contains(s.sent, "Stop")
	}, ifRollingOut)
	unattended("the run has cancelled its rollouts", true, ifRolloutsCancelled)
	unattended("the run has not", false)
	unattended("the run has lost its lock", false, ifRolloutsCancelled, ifLockLost)
}

func TestAPollRecordsOnlyARolloutThatItHasSeen(t *testing.T) {
	polled := func(s *situation) *record.Record {
		rec := s.record()
		_, _, _ = s.pollWork(s.ctx, rec)
		return rec
	}
	begun := safetyRule(t, func(s *situation) bool { return polled(s).RolledOut != nil }, ifRollingOut)
	begun("it is running", true)
	begun("it does not show", false, ifRolloutShows(noRollout))
	begun("only another rollout shows", false, ifRolloutShows(othersRollout))
	begun("the poll fails", false, ifRolloutShows(rolloutAnswer{state: resource.JobRunning, fails: resource.Throttled}))
	begun("no policy has asked for it", false, ifRolloutIs(func(r *record.PendingRollout) { r.Policy = nil }))

	id := safetyRule(t, func(s *situation) string { return polled(s).PendingRollout.ID }, ifRollingOut)
	id("the start got no answer", "d-1", ifStartUnanswered)
	id("the search fails midway", "", ifStartUnanswered,
		ifRolloutShows(rolloutAnswer{id: "d-2", fails: resource.Throttled}))
	id("the start has named it", "d-1", ifRolloutShows(rolloutAnswer{state: resource.JobRunning, id: "d-2"}))

	sought := safetyRule(t, func(s *situation) bool {
		rec := s.record()
		return strings.Contains(s.reportWork(s.ctx, rec).reason(),
			words.WorkSought.With(decide.NameOfJob(rec.PendingRollout.Job)).String())
	}, ifRollingOut, ifStartUnanswered, ifRecovering)
	sought("a recovery finds it", false)
	sought("a recovery finds none", true, ifRolloutShows(noRollout))
	sought("a recovery finds only another", true, ifRolloutShows(othersRollout))
}
