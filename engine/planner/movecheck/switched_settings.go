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

// This file finds the switches that only a user's single settings show: to an object that is deployed already, or by a user that keeps
// the old object in another setting. Mostly they end a migration, and are only shown. But if a move connects the two IDs, made or
// listed, the template probably means the old object (S74).

// guardSettings looks at each resource with data whose users change.
func (in *Input) guardSettings(own ends) {
	in.blockUnfollowedEntries(own)
	for i := range in.State.Records() {
		old := &in.State.Records()[i]
		it := own[old.Address()]
		switch {
		case it == nil, it.Gen != old.Gen, !in.holdsAppData(old.Type):
		case it.Action == action.Retain && !in.switchesToNew(old):
			in.guardLetGo(it, old, in.leaversOf(own, old))
		case !it.Removal:
			in.markEmptyStandIns(own, old, in.usersAmong(own, it))
			in.blockCrossing(old, in.usersAmong(own, it))
		}
	}
	for _, it := range own {
		if returns := it.TakesBack || it.Restores > 0; returns && !it.LeavesData && in.holdsAppData(it.Type) {
			in.markReturn(own, it)
		}
		getsUsers := it.Action == action.Create && in.Referenced[it.ID]
		if getsUsers && !it.LeavesData && in.holdsAppData(it.Type) {
			in.markStandInForOtherStack(own, it)
		}
	}
	for _, note := range in.History.Retained() {
		if in.holdsAppData(note.Type) {
			schema := in.schemaOf(note.Type)
			retained := &record.Record{Physical: schema.Physical(note.Key)}
			markLeavers(own, retained, words.LeavesRetained.With(retained.Physical, schema.Data))
		}
	}
	for r := range in.State.All {
		if r.Status == record.Retired && in.holdsAppData(r.Type) {
			in.markSwitchOfVersion(own, r)
		}
	}
	in.markLeaversOfFormerStacks(own)
}

// markLeaversOfFormerStacks marks the users that switch away from a stack which has left the app, as when it was renamed. No plan of
// that stack is made, so no other row says it.
func (in *Input) markLeaversOfFormerStacks(own ends) {
	last := record.LastWithParameters(in.Runs) // A refused deploy has switched no user.
	if last == nil || len(in.AppStacks) == 0 {
		return
	}
	for i := range in.State.Others {
		r := &in.State.Others[i]
		hasLeft := slices.Contains(last.Basis.AppStacks, r.Stack.Name) && !slices.Contains(in.AppStacks, r.Stack.Name)
		if hasLeft && r.Status != record.Retired && in.holdsAppData(r.Type) {
			markLeavers(own, r, words.LeavesFormerStack.With(r.Address(), in.schemaOf(r.Type).Data))
		}
	}
}

// markSwitchOfVersion marks the users that switch between a replaced version and its successor later than the deploy which replaced it.
func (in *Input) markSwitchOfVersion(own ends, old *record.Record) {
	data := in.schemaOf(old.Type).Data
	isOwn := old.Stack == in.Stack
	isDeletedHere := isOwn && !state.Keeps(old.UpdateReplacePolicy) // That row is a loss already.
	if !isDeletedHere {
		markLeavers(own, old, words.LeavesReplaced.With(old.Physical, data))
	}
	if isOwn || in.returnsWithLoss(old) { // The row of the version that comes back says it.
		return
	}
	returns := func(f diff.Field) bool {
		replacesValue := f.Changes() && !present(f).IsNil()
		return replacesValue && state.Mentions(f.Desired, old) && !state.Mentions(present(f), old)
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

// returnsWithLoss reports whether an earlier plan of this deploy goes back to a replaced version, in a row that is a loss.
func (in *Input) returnsWithLoss(old *record.Record) bool {
	returns := func(it *plan.Item) bool {
		isLoss := it.LeavesData || slices.Contains(it.Needs, plan.GrantDataLoss)
		restoresIt := it.ID == old.ID && it.Restores > 0 && it.Physical == old.Physical
		return restoresIt && it.CanRun() && isLoss
	}
	return slices.ContainsFunc(in.Earlier, func(p *plan.Plan) bool { return p.Stack == old.Stack && p.Any(returns) })
}

// markStandInForOtherStack marks a new resource that a setting names in place of another stack's. It goes by the records alone, so that it
// also works if that stack's template cannot be read.
func (in *Input) markStandInForOtherStack(own ends, it *plan.Item) {
	for other := range in.State.All {
		if other.Stack != in.Stack && other.Type == it.Type && !it.LeavesData {
			in.guardSuccessorsOfOtherStack(own, move.Switch{Old: other.Address(), New: []record.Address{in.address(it.ID)}})
		}
	}
}

// markLeavers marks the users that switch away from an object which no row calls lost, unless a create stands beside it.
func markLeavers(own ends, left *record.Record, how words.Message) {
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

// markReturn marks an earlier object that is taken back or made current again, if its users leave another one for it.
func (in *Input) markReturn(own ends, it *plan.Item) {
	for other := range in.State.All {
		isDeleted := other.Stack == in.Stack && !state.Keeps(other.DeletionPolicy) // That row is a loss already.
		isMarked := own[other.Address()] != nil && own[other.Address()].LeavesData
		if other.Type != it.Type || isDeleted || isMarked {
			continue
		}
		for _, user := range own {
			if slices.ContainsFunc(settingsLeaving(user, other), func(f diff.Field) bool { return namesObject(f.Desired, it) }) {
				leaveData(it, words.UsersComeBack.With(other.Physical, in.schemaOf(it.Type).Data))
				return
			}
		}
	}
}

// markEmptyStandIns marks the new resources that a setting names in place of one which stays.
func (in *Input) markEmptyStandIns(own ends, old *record.Record, users []*plan.Item) {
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

// namesObject reports whether a planned value has the object that an item creates or takes back.
func namesObject(v value.Value, it *plan.Item) bool {
	return slices.Contains(plan.Awaited(v), it.ID) || state.MentionsID(v, it.Physical) || state.MentionsID(v, it.Name)
}

// blockUnfollowedEntries blocks the users that would follow an entry under moved: while their data does not. That happens in an
// environment that has missed some releases, if the entry's source ID is in use again or its target is deployed.
func (in *Input) blockUnfollowedEntries(own ends) {
	if in.NothingMoved {
		return
	}
	followers := map[record.Move][]*plan.Item{}
	var flags []string
	for _, mv := range in.Moves.Unapplied {
		followers[mv] = in.followersOf(own, mv)
		if len(followers[mv]) > 0 {
			flags = append(flags, MoveFlag(in.Moves, mv))
		}
	}
	for _, mv := range lists.Filter(in.Moves.Unapplied, func(mv record.Move) bool { return len(followers[mv]) > 0 }) {
		isVacated := slices.ContainsFunc(in.Moves.Unapplied, func(other record.Move) bool { return other.From == mv.To })
		way := words.SwitchIsMeant.With()
		if !mv.BetweenStacks() && (in.recordAt(mv.To) == nil || isVacated) {
			way = words.MoveOrNone.With(strings.Join(flags, " "))
		}
		creates := lists.Filter(own.among(mv.To), func(it *plan.Item) bool { return it.Action == action.Create })
		for _, it := range slices.Concat(followers[mv], creates) {
			it.Block(verdict.ClaimedTwice, words.EntryNotFollowed.With(mv.From.ID, mv.To.In(in.Stack.Name)), way)
		}
	}
}

// followersOf returns the users with a setting that goes from a move's source to its target. What another stack has yet to create is
// not known here, so there any new value counts.
func (in *Input) followersOf(own ends, mv record.Move) []*plan.Item {
	source := own[mv.From]
	old := in.recordAt(mv.From)
	if source == nil || old == nil || !in.holdsAppData(old.Type) {
		return nil
	}
	namesTarget := func(f diff.Field) bool {
		if deployed := in.recordAt(mv.To); deployed != nil {
			return state.Mentions(f.Desired, deployed) && !state.Mentions(present(f), deployed)
		}
		return mv.BetweenStacks() || (own[mv.To] != nil && namesObject(f.Desired, own[mv.To]))
	}
	return lists.Filter(in.usersAmong(own, source), func(user *plan.Item) bool {
		return slices.ContainsFunc(settingsLeaving(user, old), namesTarget)
	})
}

// settingsLeaving returns the settings of a user that stop naming a record's object.
func settingsLeaving(user *plan.Item, old *record.Record) []diff.Field {
	return lists.Filter(user.Fields, func(f diff.Field) bool {
		return f.Changes() && state.Mentions(present(f), old) && !state.Mentions(f.Desired, old)
	})
}

// present returns what a setting is now. The read knows better than the record, as after an update that was not answered.
func present(f diff.Field) value.Value {
	if f.Observed.IsNil() {
		return f.Recorded
	}
	return f.Observed
}

// leaversOf returns the items with a setting that stops naming a record's object, whether or not their records say that they use it.
func (in *Input) leaversOf(own ends, old *record.Record) []*plan.Item {
	items := own.among(lists.Map(in.Graph.Resources, func(r *template.Resource) record.Address { return in.address(r.ID) })...)
	return lists.Filter(items, func(it *plan.Item) bool { return settingsLeaving(it, old) != nil })
}

// guardLetGo marks a retained resource that leaves its template while its users switch.
func (in *Input) guardLetGo(it *plan.Item, old *record.Record, users []*plan.Item) {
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
	namesake := slices.IndexFunc(others, hasItsID)
	if namesake < 0 || in.IsRollback {
		leaveData(it, how(others[0]))
		return
	}
	needConsentToLeave(it, how(others[namesake]))
	waitFor(it, users)
}

func (in *Input) switchesToNew(r *record.Record) bool {
	return slices.ContainsFunc(in.Moves.Switches, func(s move.Switch) bool { return s.Old == r.Address() && !s.Unsure })
}

// blockCrossing blocks the users that the revert of a swap would send to each other's object.
func (in *Input) blockCrossing(old *record.Record, users []*plan.Item) {
	if in.NothingMoved || in.IsRollback || len(old.MovedFrom) == 0 {
		return
	}
	for _, user := range lists.Filter(users, (*plan.Item).CanRun) {
		other := in.switchedTo(user, old)
		if other == nil || len(other.MovedFrom) == 0 {
			continue
		}
		if was := departureFrom(old, other.Address()); was != nil && was.Execution != "" {
			user.Block(verdict.ClaimedTwice, words.CrossesSwap.With(old.ID, other.ID, was.Execution, RollbackLine(in.Flags, was.Execution)))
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

// switchedTo returns a record of the same type, in any stack, whose object a user's setting names in place of the old one. It may be nil.
func (in *Input) switchedTo(user *plan.Item, old *record.Record) *record.Record {
	for _, f := range settingsLeaving(user, old) {
		for r := range in.State.All {
			if r.Type == old.Type && r.Physical != "" && state.Mentions(f.Desired, r) && !state.Mentions(present(f), r) {
				return r
			}
		}
	}
	return nil
}

// withoutPolicies drops the users that only grant access, unless there are no others. Their rows have their own news.
func withoutPolicies(users []*plan.Item) []*plan.Item {
	if others := lists.Filter(users, func(it *plan.Item) bool { return len(it.Access) == 0 }); len(others) > 0 {
		return others
	}
	return users
}
