package repair

import (
	"context"
	"fmt"
	"slices"

	"reclaim/engine/app/stackinfo"
	"reclaim/engine/model/record"
	"reclaim/engine/plan"
	"reclaim/engine/recovery"
	"reclaim/engine/support/lists"
)

// This file lists what a release has changed, if that release has taken several attempts and is still unfinished.
//
// For example, a deploy raises the retention of JobLogs from 7 to 30 days, and then fails in another stack. The user
// tries twice more. Neither of those plans changes JobLogs, so the last run alone would hide a change that is live. The
// listing has the steps of all three runs. A step is one action on one resource; see steps.go.
//
// Start at ListRelease, which reads only the store. CheckListing asks AWS, and Listing.With merges its result.

// A Listing has every change of an unfinished release since the last good release, over all its attempts.
//
// Each run is judged alone, and then the steps are joined (listing_join.go). Judging the pooled journal entries instead
// would show a value as live that no run has sent.
type Listing struct {
	stackinfo.Span
	Steps []Step
	// Undone has the steps that an automatic rollback has made outdated. The rollback has its own listing.
	Undone []Step
	// Levels has the plans that describe Steps; see Step.Level. A plan has one item for a generation, so a change that
	// was not sent needs a second level beside a change that is live. These plans must never be saved or run.
	Levels []plan.Bundle
	// LacksValues is set if the store no longer has the plan of a run that has steps.
	LacksValues bool

	tracked []*trackedStep // the source of Steps
}

// ListRelease returns the listing of a run's release, with the states that the store shows. It writes nothing (S37).
func (rp *Repair) ListRelease(ctx context.Context, run *record.Run) (*Listing, error) {
	l, err := rp.Read(ctx, func(v record.View) (*Listing, error) { return rp.readListing(v, run) })
	if err != nil {
		return nil, fmt.Errorf("read the steps of %s: %w", run.ID, err)
	}
	return l, nil
}

// ListReleaseIn returns the steps of ListRelease that concern one stack. check and known are as for StepStates.
func (rp *Repair) ListReleaseIn(ctx context.Context, stack record.StackID, run *record.Run, check bool,
	known ...recovery.Finding) ([]Step, error) {
	l, err := rp.ListRelease(ctx, run)
	if err != nil {
		return nil, err
	}
	l.tracked = lists.Filter(l.tracked, func(s *trackedStep) bool { return s.Concerns(stack) })
	l.Steps = lists.Map(l.tracked, rp.withData)
	if !check {
		return l.With(nil), nil
	}
	return l.With(rp.CheckListing(ctx, l, known...)), nil
}

// CheckListing asks AWS about the failed and unknown steps, as StepStates does. It does not change the listing.
func (rp *Repair) CheckListing(ctx context.Context, l *Listing, known ...recovery.Finding) []Step {
	steps := lists.Map(l.tracked, func(s *trackedStep) *trackedStep {
		own := *s
		own.Fields = slices.Clone(s.Fields)
		return &own
	})
	rp.checkByStack(ctx, steps, known)
	return lists.Map(steps, rp.withData)
}

// With returns the steps to show, given the result of CheckListing, which may be nil or of an earlier listing. It
// ignores a checked step whose record has changed since the check.
func (l *Listing) With(checked []Step) []Step {
	type stepID struct {
		run    string
		ref    record.Ref
		action StepAction
	}
	responses := map[stepID]Step{}
	for _, s := range checked {
		responses[stepID{s.Run, s.Ref(), s.Action}] = s
	}
	steps := lists.Map(l.Steps, func(s Step) Step {
		isOpen := s.State == StepUnknown || s.State == StepFailed
		response, wasChecked := responses[stepID{s.Run, s.Ref(), s.Action}]
		if !wasChecked || !isOpen || response.Rev != s.Rev {
			return s
		}
		response.Level = s.Level
		return response
	})
	markUnfinishedRollouts(steps, l.tracked)
	return steps
}

func (rp *Repair) readListing(v record.View, run *record.Run) (*Listing, error) {
	span, err := rp.stackInfo.SpanOf(v, run)
	if err != nil {
		return nil, err
	}
	l := &Listing{Span: span}
	var newest []*stackHistory
	isOvertaken := false
	for _, stack := range span.Stacks {
		h, err := rp.addStack(v, l, stack)
		if err != nil {
			return nil, err
		}
		newest = append(newest, h)
		isOvertaken = isOvertaken || stack.Overtaken || stack.Rollback != nil
	}
	for _, s := range l.tracked {
		s.Untouched = s.Untouched && !isOvertaken
	}
	l.tracked = append(moveSteps(newest), l.tracked...)
	l.Steps = lists.Map(l.tracked, rp.withData)
	return l, nil
}

// addStack adds the steps and plans of one stack, except its moves. It returns the history of the stack's newest run,
// which has the moves of all runs.
func (rp *Repair) addStack(v record.View, l *Listing, stack stackinfo.SpannedStack) (*stackHistory, error) {
	log, err := readStackLog(v, stack.Stack, stack.Runs, stack.Listed())
	if err != nil {
		return nil, err
	}
	if len(stack.Planned) == 0 {
		return log.historyOf(nil, nil), nil
	}
	histories, err := log.readHistories(v, stack.Planned)
	if err != nil {
		return nil, err
	}
	concealSecrets(histories, log.records, rp.Types.Lookup)
	var steps []*listedStep
	for turn, h := range histories {
		own := rp.listedSteps(h, turn)
		steps = append(steps, own...)
		l.LacksValues = l.LacksValues || (h.plan == nil && h.run.Plan != "" && len(own) > 0)
	}
	steps, undone := splitUndone(steps, log, stack.Rollback)
	l.Undone = append(l.Undone, lists.Map(undone, func(s *listedStep) Step { return rp.withData(s.trackedStep) })...)
	if len(histories) > 1 {
		steps = joinSteps(steps, histories)
	}
	for level, p := range plansByLevel(steps, histories) {
		if level == len(l.Levels) {
			l.Levels = append(l.Levels, nil)
		}
		l.Levels[level] = append(l.Levels[level], plan.Entry{Path: stack.Path, Plan: p})
	}
	for _, s := range steps {
		rp.addFields(s.trackedStep, s.object)
		l.tracked = append(l.tracked, s.trackedStep)
	}
	return histories[len(histories)-1], nil
}

// readHistories returns the history of each run. A run is part of the next run's history if both had one saved plan.
func (log *stackLog) readHistories(v record.View, runs []*record.Run) (histories []*stackHistory, _ error) {
	for _, run := range slices.Backward(runs) {
		if len(histories) > 0 && histories[0].ownRuns[run.ID] {
			continue
		}
		p, err := plan.LoadUsable(v, run.Plan)
		if err != nil {
			return nil, err
		}
		histories = slices.Insert(histories, 0, log.historyOf(run, p))
	}
	return histories, nil
}

// splitUndone separates the steps that an automatic rollback has undone, or has left half undone. The rollback may be
// nil. If it has returned to an earlier attempt, the steps of that attempt are still in effect.
func splitUndone(steps []*listedStep, log *stackLog, rollback *stackinfo.AutomaticRollback) (rest, undone []*listedStep) {
	if rollback == nil {
		return steps, nil
	}
	undoneRuns := []string{rollback.Run.Of}
	if rollback.Plan != nil {
		undoneRuns = append(undoneRuns, rollback.Plan.Undone...)
	}
	isCovered := map[string]bool{}
	isUnfinished := map[string]bool{}
	for _, s := range log.historyOf(rollback.Run, rollback.Plan).steps() {
		isCovered[s.ID] = true
		isUnfinished[s.ID] = isUnfinished[s.ID] || s.State != StepDone
		if s.item != nil {
			isCovered[s.item.MovedFrom.ID] = true
		}
	}
	for _, s := range steps {
		isRolledBack := slices.Contains(undoneRuns, s.Run) && (isCovered[s.ID] || rollback.HasRestoredStack())
		if isRolledBack || isUnfinished[s.ID] {
			undone = append(undone, s)
		} else {
			rest = append(rest, s)
		}
	}
	return rest, undone
}
