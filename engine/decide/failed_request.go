package decide

import (
	"slices"

	"reclaim/engine/diff"
	"reclaim/engine/model/action"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/plan"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// This file decides how a deploy gets past a failed request that is stored on the record (S88). Start at
// Subject.Remedy.
//
// For example, the update of an ECS service to v2 fails, but a read still shows v2. The next plan finds no difference,
// and would report a release as deployed that never started. So the failure stays until a request succeeds. For that
// service, the run forces a new deployment. If the type cannot do that, the user must edit the resource, or accept it
// with --decide Web=reclaim.

// Remedy is what an update does about the failed request on its record. Matching values never clear a failure, because
// a service may show the values of a request that it has given up on (S88).
type Remedy int

// The remedies, in order of precedence.
const (
	NoFailure       Remedy = iota
	ClearFailure           // the failed values are no longer needed, and nothing is left to send
	AcceptFailure          // the user has accepted the object as it is
	ForceDeployment        // the update asks the service for a new deployment
	Resend                 // the update has something to send, and its success clears the failure
	NoRemedy               // the failure stays
)

// Remedy returns what the item's update does about the record's failed request.
func (s *Subject) Remedy(it *plan.Item) Remedy {
	//seed:stored-failure
	if s.Record.Failure() == "" {
		return NoFailure
	}
	canResend := s.canResend(it)
	switch {
	case !canResend && !s.WhyFailureIsObsolete().IsZero():
		return ClearFailure
	case s.runState().AcceptsFailure && s.IsDeploy():
		return AcceptFailure
	case s.canForceDeployment():
		return ForceDeployment
	case canResend:
		return Resend
	}
	return NoRemedy
}

// IsDeploy reports whether the decision belongs to a deploy, and not to a rollback, a destroy or a recovery.
func (s *Subject) IsDeploy() bool { return s.shared.graph != nil && !s.shared.isRollback() }

func (s *Subject) canForceDeployment() bool {
	deployments := s.Provider.Schema().Deployments
	isReviewed := s.IsDeploy() || s.shared.requested
	return isReviewed && deployments != nil && deployments.CanForce(s.Desired)
}

// failedValues returns the values of the record's failed create and failed updates.
func (s *Subject) failedValues() record.SentValues {
	switch r := s.Record; {
	case r.FailedUpdate != nil:
		return r.FailedUpdate.Sent
	case r.Incomplete != "" && r.Intent != nil:
		return record.SentValues{}.With(r.Intent.Params, r.Intent.Params.Keys(), s.Provider.Schema().TagParam)
	}
	return record.SentValues{}
}

// ValuesToSend returns the values that depend on the success of an update of the written params. They include the
// values of earlier requests that have failed.
func (s *Subject) ValuesToSend(written []string) record.SentValues {
	return s.failedValues().With(s.Sealer.SealMap(s.Desired), written, s.Provider.Schema().TagParam)
}

// stillWants reports whether the template gives a param the value that a request has sent.
func (s *Subject) stillWants(sent record.SentValues, param string) bool {
	return sent.Has(param, s.Sealer.Seal(s.Desired[param]))
}

func (s *Subject) withoutTags(params []string) []string {
	return lists.Filter(params, func(param string) bool { return param != s.Provider.Schema().TagParam })
}

// WhyFailureIsObsolete returns why the values of the failed update are no longer needed, or a zero message.
func (s *Subject) WhyFailureIsObsolete() words.Message {
	switch {
	case s.droppedFailedValues():
		return words.FailureObsolete.With()
	case s.failedOnlyToTagMove():
		return words.TagsFailureCleared.With()
	}
	return words.Message{}
}

// droppedFailedValues reports whether the template asks for none of the failed update's values. Tags count only if the
// update changed nothing else. A failed create has no earlier state to return to.
func (s *Subject) droppedFailedValues() bool {
	sent := s.failedValues()
	params := lists.Or(s.withoutTags(sent.Params()), sent.Params())
	isWanted := func(param string) bool { return s.stillWants(sent, param) }
	return s.Record.Incomplete == "" && len(params) > 0 && !slices.ContainsFunc(params, isWanted)
}

// canResend reports whether the item sends something whose success shows that the object works. New tags alone do not,
// or a pipeline that tags each deploy with its commit would clear every failure.
func (s *Subject) canResend(it *plan.Item) bool {
	changed := lists.Filter(changedParams(it.Fields), s.Provider.Schema().NeedsCall)
	if len(s.withoutTags(changed)) > 0 || s.Work(s.Look.Obs, it.Fields).starts() || s.lacksOwnTags() {
		return true
	}
	sent := s.failedValues()
	onlyTagsFailed := s.Record.Incomplete == "" && len(s.withoutTags(sent.Params())) == 0
	return len(changed) > 0 && (onlyTagsFailed || s.leftTagsUnwritten(sent))
}

// lacksOwnTags reports whether a create has failed before it wrote the ownership tags.
func (s *Subject) lacksOwnTags() bool { return s.missingTags(s.Look.Obs)[resource.TagNonce] != "" }

// leftTagsUnwritten reports whether an object whose tags differ from the template also lacks the tags of a request.
func (s *Subject) leftTagsUnwritten(sent record.SentValues) bool {
	tagParam := s.Provider.Schema().TagParam
	isTag := func(path value.Path) bool { return path.Top() == tagParam }
	lacksSome := len(sent.Tags) > 0 && slices.ContainsFunc(s.differingFrom(sent.Tags, s.Look.Obs), isTag)
	return lacksSome || s.stillWants(sent, tagParam)
}

// changedParams returns the params that an update writes, or may write once their values are known.
func changedParams(fields []diff.Field) (params []string) {
	for _, f := range fields {
		if f.Changes() && !f.Immutable && !slices.Contains(params, f.Path.Top()) {
			params = append(params, f.Path.Top())
		}
	}
	return params
}

// OnlyUnconfirmed returns the params that the item would send again because no read can confirm the values of the
// failed request. It returns nil if the item also has something else to send.
func (s *Subject) OnlyUnconfirmed(it *plan.Item) []string {
	sent := s.failedValues()
	mustBeSent := func(f diff.Field) bool {
		isUnreadable := f.Verdict == diff.Changed || f.Verdict == diff.Removed
		isUnconfirmed := isUnreadable && !f.Overwrites && s.stillWants(sent, f.Path.Top())
		return f.Changes() && !f.Immutable && !isUnconfirmed
	}
	if slices.ContainsFunc(it.Fields, mustBeSent) || s.lacksOwnTags() {
		return nil
	}
	return changedParams(it.Fields)
}

// WhyFailed returns the message with the reason of a record's failed request.
func WhyFailed(r *record.Record) words.Message {
	if r.FailedUpdate != nil {
		return words.UpdateFailed.With(r.FailedUpdate.Reason)
	}
	return words.HalfMade.With(r.Incomplete)
}

// RemediesForFailure explains what the user can do about a failure for which the run has no remedy.
func (s *Subject) RemediesForFailure() words.Messages {
	if s.shared.isRollback() {
		accepting := s.flags.Line("deploy", "--as-of", s.shared.target, plan.ApprovalReclaim.Flag(), s.ID+"=reclaim")
		return words.Messages{words.FailureStays.With(accepting)}
	}
	remedies := words.Messages{words.NothingToRetry.With(plan.ApprovalLine(plan.ApprovalReclaim, s.ID, ""))}
	if s.Record.Incomplete != "" {
		remedies = append(remedies, s.howToRemake())
	}
	return remedies
}

// noteRemedy says what the run does about the record's failed request. An item without a remedy stays an update, and
// only its run ends as blocked. A blocked item would stop the rest of the plan, which may have the fix (S61).
func (s *Subject) noteRemedy(it *plan.Item) {
	remedy := s.Remedy(it)
	if (remedy == ForceDeployment || remedy == Resend) && s.FinishRepeatsFailure() {
		it.Calls = nil
		it.Also(words.FinishRepeatsNothing.With())
		return
	}
	switch remedy {
	case ClearFailure:
		it.Also(s.WhyFailureIsObsolete())
	case ForceDeployment:
		s.planForcedDeployment(it)
	case Resend:
		it.Also(words.ResendsUpdate.With())
	case NoRemedy:
		it.Calls = nil
		if s.IsDeploy() {
			it.Also(words.WillBeBlocked.With())
			it.Marks.CannotRetry = true
		}
		it.Also(s.RemediesForFailure()...)
	}
	if remedy != NoRemedy && s.Record.Incomplete != "" && it.Action == action.Update {
		it.Also(s.howToRemake())
	}
}

func (s *Subject) planForcedDeployment(it *plan.Item) {
	change := s.Change(s.Look.Obs, ClassifyChanges(it.Fields).Write)
	change.ForceDeployment = true
	preview, err := s.previewCalls(change, it.Fields)
	if err != nil {
		it.BlockUnsendable(err)
		return
	}
	if len(it.SideEffects) == 0 { // Otherwise the calls for the edits have listed the omitted values.
		s.noteOmitted(it, preview.omitted)
	}
	it.Calls = preview.names
	it.StartsWork = true
	it.Also(words.ForcesDeployment.With())
	it.Marks.FollowsFailure = true
}
