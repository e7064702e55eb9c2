package forecast

import (
	"slices"

	"reclaim/engine/decide"
	"reclaim/engine/input/template"
	"reclaim/engine/model/action"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/plan"
	"reclaim/engine/state"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// This file predicts what becomes of a resource and its data, once the row's action is known. For the table Carts:
//
//	removed                                    it is deleted with its items
//	removed, with DeletionPolicy Retain        it stays
//	replaced, with UpdateReplacePolicy Retain  the old table keeps the items, and the new table starts empty
//	removed, with deletion protection          the delete fails, and CloudFormation leaves the table behind
//
// An update can lose data too, as a log group's shorter retention does. Start at addFate.

// addFate says what becomes of the object and its data. A removal uses the deployed template's policy.
func (f *forecaster) addFate(r *row) {
	f.dropIgnoredPolicies(r)
	switch {
	case r.Removal && state.Keeps(r.PolicyDelete):
		r.Act(action.Retain, plan.ApprovalChange, words.ForecastRetained.With())
	case r.Removal:
		f.noteDeleteLosses(r)
		f.noteLatePolicy(r)
	case r.Action == action.Replace && f.isGone(r.ID): // Nothing is left to keep or to delete.
	case r.Action == action.Replace && state.Keeps(r.PolicyReplace):
		r.OldFate = words.ForecastOldRetained.With(r.Old).String()
		r.startEmpty()
	case r.Action == action.Replace && r.Order == plan.DeleteFirst:
		r.OldFate = words.DeletedFirst.With(r.Old).String()
		f.noteDeleteLosses(r)
	case r.Action == action.Replace:
		r.OldFate = words.DeletedAfter.With(r.Old).String()
		f.noteDeleteLosses(r)
	case r.Action == action.Update && r.schema != nil && r.old != nil:
		f.addUpdateLosses(r)
	}
}

// dropIgnoredPolicies changes to Delete each policy of a row that CloudFormation accepts but does not apply. It says so
// if the update deletes the resource, or adds such a policy.
func (f *forecaster) dropIgnoredPolicies(r *row) {
	isReplaced := r.Action == action.Replace
	if isReplaced && r.Order == plan.DeleteFirst && state.Keeps(r.PolicyReplace) {
		r.PolicyReplace = record.PolicyDelete
		r.Also(words.ForecastRetainIgnored.With(r.Type))
	}
	onRemoval := f.effectivePolicy(r.Type, r.PolicyDelete)
	onReplacement := f.effectivePolicy(r.Type, r.PolicyReplace)
	hasNewPolicy := r.old == nil || r.old.WrittenDeletionPolicy() != r.PolicyDelete
	missesOnRemoval := onRemoval != r.PolicyDelete && (r.Removal || hasNewPolicy)
	missesOnReplacement := onReplacement != r.PolicyReplace && isReplaced
	if missesOnRemoval || missesOnReplacement {
		r.Also(words.ForecastNoSnapshot.With(r.Type))
	}
	r.PolicyDelete = onRemoval
	r.PolicyReplace = onReplacement
}

// effectivePolicy returns Delete for the policy Snapshot on a type without snapshots, and any other policy as it is.
func (f *forecaster) effectivePolicy(typ, policy string) string {
	if policy == record.PolicySnapshot && !f.env.Stacks.Replacing(typ).Snapshots {
		return record.PolicyDelete
	}
	return policy
}

// noteLatePolicy is for a resource that gets a stronger DeletionPolicy in the same update in which a condition removes it.
func (f *forecaster) noteLatePolicy(r *row) {
	policy := f.effectivePolicy(r.Type, f.next.LeftOutPolicy(r.ID))
	if keepingRank(policy) > keepingRank(r.PolicyDelete) && !f.isGone(r.ID) {
		r.Also(words.ForecastLatePolicy.With(policy))
	}
}

// startEmpty notes that a replacement leaves the data in the old object.
func (r *row) startEmpty() {
	if r.containsAppData() {
		r.LeavesData = true
		r.Lose(words.StartsEmpty.With(r.Old, r.schema.Data))
	}
}

func (r *row) containsData() bool {
	return r.schema != nil && r.schema.DataBearing && !r.Superseded && !r.keepsData
}

// noteWhereDataIs sets keepsData from the deployed object's params.
func (r *row) noteWhereDataIs(params value.Map) {
	r.keepsData = r.schema != nil && !r.schema.DeleteLosesData(params)
}

func (r *row) containsAppData() bool {
	return r.containsData() && !r.schema.Auxiliary && !r.schema.Revision
}

// noteDeleteLosses notes what the delete of a row's old resource destroys, or that the delete would fail.
func (f *forecaster) noteDeleteLosses(r *row) {
	live := f.live[r.ID]
	if live != nil && live.Object != nil {
		r.noteWhereDataIs(live.Object.Params)
	}
	blocker := f.blockerOf(r)
	if blocker != "" && r.Order == plan.DeleteFirst {
		r.fail(words.FailsBlocked.With(blocker))
	}
	switch {
	case r.schema == nil, f.isGone(r.ID):
	case blocker != "":
		r.leaveBehind(blocker)
		return
	case resource.IsCustom(r.Type) && r.Removal && r.old != nil:
		f.askHandlerForLoss(r)
	case r.containsData() && live != nil:
		r.lose(decide.DataLoss(r.schema, live.Object))
	case r.containsData():
		r.lose(decide.DataLoss(r.schema, nil))
	case r.schema.Address != "":
		r.Lose(words.LosesAddress.With(r.schema.Address))
	}
	if f.isSavedByDefault(r) {
		r.PolicyDelete = record.PolicySnapshot
	}
	f.suggestReplacePolicy(r)
}

// suggestReplacePolicy is for a template that guards data against a removal, and loses it to a replacement.
func (f *forecaster) suggestReplacePolicy(r *row) {
	losesData := r.Action == action.Replace && slices.Contains(r.Needs, plan.ApprovalDataLoss)
	if !losesData || r.next == nil || keepingRank(r.PolicyReplace) > 0 {
		return
	}
	switch onRemoval := f.effectivePolicy(r.Type, r.next.WrittenDeletionPolicy()); {
	case state.Keeps(onRemoval) && r.Order != plan.DeleteFirst:
		r.Also(words.ForecastOtherPolicy.With("Retain"))
	case onRemoval == record.PolicySnapshot:
		r.Also(words.ForecastOtherPolicy.With(onRemoval))
	}
}

// leaveBehind notes that a resource's delete would fail. Its data stays at risk, because the delete succeeds once the
// blocker is gone.
func (r *row) leaveBehind(blocker string) {
	if r.containsData() {
		r.Need(plan.ApprovalDataLoss)
	}
	if r.Order == plan.DeleteFirst {
		return
	}
	r.OldFate = ""
	keep := words.ForecastKeepRemoved
	if r.Action == action.Replace {
		keep = words.ForecastKeepReplaced
		r.startEmpty()
	}
	r.Also(words.ForecastLeftBehind.With(blocker, r.Physical, keep.With()))
	r.Marks.LeftBehind = true
}

// blockerOf says why the delete of a row's resource would fail, or returns "". It ignores a blocker that a dependent
// resource removes first, by detaching itself, or as a custom resource that empties a bucket.
func (f *forecaster) blockerOf(r *row) string {
	live := f.live[r.ID]
	if live == nil || f.old == nil {
		return ""
	}
	leavers := lists.Filter(f.old.Resources, func(user *template.Resource) bool {
		leaves := r.Action == action.Replace || f.next.Resource(user.ID) == nil
		return leaves && slices.Contains(user.DependsOn, r.ID)
	})
	for _, b := range live.Blockers {
		clears := func(user *template.Resource) bool {
			return user.Type == b.Holder || (b.IsContents && resource.IsCustom(user.Type))
		}
		if !slices.ContainsFunc(leavers, clears) {
			return b.Why
		}
	}
	return ""
}

// isSavedByDefault reports whether CloudFormation takes a snapshot of a removed resource that has no DeletionPolicy, as of a database.
func (f *forecaster) isSavedByDefault(r *row) bool {
	hasDefault := r.Removal && r.PolicyDelete == "" && r.old != nil && r.schema != nil && r.schema.SnapshotByDefault != nil
	return hasDefault && r.schema.SnapshotByDefault(f.paramsBefore(r))
}

func (r *row) lose(lost ...words.Message) {
	r.Need(plan.ApprovalDataLoss)
	r.Lose(lost...)
}

// riskLoss gives a row the risk of a loss, without saying that its object's data is destroyed.
func (r *row) riskLoss(why words.Message) {
	r.risksLoss = true
	if !hasMessage(r.Why, why) {
		r.Also(why)
	}
}

// namesLoss reports whether the row already lists this loss. A row must list each of its losses, because --allow
// excuses all of them at once.
func (r *row) namesLoss(loss words.Message) bool { return hasMessage(r.Lost, loss) }

func hasMessage(messages words.Messages, wanted words.Message) bool {
	return slices.ContainsFunc(messages, wanted.Equal)
}

// addUpdateLosses notes what an update destroys, as a shorter retention does, and what a replacement would if it came to that.
func (f *forecaster) addUpdateLosses(r *row) {
	var lost words.Messages
	for _, e := range r.edits {
		before, after := f.resolvedSides(r, e)
		if now := f.setOutside(r, e); now.IsSet() {
			before = now
		}
		switch {
		case !e.isProperty:
		case after.HasUnknown():
			r.markPossibleLosses(e.name, after)
		default:
			lost = append(lost, decide.UpdateLosses(r.schema, e.name, before, after)...)
		}
	}
	if len(lost) > 0 {
		r.lose(lost...)
	}
	if r.mayLoseData() {
		r.Also(words.ForecastMayLose.With(r.schema.Data))
	}
}

// offerExcuse suggests --allow for a replacement that is only possible. That flag excuses the whole row, so it is not
// suggested if the row would fail, lose data or open access even without a replacement.
func (r *row) offerExcuse() {
	losesData := r.risksLoss || slices.Contains(r.Needs, plan.ApprovalDataLoss)
	hasOtherRisk := r.Outlook.WouldFail() || losesData || r.Outlook.Has(plan.RiskAccess)
	if r.Action == action.Update && r.mayBeReplacedByAWS() && !hasOtherRisk {
		r.Also(words.ForecastMayBeInPlace.With(r.Type, r.ID))
	}
}

// mayBeReplacedByAWS reports a possible replacement, except of a custom resource. Its handler could answer any edit
// with a replacement, so --fail-on would stop most releases.
func (r *row) mayBeReplacedByAWS() bool { return r.MayBeReplaced() && !resource.IsCustom(r.Type) }

func (r *row) mayLoseData() bool {
	return r.mayBeReplacedByAWS() && r.containsData() && !r.schema.Revision
}
