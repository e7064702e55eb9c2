package repair

import (
	"cmp"
	"slices"

	"reclaim/engine/model/action"
	"reclaim/engine/model/event"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// This file derives the state of a step from the store, without asking AWS. It uses three sources: the resource's
// journal entries, its record, and the problem that the run stored if it ended.
//
// For example, a deploy that replaces a table is killed while it updates a topic:
//   - The new table has entries and a finished record, so its create is done (judgeRecord).
//   - The topic's record has a call in flight, so its update is unknown (judgeRecord).
//   - No delete of the old table has begun, so that step is not started (judgeUnsent).
//
// Start at judge. A write is any step other than a removal.

// judge sets the state of a step. It also corrects the action if the object has left the stack in another way than planned.
func (h *stackHistory) judge(s *trackedStep) {
	o := h.objects[s.Ref()]
	s.record = o.record
	problem := h.problemOf(s)
	switch {
	case h.wasSkippedAfterRefusal(s, o):
		h.judgeSkipped(s, o)
	case s.Action.IsRemoval():
		s.judgeRemoval(o, problem)
	case s.hasBegunWrite(o):
		h.judgeWrite(s, o, problem)
	case s.State == StepNotStarted && s.Action == StepUpdate && h.hasFinishedWrites():
		// The run got past this update without a request, so it found nothing to change.
		s.State = StepDone
		s.Needless = true
	case len(o.later) == 0 && o.record != nil && s.continuesRequest(o.record):
		// This run sent nothing, but the record has an earlier run's unfinished request.
		s.judgeRecord(o, problem)
	default:
		s.judgeUnsent(o, problem)
	}
	if s.State == StepFailed && s.record != nil && h.diedBeforeRetry(s.record) {
		s.NotChanged = true
		s.WasWaiting = true
	}
}

// diedBeforeRetry reports whether the run was killed while it waited to send a refused create again. That is no failure.
func (h *stackHistory) diedBeforeRetry(rec *record.Record) bool {
	last := rec.Intent.Last()
	awaitedRetry := rec.Refused() && last.Retries
	wasKilled := h.run.Ended.IsZero()
	return awaitedRetry && last.RunID == h.run.ID && wasKilled
}

// wasSkippedAfterRefusal reports whether the stopping run did not retry a step's first call, and neither a recovery nor
// a later removal has continued the step.
func (h *stackHistory) wasSkippedAfterRefusal(s *trackedStep, o objectHistory) bool {
	hasLastEntry := len(o.own) > 0 && o.own[len(o.own)-1].RunID == h.run.ID
	mayBeRemoved := s.Action.IsRemoval() && len(o.later) > 0
	return hasLastEntry && !mayBeRemoved && slices.Contains(h.run.NotChanged, s.Ref())
}

// judgeSkipped judges a step for which wasSkippedAfterRefusal is true. The state is failed, because "not started"
// promises that nothing was sent. An earlier attempt may have changed the object.
func (h *stackHistory) judgeSkipped(s *trackedStep, o objectHistory) {
	s.set(StepFailed, words.RunRetryLeftOut.With().String())
	s.NotChanged = !o.has(func(entry record.Step) bool { return entry.RunID != h.run.ID })
	if len(o.later) > 0 {
		s.record = nil
	}
}

// problemOf returns the problem that the run stored for a step when it ended, or the zero problem. A replacement that
// has not recorded its new object reports its problem under the old generation.
func (h *stackHistory) problemOf(s *trackedStep) record.Problem {
	for _, p := range h.run.Problems {
		if p.ID != s.ID {
			continue
		}
		reported := h.objects[record.Ref{ID: p.ID, Gen: p.Gen}]
		wasReplaced := reported.record != nil && !reported.record.Current()
		isOfWholeItem := s.Side != "" && p.Gen < s.ItemGen && !wasReplaced && !reported.has(record.Step.IsCall)
		if !isOfWholeItem && p.Gen == s.Gen {
			return p
		}
		if isOfWholeItem && (s.Side == NewObject || isRefusal(p)) {
			return p
		}
	}
	return record.Problem{}
}

func isFailure(p record.Problem) bool { return event.Result(p.Result) == event.Failed }

// isRefusal reports whether Reclaim itself has declined to run an item.
func isRefusal(p record.Problem) bool {
	return event.Result(p.Result) == event.Blocked || event.Result(p.Result) == event.Stale
}

// endsWrite reports whether an entry records that an object matches its template. If an earlier release has used other
// words, the record's status usually shows the same.
func endsWrite(entry record.Step) bool {
	return isPersist(entry) && words.SaysInSync(entry.Detail)
}

// hasBegunWrite reports whether the run has begun a step that is no removal. Other tasks also write to a record, for
// example to refresh its outputs, so not every entry begins an update. A custom resource's requests are plain entries.
func (s *trackedStep) hasBegunWrite(o objectHistory) bool {
	if s.Action == StepUpdate && !resource.IsCustom(s.Type) {
		return o.has(isWork) || o.has(endsWrite)
	}
	return len(o.own) > 0
}

// continuesRequest reports whether the step was to finish a create or a take-over that an earlier run had begun.
func (s *trackedStep) continuesRequest(rec *record.Record) bool {
	if s.Action == StepCreate {
		return rec.Status.Unfinished() && !rec.Refused()
	}
	return s.Action == StepTakeOver && rec.Uncertain()
}

// judgeUnsent judges a step for which the run has sent nothing.
func (s *trackedStep) judgeUnsent(o objectHistory, problem record.Problem) {
	switch {
	case isFailure(problem):
		s.set(StepFailed, problem.Reason)
	case isRefusal(problem):
		s.set(StepLeftOut, problem.Reason)
	}
	isAtRest := o.record != nil && (!o.record.Status.Unfinished() || o.record.DeleteRefused)
	wasFound := s.item != nil && s.item.CanRun() && s.item.Action != action.Wait
	isStale := event.Result(problem.Result) == event.Stale
	s.Untouched = isAtRest && wasFound && !isStale && len(o.later) == 0
}

// judgeWrite judges a step that has begun, and that is no removal.
func (h *stackHistory) judgeWrite(s *trackedStep, o objectHistory, problem record.Problem) {
	last := o.own[len(o.own)-1]
	madeNothing := isDrop(last) && last.RunID == h.run.ID && s.Action == StepCreate
	hasOwnCall := o.record != nil && o.record.InFlight != nil && h.ownRuns[o.record.InFlight.RunID]
	switch {
	case madeNothing: // The run dropped the record of its own failed create.
		s.set(StepFailed, cmp.Or(problem.Reason, last.Detail))
	case o.record == nil && o.wasDropped() && !isFailure(problem): // The object was deleted or let go afterwards.
		s.judgeDrop(o)
	case s.Action == StepRestore: // It takes a single commit.
		s.State = StepDone
	case hasOwnCall, o.record != nil && len(o.later) == 0:
		s.judgeRecord(o, problem)
	default:
		s.record = nil
		h.judgeJournal(s, o, problem)
	}
}

// judgeRecord judges a step that has begun by the record that it has left.
func (s *trackedStep) judgeRecord(o objectHistory, problem record.Problem) {
	rec := o.record
	switch {
	case rec.Refused():
		s.set(StepFailed, cmp.Or(problem.Reason, rec.Intent.Last().Message))
	case rec.Uncertain(), rec.InFlight != nil, rec.Running != "":
		s.set(StepUnknown, problem.Reason)
		s.Call = rec.InFlight
	case rec.Failure() != "" && !s.Action.IsRemoval():
		s.set(StepFailed, cmp.Or(problem.Reason, rec.Failure()))
	case !rec.Status.Unfinished() && !s.Action.IsRemoval() && !hasFailureLeft(o, problem):
		s.set(StepDone, "")
	default:
		s.judgeUnfinished(o, problem)
	}
}

// hasFailureLeft reports whether the run has stored a failure for a step, and no recovery has finished the step since.
func hasFailureLeft(o objectHistory, problem record.Problem) bool {
	finishesLater := func(entry record.Step) bool { return entry.At.After(problem.At) && endsWrite(entry) }
	return isFailure(problem) && !o.has(finishesLater)
}

// judgeJournal judges a step that has begun, and whose record a later run has changed.
func (h *stackHistory) judgeJournal(s *trackedStep, o objectHistory, problem record.Problem) {
	hasEnded := false
	for _, entry := range o.own {
		hasEnded = endsWrite(entry) || (hasEnded && !isWork(entry))
	}
	isAcknowledged := s.Action == StepCreate && isPersist(o.own[len(o.own)-1])
	isCreated := isAcknowledged && o.record != nil && !o.record.Status.Unfinished() && !isFailure(problem)
	if hasEnded || isCreated || h.hasFinishedWrites() {
		s.set(StepDone, "")
		return
	}
	s.judgeUnfinished(o, problem)
}

// judgeUnfinished judges a step that has begun and has not succeeded.
func (s *trackedStep) judgeUnfinished(o objectHistory, problem record.Problem) {
	if call := o.lastCall(); isFailure(problem) || call.IsRejectedCall() {
		s.set(StepFailed, cmp.Or(problem.Reason, call.Detail))
		return
	}
	s.set(StepUnknown, problem.Reason)
}

// judgeRemoval judges a delete, a retain or the drop of a record. Unlike a write, a removal is the same whichever run
// makes it, so the entries of later runs count too.
func (s *trackedStep) judgeRemoval(o objectHistory, problem record.Problem) {
	awaitsMove := s.item != nil && s.item.MovedFrom.ID != "" && len(o.entries()) == 0
	switch rec := o.record; {
	case o.wasDropped():
		s.judgeDrop(o)
	case rec == nil && (awaitsMove || s.State == StepLeftOut):
	case rec == nil: // A missing record proves no delete (S72).
		s.State = StepUnknown
	case s.Action != StepDelete:
		s.judgeUnsent(o, problem)
	case rec.DeleteBegun(), rec.DeleteRefused && len(o.own) > 0:
		s.judgeRecord(o, problem)
	default:
		s.judgeUnsent(o, problem)
	}
}

// judgeDrop judges an object whose record was dropped. The journal and the tombstone say what became of the object.
func (s *trackedStep) judgeDrop(o objectHistory) {
	entries := o.entries()
	at := slices.IndexFunc(entries, isDrop)
	tombstone := cmp.Or(o.tombstone, &record.Tombstone{})
	wentWithParent := s.Action == StepRetain && slices.ContainsFunc(entries[at:], func(entry record.Step) bool {
		return entry.Name == record.StepConfirmed(entry.ID)
	})
	s.set(StepDone, "")
	s.ByLaterRun = at >= len(o.own)
	switch {
	case words.SaysDeleteIgnored(tombstone.Note), tombstone.Why == record.WhyCleanUpFailed:
		s.Action = StepDelete
		s.set(StepFailed, tombstone.Note)
	case entries[at].Deletes(), wentWithParent, words.SaysHandlerDeleted(entries[at].Detail):
		s.Action = StepDelete
	case s.Action == StepRetain, tombstone.Why == record.WhyRetained:
		s.Action = StepRetain
	default:
		s.Action = StepForget
		s.Reason = entries[at].Detail
	}
}

// clearUntouchedIfEmptied clears Untouched for the objects that await deletion, and that another delete may have emptied. A zone's
// records are resources that depend on the zone, and a custom resource empties a CDK app's bucket.
func clearUntouchedIfEmptied(steps []*trackedStep) {
	deletes := lists.Filter(steps, func(s *trackedStep) bool { return s.Action == StepDelete })
	started := map[string]bool{}
	hasCalledHandler := false
	for _, s := range deletes {
		if s.State.HasStarted() {
			started[s.ID] = true
			hasCalledHandler = hasCalledHandler || resource.IsCustom(s.Type)
		}
	}
	hasStarted := func(id string) bool { return started[id] }
	for _, s := range deletes {
		hasLostDependent := s.item != nil && s.item.Removal && slices.ContainsFunc(s.item.DependsOn, hasStarted)
		if hasCalledHandler || hasLostDependent {
			s.Untouched = false
		}
	}
}
