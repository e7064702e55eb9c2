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

// This file finds two declarations that want the same name. For example, the stacks shop and api of one app both add a
// queue with the QueueName "mail". Neither queue exists yet, so a read finds the name free, but the second create would
// fail.
//
// Each declaration therefore leaves a claim, and each new resource is compared with the claims so far, including those
// of earlier stacks. Start at findNameClashes.

// A claim has the params of a resource in the new template, from which identity.Contested finds a clash.
type claim struct {
	stack    *Stack
	id       string
	params   value.Map // see claimedParams
	written  value.Map // keeps the known items of a list that has unknown ones too
	physical string    // of an object that stays
	isComing bool      // it creates a resource, and no failure was found for it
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

// space returns a key that is equal for two resources whose names can collide. For roles, that key is the same in all
// Regions.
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

// claimedParams returns a row's new params with a stand-in text for each unknown value. Equal expressions in one stack
// get equal texts, so two security groups in the same new VPC can clash. written has the params without stand-ins.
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
		if isDeleted := r.Action == action.Delete || isRenamed; isDeleted && !r.Marks.LeftBehind {
			f.after.freed[f.object(r, r.schema.Physical(live.Object.Key))] = true
		}
	}
}

func (f *forecaster) isFreed(r *row, physical string) bool {
	return slices.ContainsFunc(f.before, func(s *Stack) bool { return s.after.freed[f.object(r, physical)] })
}
