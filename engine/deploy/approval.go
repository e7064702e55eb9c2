package deploy

import (
	"slices"

	"reclaim/engine/decide"
	"reclaim/engine/diff"
	"reclaim/engine/model/action"
	"reclaim/engine/model/event"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/plan"
	"reclaim/engine/support/command"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// This file keeps a run within what the user has approved. Start at permit. It compares t.planned, the item that the
// plan showed, with the item that the run has just decided on after a new read.
//
// For example, the user approves raising a log group's retention from 14 to 30 days, and somebody then sets it to 7.
// Nobody has approved overwriting that value, so the task ends as stale, and needs a new plan. A task that lacks a
// approval (such as that for a loss of data) ends as blocked, and names the flag.

// permit ends the task if the action goes beyond what was approved. A run decides again from a new read, so its item
// may differ from the planned item. It may do the same or less; anything else needs a new plan (S17).
func (t *task) permit(it *plan.Item) ending {
	switch it.Action {
	case action.Noop, action.Blocked, action.Wait:
		return proceed
	}
	if end := t.permitEffect(it); end.ended() {
		return end
	}
	if t.unplanned() {
		return t.permitUnplanned(it)
	}
	if t.planned.Action == action.Wait && !t.withinPlan(it) {
		return ends(event.Stale, words.RunUnplannedAfterWait.With(it.Detail))
	}
	if it.Action == action.Replace && t.replaced {
		return failed(words.RunReplacedOnce.With(it.Detail))
	}
	if it.Action == action.Adopt && t.acted { // The approval was for one object only.
		return ends(event.Stale, words.RunOtherTakenOver.With(it.Detail))
	}
	if missing := t.lacking(it.Needs); len(missing) > 0 {
		return notApproved(it, missing)
	}
	if t.acted || t.withinPlan(it) {
		return t.permitFields(it)
	}
	return ends(event.Stale, words.RunPlanOutdated.With(listChanges(plan.Moved(t.planned, it))))
}

// lacking returns the approvals among needs that the task does not have.
// Whoever approved the planned item has approved the ordinary steps that finish it, such as dropping the record of what is gone.
func (t *task) lacking(needs []plan.Approval) []plan.Approval {
	finishes := t.acted || covers(t.approvals, t.planned.Needs)
	return slices.DeleteFunc(slices.Clone(needs), func(approval plan.Approval) bool {
		return slices.Contains(t.approvals, approval) || (approval == plan.ApprovalChange && finishes)
	})
}

// covers reports whether approvals has all of needs.
func covers(approvals, needs []plan.Approval) bool {
	return !slices.ContainsFunc(needs, func(approval plan.Approval) bool { return !slices.Contains(approvals, approval) })
}

// permitUnplanned lets a task that no plan has shown take only the actions of its mode. Otherwise it ends the task
// successfully, because the rest is left for the next plan.
func (t *task) permitUnplanned(it *plan.Item) ending {
	if t.mayDoUnplanned(it) {
		return proceed
	}
	if it.Action == action.Create && it.Finding != nil {
		return t.doneWith(words.RollbackNotRetried.With())
	}
	return t.doneWith(words.RunLeftForPlan.With(it.Detail))
}

// mayDoUnplanned reports whether the task's mode allows an action without a plan. A recovery retries only creates that
// were begun, and never makes an update that is guarded, destroys data, or overwrites an object that is only presumed
// ours.
func (t *task) mayDoUnplanned(it *plan.Item) bool {
	if t.mode == removingReplaced {
		return it.Action == action.Delete || it.Action == action.Retain
	}
	switch it.Action {
	case action.Reclaim, action.Adopt:
		return true
	case action.Create:
		return it.Finding != nil && !t.noRetry
	case action.Update:
		isGuarded := (t.noWrite && it.Writes()) || t.mayCallForWork(it)
		return !slices.Contains(it.Needs, plan.ApprovalPresumed) && it.Loss == "" && !isGuarded
	}
	return false
}

// mayCallForWork reports whether an update changes an object that an UpdatePolicy can guard. Only the template says
// whether such a policy exists, so a recovery that set an alias's version could move all traffic without the
// canary (S79).
func (t *task) mayCallForWork(it *plan.Item) bool {
	_, follows := t.provider.(resource.RolloutProvider)
	return follows && len(decide.ClassifyChanges(it.Fields).Write) > 0
}

// withinPlan reports whether the run's first decision stays within the plan.
func (t *task) withinPlan(it *plan.Item) bool {
	p := t.planned
	switch {
	case p.Action == action.Wait:
		// The plan could not tell yet what would follow the wait.
		return slices.Contains([]action.Kind{action.Create, action.Reclaim, action.Update, action.Delete}, it.Action)
	case it.Action == action.Create && p.Action == action.Replace && p.Status == record.Deleting: // An earlier run's delete has ended.
		return true
	case it.Action == action.Delete && len(it.Calls) == 0:
		return p.Action == action.Delete
	case it.Action == action.Retain && p.IsRetainedUntilParentGoes(): // The parent's delete does the rest.
		return true
	case t.movesRefusedCreate(it):
		return true
	case it.ReturnsTo != p.ReturnsTo, it.ReclaimsRetained != p.ReclaimsRetained, plan.HotfixedSince(p, it):
		return false
	case t.follows && (it.Action == action.Update || it.Action == action.Replace):
		// A dependency has got a new object that the plan could not foresee, so this resource must follow it.
		return true
	case p.Marks.FollowsRules && it.Action == action.Update: // The run's own rules have changed what a read of the group shows.
		return true
	case t.onlyFinishesRequest(it):
		return true
	case it.Action == action.Replace && p.MayBeReplaced(), t.sparesReplacement(it):
		return t.sameInputHash(it)
	default:
		return it.Action == p.Action && t.sameInputHash(it)
	}
}

// onlyFinishesRequest reports whether an earlier run has sent all values of a planned update, so that only the outcome
// of that request is left. That happens if a saved plan runs again.
func (t *task) onlyFinishesRequest(it *plan.Item) bool {
	isSameUpdate := it.Action == action.Update && t.planned.Action == action.Update && it.Gen == t.planned.Gen
	if !isSameUpdate || slices.ContainsFunc(it.Fields, diff.Field.Changes) {
		return false
	}
	return t.earlierRequest.resolved || t.peek().AwaitsSuccess()
}

// volatileParams returns the params that may read differently than in the plan although nobody else has changed them.
// An earlier run's request may have ended since (S88), and an earlier task of this run may have started or stopped
// sharing the object (S81). The plan's role may also have been unable to read a param.
func (t *task) volatileParams() []string {
	schema := t.provider.Schema()
	volatile := union(t.earlierRequest.params, lists.Filter(schema.HiddenFromPlanners, t.planLacksValueOf))
	if schema.Sharing != nil {
		return union(volatile, schema.Sharing.Remarks)
	}
	return volatile
}

// planLacksValueOf reports whether the plan's read has returned nothing for a param.
func (t *task) planLacksValueOf(param string) bool {
	return !slices.ContainsFunc(t.planned.Fields, func(f diff.Field) bool { return f.Path.Top() == param && !f.Observed.IsNil() })
}

// sameInputHash reports whether the inputs of a decision are the same as in the plan, apart from the volatile params.
func (t *task) sameInputHash(it *plan.Item) bool {
	if plan.SameInputs(t.planned, it, t.env.Sealer) {
		return true
	}
	volatile := t.volatileParams()
	if len(volatile) == 0 || t.planned.Finding != nil || it.Finding != nil {
		return false
	}
	withoutVolatile := func(it plan.Item) *plan.Item {
		it.Fields = slices.DeleteFunc(slices.Clone(it.Fields), func(f diff.Field) bool { return slices.Contains(volatile, f.Path.Top()) })
		return &it
	}
	return len(plan.Moved(withoutVolatile(*t.planned), withoutVolatile(*it))) == 0
}

// movesRefusedCreate reports whether a refused create that the plan would retry now has another key, as a queue's
// policy does when its queue is replaced. The refused create made nothing, and the run has found nothing at the new
// key.
func (t *task) movesRefusedCreate(it *plan.Item) bool {
	wasRefused := t.planned.Action == action.Create && t.planned.Finding != nil && t.planned.Finding.NeverRan
	startsAfresh := it.Action == action.Create && it.Finding == nil
	return wasRefused && startsAfresh
}

// sparesReplacement reports whether an update is enough where the plan showed a replacement. The plan predicts a
// replacement for a reference to a new resource, whose value may turn out to equal the deployed value.
func (t *task) sparesReplacement(it *plan.Item) bool {
	return it.Action == action.Update && t.planned.Action == action.Replace && !t.acted
}

// permitFields refuses to write fields that the plan did not show, except on an object that this run created.
func (t *task) permitFields(it *plan.Item) ending {
	switch t.planned.Action {
	case action.Create, action.Replace:
		if !t.sparesReplacement(it) {
			return proceed
		}
	case action.Wait:
		return t.permitAfterWait(it)
	}
	unforeseeable := t.follows || len(t.refusedInPlace) > 0
	wasForeseen := t.planned.MayBeReplaced() || t.planned.MayCreate()
	if it.Action == action.Replace && !wasForeseen && !unforeseeable {
		return ends(event.Blocked, words.RunUnplannedReplace.With(it.Detail))
	}
	if t.replaced {
		return proceed
	}
	shown := t.shownParams(it)
	for _, param := range decide.ClassifyChanges(it.Fields).Write {
		if !shown[param] {
			return ends(event.Stale, words.RunFieldChanged.With(param))
		}
	}
	return proceed
}

// shownParams returns the top-level params that the approval of the planned item lets the run write.
func (t *task) shownParams(it *plan.Item) map[string]bool {
	shown := map[string]bool{}
	for _, param := range slices.Concat(t.owedParams(), t.volatileParams()) {
		shown[param] = true
	}
	witness := t.provider.Schema().Witness
	planned := map[value.Path]value.Value{}
	for _, f := range t.planned.Fields {
		planned[f.Path] = f.Observed
		seemedUnchanged := f.Verdict == diff.Match || (f.Verdict == diff.Unverified && witness.Covers(f.Path))
		//seed:shown-fields
		if !seemedUnchanged { // Nobody approved writing such a field, or undoing a hotfix that came after the plan.
			shown[f.Path.Top()] = true
		}
	}
	for _, f := range it.Fields {
		old, compared := planned[f.Path]
		readsAsPlanned := compared && value.Equal(old, f.Observed)
		isDisproven := f.Overwrites && !f.Edited && witness.Covers(f.Path) // Its own read never moves.
		getsNewValue := f.Verdict == diff.Differs || f.Verdict == diff.Changed
		if readsAsPlanned && getsNewValue && !isDisproven {
			shown[f.Path.Top()] = true // The object is unchanged, and a dependency gave the field a new value.
		}
		if t.follows && !value.Equal(f.Desired, f.Recorded) {
			shown[f.Path.Top()] = true
		}
	}
	return shown
}

// permitAfterWait allows only the template's changes after a planned wait. The plan could not show drift, so that needs a new plan.
func (t *task) permitAfterWait(it *plan.Item) ending {
	//seed:after-wait
	if t.planned.Status != record.Created {
		return proceed
	}
	for _, f := range it.Fields {
		if f.Immutable || f.Verdict != diff.Differs || slices.Contains(t.editedParams, f.Path.Top()) {
			continue
		}
		if f.Observed.IsSet() && value.Equal(f.Desired, f.Recorded) {
			return ends(event.Stale, words.RunFieldChangedUnseen.With(f.Path))
		}
		t.editedParams = append(t.editedParams, f.Path.Top())
	}
	return proceed
}

// notApproved ends a task that lacks approvals, and lists the flags that give them.
func notApproved(it *plan.Item, missing []plan.Approval) ending {
	lacking := *it
	lacking.Needs = missing
	flags := lacking.FlagsBeyond(nil)
	why := words.RunNotApproved.With(command.Shell(flags...))
	switch {
	case lacking.IsHeld():
		why = words.RunIsHeld.With()
	case len(flags) == 0: // --yes would have approved it, so the user has chosen what runs, as with the answer "keep".
		why = words.RunLeftOut.With()
	}
	if slices.Contains(missing, plan.ApprovalOverwrite) { // An automatic rollback shows no plan that would give the reason.
		return ends(event.Blocked, append(slices.Clip(it.Why), why))
	}
	return ends(event.Blocked, why)
}

// consented reports whether the user has allowed the task to destroy data.
func (t *task) consented() bool {
	return t.dataLoss || slices.Contains(t.approvals, plan.ApprovalDataLoss)
}

// guardEmpty blocks a delete that the plan showed as empty, unless the run's own count has proven that again (S25).
func guardEmpty(s *decide.Subject) ending {
	wasCounted := s.Contents.State != ""
	if wasCounted && !s.Contents.IsEmpty() {
		return ends(event.Blocked, plan.WhyNotEmpty(s.Contents))
	}
	return proceed
}

// guardData blocks a delete that destroys data without approval (S25).
func (t *task) guardData(s *decide.Subject) ending {
	if loss := s.Loss(); loss != "" && !t.consented() {
		return ends(event.Blocked, words.RunLosesData.With(loss, t.planned.ID))
	}
	return proceed
}
