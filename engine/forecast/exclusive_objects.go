package forecast

import (
	"cmp"
	"slices"
	"strings"

	"reclaim/engine/inspect"
	"reclaim/engine/model/action"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/plan"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// checkPlace finds a new object that cannot exist beside one which only the clean-up deletes, such as a second policy of a bucket.
func (f *forecaster) checkPlace(r *row, changing []*row) {
	isKnown := r.schema != nil && r.next != nil
	takesPlace := r.makesObject() || r.editsHolders()
	if !takesPlace || !isKnown || r.Outlook.WouldFail() {
		return
	}
	for _, other := range changing {
		leavesLater := other.Removal || (other.Action == action.Replace && other.Order == plan.CreateFirst)
		mayLeaveLater := other != r && other.editsHolders() && !slices.Contains(r.DependsOn, other.ID)
		isAlike := other.schema != nil && other.old != nil && f.space(other) == f.space(r)
		isRival := isAlike && (leavesLater || mayLeaveLater)
		if !isRival {
			continue
		}
		old := withKeyOf(r.schema, other.schema, textsOf(f.paramsBefore(other)))
		next := withKeyOf(other.schema, r.schema, textsOf(f.paramsAfter(r)))
		if f.isGone(other.ID) {
			other.deleteByKey(r, other.sharedAddress(old, next))
			continue
		}
		switch param := contested(r.schema, old, next); {
		case param == "", other == r && r.rereadsOneOf(slices.Concat(r.schema.Key, r.schema.Natural, []string{param})):
			continue
		case other == r && !value.Equal(old[param], next[param]):
			r.fail(words.FailsOverlap.With(param))
		case other == r:
			r.fail(words.FailsFixedValue.With(param))
		default:
			r.fail(words.FailsPlaceHeld.With(other.ID))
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
		if hasOne && haveItemInCommon(f.paramsAfter(r)[r.schema.Key[0]], value.Of(live.Physical)) {
			r.mayFail(words.ForecastHasPolicy.With(id))
		}
	}
}

// editsHolders reports whether an update puts an object on other holders, as a policy on other roles.
func (r *row) editsHolders() bool {
	isEditedList := func(name string) bool {
		param := r.schema.Param(name)
		return param != nil && param.Mode == resource.MemberParam && r.editsProperty(name)
	}
	return r.Action == action.Update && r.schema != nil && slices.ContainsFunc(r.schema.Key, isEditedList)
}

// withKeyOf adds to one type's params their key as another type spells it that makes the same objects (Schema.SameAs).
func withKeyOf(other, own *resource.Schema, params value.Map) value.Map {
	for i := range min(len(other.Key), len(own.Key)) {
		if other.Key[i] != own.Key[i] {
			params = params.With(other.Key[i], params[own.Key[i]])
		}
	}
	return params
}

// deleteByKey marks the clean-up of an object that is gone, if a new one has its key, which may be "". That one is deleted in its place.
func (r *row) deleteByKey(successor *row, key string) {
	if key == "" || !r.deletesOld() {
		return
	}
	r.Need(plan.GrantDataLoss)
	r.Explain(append(r.Why.Without(words.ForecastGoneAlready, words.ForecastRenamedTo), words.ForecastDeletesNew.With(successor.ID, key))...)
}

func textsOf(params value.Map) value.Map { return inspect.AsTexts(value.OfMap(params)).Fields() }

// contested returns the params in which two declarations have one key, or share something else that only one object can have. It is ""
// if both can exist. Scalars must be texts.
func contested(schema *resource.Schema, old, next value.Map) string {
	old = withOwnKey(schema, old)
	next = withOwnKey(schema, next)
	return cmp.Or(sharedKey(schema, old, next), schema.Contested(old, next))
}

// withOwnKey adds the parts of the key that no template writes, as those of a DNS record.
func withOwnKey(schema *resource.Schema, params value.Map) value.Map {
	if schema.DeriveKey == nil {
		return params
	}
	return schema.DeriveKey(params)
}

// uniqueName is the name that a new object is to have for itself, or "". A stage's counts too, which CloudFormation cannot make up.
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

// sharedKey returns the params by which two declarations mean the very same object, or "". A list in the key stands for one object on
// each of its holders, so one holder in common is enough.
func sharedKey(schema *resource.Schema, old, next value.Map) string {
	shared := lists.Filter(schema.Key, func(param string) bool { return next[param].IsSet() && haveItemInCommon(old[param], next[param]) })
	isShared := func(param string) bool { return slices.Contains(shared, param) }
	differs := func(param string) bool {
		if slices.Contains(schema.AnyOf, param) {
			return !slices.ContainsFunc(schema.AnyOf, isShared)
		}
		return !isShared(param) && (old[param].IsSet() || next[param].IsSet())
	}
	isNamed := schema.Name == nil || next[schema.Name.Param].IsSet()
	if !schema.KeyByParams() || !isNamed || slices.ContainsFunc(schema.Key, differs) {
		return ""
	}
	return strings.Join(shared, " and ")
}

func haveItemInCommon(a, b value.Value) bool {
	return slices.ContainsFunc(a.AsList(), func(item value.Value) bool { return !item.HasUnknown() && slices.ContainsFunc(b.AsList(), item.Equal) })
}
