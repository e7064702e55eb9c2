package movecheck

import (
	"slices"
	"strings"

	"reclaim/engine/diff"
	"reclaim/engine/input/template"
	"reclaim/engine/model/action"
	"reclaim/engine/model/record"
	"reclaim/engine/model/value"
	"reclaim/engine/model/verdict"
	"reclaim/engine/move"
	"reclaim/engine/plan"
	"reclaim/engine/state"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// This file inspects individual properties ("settings") to find the switches that a comparison of dependencies misses
// (S74). For example, a variable of the function Api changes from the table Carts to the table Baskets, which is
// already deployed. Api is a "user" of Carts, and now a "leaver".
//   - If Carts is removed and retained, that usually completes a migration. The plan only reports the data left behind.
//   - If Carts once had the logical ID Baskets, the user probably wants the old table. The switch needs approval.
//   - If reclaim.yaml has an unapplied moved: entry from Carts to Baskets, Api is blocked, because the data has not
//     moved.
//
// guardSettings goes through each kind of object that can be left behind.

// guardSettings flags or blocks the property changes that switch a dependent away from a stateful resource.
func (in *Input) guardSettings(own itemsByAddress) {
	in.blockUnfollowedEntries(own)
	for i := range in.State.Records() {
		old := &in.State.Records()[i]
		it := own[old.Address()]
		switch {
		case it == nil, it.Gen != old.Gen, !in.containsAppData(old.Type):
		case it.Action == action.Retain && !in.switchesToNew(old):
			in.guardRetainedRemoval(it, old, in.leaversOf(own, old))
		case !it.Removal:
			in.markEmptySubstitutes(own, old, in.usersAmong(own, it))
			in.blockCrossing(old, in.usersAmong(own, it))
		}
	}
	for _, it := range own {
		// Dependents may return to an earlier object, or leave another stack's resource for a new one.
		if returns := it.ReclaimsRetained || it.Restores > 0; returns && !it.LeavesData && in.containsAppData(it.Type) {
			in.markReturn(own, it)
		}
		getsUsers := it.Action == action.Create && in.Referenced[it.ID]
		if getsUsers && !it.LeavesData && in.containsAppData(it.Type) {
			in.markSubstituteForOtherStack(own, it)
		}
	}
	// Objects that an earlier deploy has retained, and that have only a tombstone.
	for _, tombstone := range in.History.Retained() {
		if in.containsAppData(tombstone.Type) {
			schema := in.schemaOf(tombstone.Type)
			retained := &record.Record{Physical: schema.Physical(tombstone.Key)}
			markLeavers(own, retained, words.LeavesRetained.With(retained.Physical, schema.Data))
		}
	}
	for r := range in.State.All {
		if r.Status == record.Retired && in.containsAppData(r.Type) {
			in.markSwitchOfVersion(own, r)
		}
	}
	in.markLeaversOfFormerStacks(own)
}

// markLeaversOfFormerStacks flags the dependents that switch away from a stack that is no longer in the app, as after a
// stack rename. That stack gets no plan, so no other item reports the data left behind.
func (in *Input) markLeaversOfFormerStacks(own itemsByAddress) {
	last := record.LastWithParameters(in.Runs) // This skips refused deploys, which changed nothing.
	if last == nil || len(in.AppStacks) == 0 {
		return
	}
	for i := range in.State.Others {
		r := &in.State.Others[i]
		hasLeft := slices.Contains(last.Basis.AppStacks, r.Stack.Name) && !slices.Contains(in.AppStacks, r.Stack.Name)
		if hasLeft && r.Status != record.Retired && in.containsAppData(r.Type) {
			markLeavers(own, r, words.LeavesFormerStack.With(r.Address(), in.schemaOf(r.Type).Data))
		}
	}
}

// markSwitchOfVersion flags the dependents that switch to or from a generation that an earlier deploy replaced.
func (in *Input) markSwitchOfVersion(own itemsByAddress, old *record.Record) {
	data := in.schemaOf(old.Type).Data
	isOwn := old.Stack == in.Stack
	isDeletedHere := isOwn && !state.Keeps(old.UpdateReplacePolicy) // The delete already reports data loss.
	if !isDeletedHere {
		markLeavers(own, old, words.LeavesReplaced.With(old.Physical, data))
	}
	if isOwn || in.returnsWithLoss(old) { // The item that restores the generation reports this.
		return
	}
	returns := func(f diff.Field) bool {
		replacesValue := f.Changes() && !currentValue(f).IsNil()
		return replacesValue && state.Mentions(f.Desired, old) && !state.Mentions(currentValue(f), old)
	}
	var returning []*plan.Item
	for _, it := range own {
		if it.CanRun() && slices.ContainsFunc(it.Fields, returns) {
			returning = append(returning, it)
		}
	}
	for _, it := range withoutPolicies(returning) {
		leaveData(it, words.ReturnsToReplaced.With(old.Physical, data))
	}
}

// returnsWithLoss reports whether another stack's plan in this deploy restores a replaced generation, and already
// reports data loss for it.
func (in *Input) returnsWithLoss(old *record.Record) bool {
	returns := func(it *plan.Item) bool {
		isLoss := it.LeavesData || slices.Contains(it.Needs, plan.ApprovalDataLoss)
		restoresIt := it.ID == old.ID && it.Restores > 0 && it.Physical == old.Physical
		return restoresIt && it.CanRun() && isLoss
	}
	return slices.ContainsFunc(in.Earlier, func(p *plan.Plan) bool { return p.Stack == old.Stack && p.Any(returns) })
}

// markSubstituteForOtherStack flags a new resource that a dependent uses instead of another stack's resource. It uses only
// records, so it works even if the other stack's template cannot be read.
func (in *Input) markSubstituteForOtherStack(own itemsByAddress, it *plan.Item) {
	for other := range in.State.All {
		if other.Stack != in.Stack && other.Type == it.Type && !it.LeavesData {
			in.guardReplacementsOfOtherStack(own, move.Switch{Old: other.Address(), New: []record.Address{in.address(it.ID)}})
		}
	}
}

// markLeavers flags the dependents that switch away from the given object. It does nothing if an item already reports
// taking that object's place.
func markLeavers(own itemsByAddress, left *record.Record, how words.Message) {
	var leavers []*plan.Item
	for _, it := range own {
		if it.Old == left.Physical && !it.Removal {
			return
		}
		switches := slices.ContainsFunc(settingsLeaving(it, left), func(f diff.Field) bool { return !f.Desired.IsNil() })
		if switches && it.CanRun() {
			leavers = append(leavers, it)
		}
	}
	for _, it := range withoutPolicies(leavers) {
		leaveData(it, how)
	}
}

// markReturn flags an item that restores an earlier object, if dependents switch back to it and leave data behind in
// another object.
func (in *Input) markReturn(own itemsByAddress, it *plan.Item) {
	for other := range in.State.All {
		isDeleted := other.Stack == in.Stack && !state.Keeps(other.DeletionPolicy) // The delete already reports data loss.
		isMarked := own[other.Address()] != nil && own[other.Address()].LeavesData
		if other.Type != it.Type || isDeleted || isMarked {
			continue
		}
		for _, user := range own {
			if slices.ContainsFunc(settingsLeaving(user, other), func(f diff.Field) bool { return namesObject(f.Desired, it) }) {
				leaveData(it, words.DependentsReturn.With(other.Physical, in.schemaOf(it.Type).Data))
				return
			}
		}
	}
}

// markEmptySubstitutes flags each new resource that a dependent's property switches to while old stays in the template.
func (in *Input) markEmptySubstitutes(own itemsByAddress, old *record.Record, users []*plan.Item) {
	for _, user := range users {
		for _, id := range user.DependsOn {
			it := own[in.address(id)]
			isUnmarked := it != nil && it.Action == action.Create && it.Type == old.Type && !it.LeavesData
			if isUnmarked && slices.ContainsFunc(settingsLeaving(user, old), func(f diff.Field) bool { return namesObject(f.Desired, it) }) {
				leaveData(it, words.StartsEmptyFor.With(old.ID, in.schemaOf(old.Type).Data))
			}
		}
	}
}

// namesObject reports whether a planned value refers to the object that an item creates or restores.
func namesObject(v value.Value, it *plan.Item) bool {
	return slices.Contains(plan.Awaited(v), it.ID) || state.MentionsID(v, it.Physical) || state.MentionsID(v, it.Name)
}

// blockUnfollowedEntries blocks the dependents that would switch to the target of an unapplied moved: entry while the
// data stays at its source. This happens in an environment that missed some releases, if the source ID has been reused
// or the target is already deployed.
func (in *Input) blockUnfollowedEntries(own itemsByAddress) {
	if in.NothingMoved {
		return
	}
	followers := map[record.Move][]*plan.Item{}
	var flags []string
	for _, mv := range in.Moves.Unapplied {
		followers[mv] = in.dependentsSwitchingAlong(own, mv)
		if len(followers[mv]) > 0 {
			flags = append(flags, MoveFlag(in.Moves, mv))
		}
	}
	for _, mv := range lists.Filter(in.Moves.Unapplied, func(mv record.Move) bool { return len(followers[mv]) > 0 }) {
		isVacated := slices.ContainsFunc(in.Moves.Unapplied, func(other record.Move) bool { return other.From == mv.To })
		advice := words.SwitchIsMeant.With()
		if !mv.BetweenStacks() && (in.recordAt(mv.To) == nil || isVacated) {
			advice = words.MoveOrNone.With(strings.Join(flags, " "))
		}
		creates := lists.Filter(own.among(mv.To), func(it *plan.Item) bool { return it.Action == action.Create })
		for _, it := range slices.Concat(followers[mv], creates) {
			it.Block(verdict.ClaimedTwice, words.EntryNotFollowed.With(mv.From.ID, mv.To.In(in.Stack.Name)), advice)
		}
	}
}

// dependentsSwitchingAlong returns the dependents with a property that switches from a move's source to its target. If another stack
// has yet to create the target, its ID is unknown, so any new value is treated as a switch.
func (in *Input) dependentsSwitchingAlong(own itemsByAddress, mv record.Move) []*plan.Item {
	source := own[mv.From]
	old := in.recordAt(mv.From)
	if source == nil || old == nil || !in.containsAppData(old.Type) {
		return nil
	}
	namesTarget := func(f diff.Field) bool {
		if deployed := in.recordAt(mv.To); deployed != nil {
			return state.Mentions(f.Desired, deployed) && !state.Mentions(currentValue(f), deployed)
		}
		return mv.BetweenStacks() || (own[mv.To] != nil && namesObject(f.Desired, own[mv.To]))
	}
	return lists.Filter(in.usersAmong(own, source), func(user *plan.Item) bool {
		return slices.ContainsFunc(settingsLeaving(user, old), namesTarget)
	})
}

// settingsLeaving returns the properties of a dependent that stop referring to old's object.
func settingsLeaving(user *plan.Item, old *record.Record) []diff.Field {
	return lists.Filter(user.Fields, func(f diff.Field) bool {
		return f.Changes() && state.Mentions(currentValue(f), old) && !state.Mentions(f.Desired, old)
	})
}

// currentValue returns a property's current value. It prefers the value read from AWS, because the record can be outdated,
// as after an update that got no response.
func currentValue(f diff.Field) value.Value {
	if f.Observed.IsNil() {
		return f.Recorded
	}
	return f.Observed
}

// leaversOf returns the items with a property that stops referring to old's object, even without a recorded dependency.
func (in *Input) leaversOf(own itemsByAddress, old *record.Record) []*plan.Item {
	items := own.among(lists.Map(in.Graph.Resources, func(r *template.Resource) record.Address { return in.address(r.ID) })...)
	return lists.Filter(items, func(it *plan.Item) bool { return settingsLeaving(it, old) != nil })
}

// guardRetainedRemoval flags a retained resource that is removed from its template while its dependents switch to another
// deployed resource.
func (in *Input) guardRetainedRemoval(it *plan.Item, old *record.Record, users []*plan.Item) {
	others := lists.Map(users, func(user *plan.Item) *record.Record { return in.switchedTo(user, old) })
	others = slices.DeleteFunc(others, func(r *record.Record) bool { return r == nil })
	if len(others) == 0 {
		return
	}
	how := func(other *record.Record) words.Message {
		return words.UsersSwitch.With(other.Address().In(in.Stack.Name), in.schemaOf(old.Type).Data)
	}
	hasItsID := func(other *record.Record) bool {
		return other.ID == old.ID || departureFrom(old, other.Address()) != nil
	}
	sameID := slices.IndexFunc(others, hasItsID)
	if sameID < 0 || in.IsRollback {
		leaveData(it, how(others[0]))
		return
	}
	needApprovalToLeaveData(it, how(others[sameID]))
	waitFor(it, users)
}

func (in *Input) switchesToNew(r *record.Record) bool {
	return slices.ContainsFunc(in.Moves.Switches, func(s move.Switch) bool { return s.Old == r.Address() && !s.Unsure })
}

// blockCrossing blocks the dependents that would end up using each other's object when a template reverts a swap of two
// logical IDs.
func (in *Input) blockCrossing(old *record.Record, users []*plan.Item) {
	if in.NothingMoved || in.IsRollback || len(old.MovedFrom) == 0 {
		return
	}
	for _, user := range lists.Filter(users, (*plan.Item).CanRun) {
		other := in.switchedTo(user, old)
		if other == nil || len(other.MovedFrom) == 0 {
			continue
		}
		if was := departureFrom(old, other.Address()); was != nil && was.RunID != "" {
			user.Block(verdict.ClaimedTwice, words.CrossesSwap.With(old.ID, other.ID, was.RunID, RollbackLine(in.Flags, was.RunID)))
		}
	}
}

// departureFrom returns the last move of a record away from an address, or nil.
func departureFrom(r *record.Record, at record.Address) *record.Departure {
	for _, was := range slices.Backward(r.MovedFrom) {
		if was.From == at {
			return &was
		}
	}
	return nil
}

// switchedTo returns the record, in any stack, that a dependent's property switches to from old. It returns nil if
// there is none of the same type.
func (in *Input) switchedTo(user *plan.Item, old *record.Record) *record.Record {
	for _, f := range settingsLeaving(user, old) {
		for r := range in.State.All {
			if r.Type == old.Type && r.Physical != "" && state.Mentions(f.Desired, r) && !state.Mentions(currentValue(f), r) {
				return r
			}
		}
	}
	return nil
}

// withoutPolicies removes the dependents with access changes, such as IAM policies, unless no others remain. The plan
// already reports those changes.
func withoutPolicies(users []*plan.Item) []*plan.Item {
	if others := lists.Filter(users, func(it *plan.Item) bool { return len(it.Access) == 0 }); len(others) > 0 {
		return others
	}
	return users
}
