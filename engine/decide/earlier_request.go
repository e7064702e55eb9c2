package decide

import (
	"slices"

	"reclaim/engine/diff"
	"reclaim/engine/model/action"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/plan"
	"reclaim/engine/state"
	"reclaim/engine/words"
)

// Cloud Control accepts a request, and carries it out later. This file plans what to do about such a request that an
// earlier run has left on the record.
//
// For example, a deploy of v2 to an ECS service hangs, and is killed. The next deploy of v2 only waits for that
// request. A deploy of v3 cancels it first, because it could otherwise wait for hours. "Deployment" here means the
// service's own process of replacing its tasks. failed_request.go handles requests that are known to have failed.

// noteEarlierRequest says what the run does about a request that has failed, or whose outcome is not stored. A plan
// never asks for the outcome, because a role that may only plan lacks that permission (S88).
func (s *Subject) noteEarlierRequest(it *plan.Item) {
	r := s.Record
	if r == nil || s.IsCustom() || !it.CanRun() {
		return
	}
	reclaimsFailed := it.Action == action.Reclaim && it.Incomplete != ""
	switch {
	case reclaimsFailed && s.finishesDeployment():
		it.Also(words.FinishWillNotRepeat.With())
		it.Marks.FollowsFailure = true
	case reclaimsFailed && s.canForceDeployment():
		it.Also(words.ForcesDeployment.With())
		it.Marks.FollowsFailure = true
	}
	if s.CancelsCreate(it) {
		it.Also(words.CancelsCreate.With())
	}
	if s.Finding != nil || s.Look.Obs == nil {
		return
	}
	if r.FailedUpdate != nil && s.Wanted {
		it.Explain(slices.Concat(words.Messages{WhyFailed(r)}, it.Why)...)
		it.Marks.FollowsFailure = true
	}
	cancels := s.CancelsUpdate(it)
	if cancels {
		it.Also(words.CancelsUpdate.With(r.InFlight.Request))
	}
	if it.Action != action.Update {
		return
	}
	switch {
	case r.AwaitsOutcome():
		if r.Running != "" {
			it.Also(words.AwaitsEarlier.With())
		} else if !cancels {
			it.Also(words.AwaitsUpdate.With())
		}
		it.Also(s.possibleRetry())
		it.Marks.FollowsFailure = true
	case r.Failure() != "":
		s.noteRemedy(it)
	case s.LacksOutcome():
		it.Also(words.OutcomeNotStored.With())
		if s.shared.PredecessorInService(r) != "" && s.canForceDeployment() {
			it.Also(words.ForcesDeployment.With())
			it.Marks.FollowsFailure = true
		}
	}
}

func (s *Subject) possibleRetry() words.Message {
	switch {
	case s.finishesDeployment():
		return words.FinishWillNotRepeat.With()
	case s.canForceDeployment():
		return words.MayForceDeployment.With()
	}
	return words.MayResend.With()
}

// LacksOutcome reports whether the record has an unfinished update with neither a request ID nor a failure. A kill can
// leave such a record, and earlier releases stored neither.
func (s *Subject) LacksOutcome() bool {
	r := s.Record
	if _, tracks := s.Provider.(resource.RequestTracker); !tracks || r.Status != record.Updating || r.AwaitsSuccess() {
		return false
	}
	finishesCreate := r.Intent != nil && r.Intent.Params != nil
	isFollowedByWork := r.PendingRollout != nil || r.MayFillIndex() // The request has succeeded before that work began.
	hasPendingUpdate := r.Pending != nil && !isFollowedByWork && !finishesCreate
	return r.InFlight != nil || hasPendingUpdate
}

// CancelsUpdate reports whether the run cancels the record's update if that is still running. A deployment can hang for
// many hours, and the service refuses other requests meanwhile. An item that only repeats the update waits for it.
func (s *Subject) CancelsUpdate(it *plan.Item) bool {
	call := s.Record.InFlight
	if !call.Accepted() || s.recordedSchema().Deployments == nil {
		return false
	}
	switch it.Action {
	case action.Delete, action.Replace:
		return len(it.Calls) > 0
	case action.Update, action.Wait:
		isNew := func(param string) bool { return !s.stillWants(call.Sent, param) }
		return slices.ContainsFunc(changedParams(it.Fields), isNew)
	}
	return false
}

// CancelsCreate is like CancelsUpdate for the record's create. New tags alone cancel nothing, because a pipeline may
// tag each deploy with its commit.
func (s *Subject) CancelsCreate(it *plan.Item) bool {
	if !s.hasCancellableCreate() || !it.CanRun() {
		return false
	}
	if !s.Wanted {
		return slices.Contains(it.Needs, plan.ApprovalDelete)
	}
	edited := diff.Edited(s.Provider.Schema(), s.Desired, s.Record.Intent.Params, s.Sealer)
	return len(s.withoutTags(edited)) > 0
}

// hasCancellableCreate reports whether the record's create may still be watching a deployment.
func (s *Subject) hasCancellableCreate() bool {
	r := s.Record
	if r == nil || r.Intent == nil || s.recordedSchema().Deployments == nil {
		return false
	}
	return r.Running != "" || (s.Finding != nil && s.Finding.Request != "")
}

// PredecessorInService returns the ID of a resource that awaits deletion, and that still serves if the record's last
// deployment has failed: an older revision that the record used, or the object that the record replaces. It returns ""
// if there is none, or if the type has no deployments.
func (sh *Shared) PredecessorInService(r *record.Record) string {
	if p, known := sh.env.Cloud.Provider(r.Type); !known || p.Schema().Deployments == nil {
		return ""
	}
	if len(sh.records.Replaced(r.ID)) > 0 {
		return r.ID
	}
	for _, old := range sh.atStart.Records() {
		p, known := sh.env.Cloud.Provider(old.Type)
		isUsedRevision := known && p.Schema().Revision && slices.Contains(r.DependsOn, old.Ref())
		isDropped := sh.graph != nil && !sh.inTemplate(old.ID)
		isOldRevision := isUsedRevision && (isDropped || !sh.atStart.IsCurrent(old.Ref()))
		if isOldRevision || (isDropped && old.Type == r.Type) {
			return old.ID
		}
	}
	return ""
}

// LeavingDependencies returns the replaced and removed objects that the record has depended on, and that no policy
// retains.
func (s *Subject) LeavingDependencies() (leaving []*record.Record) {
	if s.shared.graph == nil {
		return nil
	}
	for _, ref := range s.Record.DependsOn {
		old := s.shared.records.Generation(ref)
		if old == nil {
			continue
		}
		isReplaced := !s.shared.records.IsCurrent(ref) && !state.Keeps(old.UpdateReplacePolicy)
		isRemoved := !s.shared.inTemplate(ref.ID) && !state.Keeps(old.DeletionPolicy)
		if isReplaced || isRemoved {
			leaving = append(leaving, old)
		}
	}
	return leaving
}
