package forecast

import (
	"slices"

	"reclaim/engine/forecast/identity"
	"reclaim/engine/model/action"
	"reclaim/engine/model/value"
	"reclaim/engine/plan"
	"reclaim/engine/state"
	"reclaim/engine/words"
)

// No read shows that two declarations want one name while neither object exists. So the declarations are compared with each other.

// A claim is what a resource of the new template takes for itself.
type claim struct {
	stack    *Stack
	id       string
	params   value.Map // see claimedParams
	written  value.Map // keeps the known items of a list that has unknown ones too
	physical string    // of an object that stays
	isComing bool      // it makes a new object, and its own stack has nothing against that
}

// aftermath is what a stack's deploy leaves to the app's later stacks.
type aftermath struct {
	claims  map[string][]claim // by the type and the space in which its names are unique
	freed   map[string]bool    // the objects that it deletes, as row.object names them
	exports map[string]bool    // true for one that it adds, and false for one that goes

	unpaired  []dataStore            // those that it creates or retains, and between which none of its settings switches
	published map[string]value.Value // the SSM parameters that it writes, by name; Absent for one that it deletes
}

func newAftermath() aftermath {
	return aftermath{claims: map[string][]claim{}, freed: map[string]bool{}, exports: map[string]bool{}, published: map[string]value.Value{}}
}

func (r *row) makesObject() bool { return r.Action == action.Create || r.Action == action.Replace }

// space is equal for two resources whose names can collide. Those of roles do so across regions, for example.
func (f *forecaster) space(r *row) string { return r.schema.Claim(f.Scope(), nil) }

// object names an object of a row's type in a way that holds for every stack.
func (f *forecaster) object(r *row, physical string) string { return f.space(r) + " " + physical }

// findNameClashes fails each new object that cannot exist beside another of the new templates: one that stays, or that comes before it.
func (f *forecaster) findNameClashes(rows []*row) {
	var staying, coming []*row
	for _, r := range rows {
		switch {
		case r.schema == nil, r.next == nil:
		case r.makesObject():
			coming = append(coming, r)
		case !f.isGone(r.ID):
			staying = append(staying, r)
		}
	}
	for _, r := range slices.Concat(staying, coming) {
		claimed, written := f.claimedParams(r)
		own := claim{stack: f.Stack, id: r.ID, params: claimed, written: written}
		if r.makesObject() && !r.Outlook.WouldFail() {
			f.checkNameClash(r, own)
			own.isComing = !r.Outlook.WouldFail()
		}
		if !r.makesObject() {
			own.physical = r.Physical
		}
		f.after.claims[f.space(r)] = append(f.after.claims[f.space(r)], own)
	}
}

func (f *forecaster) checkNameClash(r *row, own claim) {
	for _, other := range f.claimsSoFar(f.space(r)) {
		if param := identity.Contested(r.schema, other.params, own.params); param != "" {
			r.fail(words.FailsDuplicate.With(f.nameOf(other), param))
			return
		}
	}
}

func claimsOf(stacks []*Stack, space string) (claims []claim) {
	for _, s := range stacks {
		claims = append(claims, s.after.claims[space]...)
	}
	return claims
}

// claimsSoFar returns those of this stack, and then those of the earlier ones.
func (f *forecaster) claimsSoFar(space string) []claim {
	return claimsOf(slices.Concat([]*Stack{f.Stack}, f.before), space)
}

func (f *forecaster) nameOf(c claim) string {
	if c.stack == f.Stack {
		return c.id
	}
	return plan.Qualified(c.stack.Name(), c.id)
}

// claimedParams puts a text in the place of each value that is not known yet. It is equal where the stack has one expression twice, as
// for two security groups in one new VPC. It also returns the values as they are.
func (f *forecaster) claimedParams(r *row) (claimed, written value.Map) {
	params := value.Map{}
	properties := r.next.WrittenProperties(f.attributesForNames)
	for name, w := range properties {
		params[name] = w.Value
		if w.Value.HasUnknown() {
			params[name] = value.Of(f.Scope().Region + f.Name() + w.Form)
		}
	}
	return textsOf(params), valuesOf(properties)
}

// noteFreed remembers the objects that the deploy deletes, so that a later stack may take their names.
func (f *forecaster) noteFreed(rows []*row) {
	for _, r := range rows {
		live := f.live[r.ID]
		if live == nil || live.Object == nil || r.schema == nil {
			continue
		}
		isRenamed := r.Action == action.Replace && !r.keepsName() && !state.Keeps(r.PolicyReplace)
		if isDeleted := r.Action == action.Delete || isRenamed; isDeleted && !r.WouldBeLeftBehind() {
			f.after.freed[f.object(r, r.schema.Physical(live.Object.Key))] = true
		}
	}
}

func (f *forecaster) isFreed(r *row, physical string) bool {
	return slices.ContainsFunc(f.before, func(s *Stack) bool { return s.after.freed[f.object(r, physical)] })
}
