package repair

import (
	"cmp"
	"context"
	"errors"
	"slices"

	"reclaim/engine/deploy"
	"reclaim/engine/diff"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/verdict"
	"reclaim/engine/recovery"
	"reclaim/engine/support/lists"
	"reclaim/engine/support/schedule"
)

// stepChecker asks AWS about the unknown steps of one stack.
type stepChecker struct {
	gatherer *recovery.Gatherer
	known    []recovery.Finding
	leaving  []*record.Record // the objects that the run has yet to delete
}

// checkSteps asks AWS about the unknown steps among those of one stack. A failed read leaves its step unknown.
func (rp *Repair) checkSteps(ctx context.Context, steps []*trackedStep, known []recovery.Finding) {
	unknown := lists.Filter(steps, func(s *trackedStep) bool { return s.State == StepUnknown && s.record != nil })
	if len(unknown) == 0 {
		return
	}
	w, err := rp.Connect(ctx, unknown[0].Stack)
	if err != nil {
		for _, s := range unknown {
			s.markUnread(err)
		}
		return
	}
	c := stepChecker{gatherer: rp.Gatherer(w), known: known}
	for _, s := range steps {
		if s.Action == StepDelete && s.record != nil {
			c.leaving = append(c.leaving, s.record)
		}
	}
	schedule.Each(ctx, len(unknown), cmp.Or(rp.Parallel, schedule.DefaultParallel), func(i int) {
		err := c.check(ctx, unknown[i])
		if err != nil {
			unknown[i].markUnread(err)
		}
	})
}

func (s *trackedStep) markUnread(err error) {
	s.Unread = true
	s.Reason = err.Error()
}

func (c stepChecker) check(ctx context.Context, s *trackedStep) error {
	provider, isSupported := c.gatherer.Cloud.Provider(s.record.Type)
	if !isSupported {
		return nil
	}
	if recovery.NeedsVerdict(s.record, provider.Schema()) {
		return c.checkUncertain(ctx, s)
	}
	reader := resource.Reader{Cloud: c.gatherer.Cloud, Provider: provider, Scope: s.Stack.Scope}
	outcome, err := deploy.CheckRequest(ctx, reader, s.record, c.leaving, c.gatherer.Now())
	switch {
	case err != nil:
		return err
	case outcome.State == resource.RequestRunning:
		s.set(StepRunning, "")
	case outcome.State == resource.RequestFailed:
		s.set(StepFailed, outcome.Reason)
	case outcome.State == resource.RequestDone && !s.hasWorkAfterRequest():
		s.set(StepDone, "")
	case outcome.Reason != "":
		s.Reason = outcome.Reason
	}
	return nil
}

// hasWorkAfterRequest reports whether the step needs a further call or a rollout after its last request has succeeded.
func (s *trackedStep) hasWorkAfterRequest() bool {
	if s.Action == StepDelete {
		return false
	}
	hasPlannedCalls := s.Action == StepUpdate && s.item != nil && len(s.item.Calls) > 0
	if hasPlannedCalls && s.Call != nil && s.item.Calls[len(s.item.Calls)-1] != s.Call.Call {
		return true
	}
	return s.record.PendingRollout != nil
}

// checkUncertain judges a step by the finding that a recovery shows for its record.
func (c stepChecker) checkUncertain(ctx context.Context, s *trackedStep) error {
	f, err := c.findingOf(ctx, s.record)
	if err != nil {
		return err
	}
	s.Reason = f.Summary
	switch {
	case f.Verdict == verdict.Unknown:
		return errors.New(f.Summary)
	case s.Action != StepCreate, s.record.Custom != nil:
	case f.Request != "":
		s.State = StepRunning
	case f.Incomplete != "", f.Refused, f.Verdict == verdict.HalfMade:
		s.State = StepFailed
	case f.Verdict == verdict.NotCreated:
		s.State = StepNotStarted
	case f.Verdict == verdict.Ours:
		s.Physical = f.Physical
		s.State = s.stateOfFound(&f)
	}
	return nil
}

// stateOfFound returns the state of a create whose object is ours. Some properties need further calls after the create.
func (s *trackedStep) stateOfFound(f *recovery.Finding) StepState {
	at := slices.IndexFunc(f.Candidates, func(c recovery.Candidate) bool { return c.RuledOutBy == "" && c.Observation != nil })
	if at < 0 || s.hasWorkAfterRequest() {
		return StepUnknown
	}
	switch found := f.Candidates[at]; {
	case found.Observation.Failed:
		return StepFailed
	case !found.Observation.Ready:
		return StepRunning
	case f.RequestEnded, !slices.ContainsFunc(found.Fields, diff.Field.Changes):
		return StepDone
	}
	return StepUnknown
}

func (c stepChecker) findingOf(ctx context.Context, rec *record.Record) (recovery.Finding, error) {
	for i := range c.known {
		f := &c.known[i]
		isSameObject := f.Stack == rec.Stack && f.ID == rec.ID && f.Gen == rec.Gen
		if isSameObject && f.Rev == rec.Rev {
			return *f, nil
		}
	}
	evidence, err := c.gatherer.Gather(ctx, *rec, true)
	if err != nil {
		return recovery.Finding{}, err
	}
	return recovery.Judge(evidence), nil
}
