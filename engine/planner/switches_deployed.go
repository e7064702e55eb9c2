package planner

import (
	"slices"

	"reclaim/engine/diff"
	"reclaim/engine/model/action"
	"reclaim/engine/model/record"
	"reclaim/engine/model/verdict"
	"reclaim/engine/move"
	"reclaim/engine/plan"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// Users may also leave their data for another object that is deployed already. Mostly that ends a migration, and is only shown.
// But if the other object has an ID that the old one had, the template is probably older than a move, and means the old one (S74).

// guardSwitchesToDeployed looks at each resource with data whose users change.
func (m *maker) guardSwitchesToDeployed(own ends) {
	for i := range m.state.Records() {
		old := &m.state.Records()[i]
		it := own[old.Address()]
		switch {
		case it == nil, it.Gen != old.Gen, !m.holdsAppData(old.Type):
		case it.Action == action.Retain && !m.switchesToNew(old):
			m.guardLetGo(it, old, m.usersAmong(own, it))
		case !it.Removal && len(old.MovedFrom) > 0:
			m.blockCrossing(old, m.usersAmong(own, it))
		}
	}
}

// guardLetGo marks a retained resource that leaves its template while its users switch.
func (m *maker) guardLetGo(it *plan.Item, old *record.Record, users []*plan.Item) {
	others := lists.Map(users, func(user *plan.Item) *record.Record { return m.switchedTo(user, old) })
	others = slices.DeleteFunc(others, func(r *record.Record) bool { return r == nil })
	if len(others) == 0 {
		return
	}
	how := func(other *record.Record) words.Fact {
		return words.UsersSwitch.With(other.Address().In(m.stack.Name), m.schemaOf(old.Type).Data)
	}
	hasItsID := func(other *record.Record) bool { return other.ID == old.ID || departureFrom(old, other.Address()) != nil }
	namesake := slices.IndexFunc(others, hasItsID)
	if namesake < 0 || m.back != nil {
		leaveData(it, how(others[0]))
		return
	}
	needConsentToLeave(it, how(others[namesake]))
	waitFor(it, users)
}

func (m *maker) switchesToNew(r *record.Record) bool {
	return slices.ContainsFunc(m.moves.Switches, func(s move.Switch) bool { return s.Old == r.Address() })
}

// blockCrossing blocks the users that the revert of a swap would send to each other's object.
func (m *maker) blockCrossing(old *record.Record, users []*plan.Item) {
	if m.opts.Move.None || m.back != nil {
		return
	}
	for _, user := range lists.Filter(users, (*plan.Item).CanRun) {
		other := m.switchedTo(user, old)
		if other == nil || len(other.MovedFrom) == 0 {
			continue
		}
		if was := departureFrom(old, other.Address()); was != nil && was.Execution != "" {
			user.Block(verdict.ClaimedTwice, words.CrossesSwap.With(old.ID, other.ID, was.Execution, m.rollbackLine(was.Execution)))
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
func (m *maker) switchedTo(user *plan.Item, old *record.Record) *record.Record {
	for _, f := range lists.Filter(user.Fields, diff.Field.Changes) {
		if !move.Mentions(f.Recorded, old) || move.Mentions(f.Desired, old) {
			continue
		}
		for r := range m.state.All {
			if r.Type == old.Type && r.Physical != "" && move.Mentions(f.Desired, r) && !move.Mentions(f.Recorded, r) {
				return r
			}
		}
	}
	return nil
}
