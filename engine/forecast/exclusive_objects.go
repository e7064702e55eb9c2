package forecast

import (
	"slices"
	"strings"

	"reclaim/engine/forecast/identity"
	"reclaim/engine/inspect"
	"reclaim/engine/model/action"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/plan"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// This file finds new resources that cannot exist beside an old resource of the same stack. CloudFormation creates
// first, and deletes only in its clean-up at the end.
//
// For example, the user gives a bucket's policy another logical ID. A bucket has only one policy, so the create fails
// while the old policy exists. The same happens to a subnet that moves to another Availability Zone and keeps its CIDR
// block. Start at checkPlace.

// checkPlace fails a row whose new resource conflicts with one that is deleted only later. That may be the row's own
// old resource. changing has all rows that change.
func (f *forecaster) checkPlace(r *row, changing []*row) {
	isKnown := r.schema != nil && r.next != nil
	takesPlace := r.makesObject() || r.editsAttachments()
	if !takesPlace || !isKnown || r.Outlook.WouldFail() {
		return
	}
	for _, other := range changing {
		leavesLater := other.Removal || (other.Action == action.Replace && other.Order == plan.CreateFirst)
		mayLeaveLater := other != r && other.editsAttachments() && !slices.Contains(r.DependsOn, other.ID)
		isAlike := other.schema != nil && other.old != nil && f.space(other) == f.space(r)
		isRival := isAlike && (leavesLater || mayLeaveLater)
		if !isRival {
			continue
		}
		old := identity.WithKeyOf(r.schema, other.schema, textsOf(f.paramsBefore(other)))
		next := identity.WithKeyOf(other.schema, r.schema, textsOf(f.paramsAfter(r)))
		if f.isGone(other.ID) {
			other.deleteByKey(r, other.sharedAddress(old, next))
			continue
		}
		switch param := identity.Contested(r.schema, old, next); {
		case param == "", other == r && r.rereadsOneOf(slices.Concat(r.schema.Key, r.schema.Natural, []string{param})):
			continue
		case other == r && !value.Equal(old[param], next[param]): // Different values conflict, as overlapping CIDR blocks do.
			r.fail(words.FailsOverlap.With(param))
		case other == r:
			r.fail(words.FailsFixedValue.With(param))
		default:
			r.fail(words.FailsPlaceOccupied.With(other.ID))
		}
		return
	}
}

// checkStrayPolicy finds a policy that comes to a bucket or a queue of the stack which has one from elsewhere.
func (f *forecaster) checkStrayPolicy(r *row) {
	if r.next == nil || r.schema == nil || r.Outlook.WouldFail() {
		return
	}
	for _, id := range r.DependsOn {
		live := f.live[id]
		hasOne := live != nil && live.StrayPolicyType == r.Type && !f.isFreed(r, live.Physical)
		if hasOne && identity.HaveItemInCommon(f.paramsAfter(r)[r.schema.Key[0]], value.Of(live.Physical)) {
			r.mayFail(words.ForecastHasPolicy.With(id))
		}
	}
}

// editsAttachments reports whether an update edits the list of resources that something is attached to, such as the
// Roles of an inline policy.
func (r *row) editsAttachments() bool {
	isEditedList := func(name string) bool {
		param := r.schema.Param(name)
		return param != nil && param.Mode == resource.MemberParam && r.editsProperty(name)
	}
	return r.Action == action.Update && r.schema != nil && slices.ContainsFunc(r.schema.Key, isEditedList)
}

// deleteByKey marks the delete of a resource that is already gone, if the new resource successor gets its physical ID.
// The clean-up would delete that new resource instead. key names the params that the two share, or is "".
func (r *row) deleteByKey(successor *row, key string) {
	if key == "" || !r.deletesOld() {
		return
	}
	r.Need(plan.ApprovalDataLoss)
	r.Explain(append(r.Why.Without(words.ForecastGoneAlready, words.ForecastRenamedTo), words.ForecastDeletesNew.With(successor.ID, key))...)
}

func textsOf(params value.Map) value.Map { return inspect.AsTexts(value.OfMap(params)).Fields() }

// uniqueName returns the name that a new resource must have for itself, or "". That includes names that CloudFormation
// cannot generate, such as a stage's.
func (r *row) uniqueName() string {
	if r.schema == nil || r.schema.Name != nil {
		return r.fixedName()
	}
	if r.schema.Identity == resource.Upsert || r.schema.Sharing != nil { // Such a create succeeds on what is there.
		return ""
	}
	exclusive := lists.Map(r.schema.Exclusive, func(e resource.Exclusive) string { return e.Param })
	for _, param := range slices.Backward(slices.Concat(r.schema.Key, r.schema.Natural, exclusive)) {
		noun, isName := strings.CutSuffix(param, "Name")
		if isName && strings.HasSuffix(r.Type, noun) { // Otherwise it names a parent.
			return r.foreseen.Text(param)
		}
	}
	return r.foreseen.Text(r.keyParam())
}

// keyParam returns the param that serves as the name of a resource which has a key instead, such as a route's RouteKey, or "".
func (r *row) keyParam() string {
	for _, param := range r.schema.Natural {
		if noun, isKey := strings.CutSuffix(param, "Key"); isKey && strings.HasSuffix(r.Type, noun) {
			return param
		}
	}
	return ""
}

// sharedAddress returns the params by which a new object would get the physical ID of the row's object, or "".
func (r *row) sharedAddress(old, next value.Map) string {
	return identity.SharedAddress(r.schema, r.Physical, old, next)
}
