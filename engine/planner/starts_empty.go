package planner

import (
	"slices"
	"strings"

	"reclaim/engine/model/action"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/model/verdict"
	"reclaim/engine/move"
	"reclaim/engine/plan"
	"reclaim/engine/state"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// For an app, starting empty is a loss of data, even if the old object is retained (S74).

// matchesByUsers returns the moves that would keep the data whose users switch, where nothing else suggests one.
func (m *maker) matchesByUsers(own ends) (matches []move.Match) {
	if m.opts.Move.None || m.back != nil {
		return nil
	}
	for _, s := range m.moves.Switches {
		suggested := slices.ContainsFunc(m.moves.Matches, func(match move.Match) bool { return slices.Contains(match.Old, s.Old) })
		news := lists.Filter(s.New, func(at record.Address) bool { return m.recordAt(at) == nil && !existsAlready(own[at]) })
		news = slices.DeleteFunc(news, m.moves.HasTrialOrphan)
		goesAnyway := s.Auxiliary && m.deletesData(s.Old) // Its delete asks by name, and mostly the new one needs another name.
		isWorthKeeping := s.SurelyLeaves() && !goesAnyway && !isGone(own[s.Old])
		if suggested || !isWorthKeeping || len(news) == 0 {
			continue
		}
		i := slices.IndexFunc(matches, func(match move.Match) bool { return slices.Equal(match.New, news) })
		if i < 0 {
			i = len(matches)
			matches = append(matches, move.Match{New: news, Evidence: move.SameUsers})
		}
		matches[i].Old = append(matches[i].Old, s.Old)
	}
	return matches
}

// strandsData reports whether the users of a resource that leaves its template would switch to a new one, which must wait for that.
func (m *maker) strandsData(at record.Address) bool {
	return slices.ContainsFunc(m.moves.Switches, func(s move.Switch) bool { return s.Old == at && s.SurelyLeaves() && !s.Auxiliary })
}

// existsAlready reports whether an item, which may be nil, gets an object that is older than this plan and has no record.
func existsAlready(it *plan.Item) bool {
	return it != nil && it.Status == "" && (it.Action == action.Reclaim || it.Action == action.Adopt)
}

// isGone reports whether an item, which may be nil, only drops the record of an object that no longer exists.
func isGone(it *plan.Item) bool { return it != nil && it.DropsOnlyRecord() }

// guardData tells where users leave data behind. If the old resource leaves the template, the switch waits for consent.
func (m *maker) guardData(own ends) {
	for _, s := range m.moves.Switches {
		old := own[s.Old]
		switch {
		case s.Unsure:
			m.guardPossibleSuccessor(own, s)
		case old == nil:
			m.guardSuccessorsOfOtherStack(own, s)
		case isGone(old):
		case !s.Leaves:
			for _, it := range lists.Filter(own.among(s.New...), func(it *plan.Item) bool { return it.Action == action.Create }) {
				leaveData(it, words.StartsEmptyFor.With(old.ID, m.schemaOf(old.Type).Data))
			}
		default:
			m.guardLeaving(own, s)
		}
	}
	for _, it := range own {
		m.noteRetainedVersion(it)
		m.guardSecondOne(own, it)
	}
	m.guardSettings(own)
}

// guardPossibleSuccessor marks a retained resource beside a new one that may be meant to take its place.
func (m *maker) guardPossibleSuccessor(own ends, s move.Switch) {
	old := own[s.Old]
	isRetained := old != nil && old.Action == action.Retain
	movesAreSettled := m.opts.Move.None || m.opts.Stored != nil
	if !isRetained || s.Auxiliary || movesAreSettled {
		return
	}
	flag := m.moveFlag(record.Move{From: s.Old, To: s.New[0]})
	leaveData(old, words.MayStartEmptyAs.With(s.New[0].In(m.stack.Name), m.schemaOf(old.Type).Data, flag))
	m.awaitDecision(own, old, s.New...)
}

// guardLeaving marks the removal of a resource whose users switch, and makes them and the new resource wait for its approval.
func (m *maker) guardLeaving(own ends, s move.Switch) {
	old := own[s.Old]
	data := m.schemaOf(old.Type).Data
	successors := strings.Join(lists.Map(s.New, func(at record.Address) string { return at.In(m.stack.Name) }), " or ")
	startsEmpty := slices.ContainsFunc(s.New, func(at record.Address) bool { return !existsAlready(own[at]) })
	waits := startsEmpty && !s.Auxiliary && m.back == nil
	switch {
	case old.Action != action.Retain: // Its delete is a loss already.
	case waits:
		needConsentToLeave(old, words.StartsEmptyAs.With(successors, data))
	case startsEmpty:
		leaveData(old, words.StartsEmptyAs.With(successors, data))
	default:
		leaveData(old, words.UsersGoBack.With(successors, data))
	}
	if waits {
		waitFor(old, slices.Concat(own.among(s.New...), m.usersAmong(own, old)))
	}
}

// guardSuccessorsOfOtherStack marks the new resources to which this stack's users switch from another stack's. That stack's approvals
// do not reach this one, so if the old resource leaves its template, the new one needs its own.
func (m *maker) guardSuccessorsOfOtherStack(own ends, s move.Switch) {
	old := m.recordAt(s.Old)
	for _, it := range lists.Filter(own.among(s.New...), func(it *plan.Item) bool { return it.Action == action.Create }) {
		for _, user := range own {
			if !slices.Contains(user.DependsOn, it.ID) || settingsLeaving(user, old) == nil {
				continue
			}
			it.Old = old.Physical
			how := words.StartsEmptyFor.With(s.Old, m.schemaOf(old.Type).Data)
			if s.Leaves && !s.Auxiliary {
				needConsentToLeave(it, how)
			} else {
				leaveData(it, how)
			}
			break
		}
	}
}

// usersAmong returns the items of the records that use an item's object.
func (m *maker) usersAmong(own ends, used *plan.Item) []*plan.Item {
	users := lists.Map(m.state.Users(used.Ref()), func(ref record.Ref) record.Address { return m.address(ref.ID) })
	if old := m.state.Generation(used.Ref()); old != nil && old.MovedIn() { // Those that it had here before are not its dependents yet.
		for _, r := range m.state.Records() {
			if r.ID != old.ID && !slices.Contains(users, r.Address()) && move.Mentions(value.OfMap(r.Params), old) {
				users = append(users, r.Address())
			}
		}
	}
	return own.among(users...)
}

// waitFor holds items back until the removal of old is approved.
func waitFor(old *plan.Item, items []*plan.Item) {
	for _, it := range items {
		if !it.Removal && it.CanRun() && !slices.Contains(it.Succeeds, old.Ref()) {
			it.Succeeds = append(it.Succeeds, old.Ref())
		}
	}
}

// guardSecondOne marks a create beside the retained object that the resource had before, as after the revert of its removal.
// One with data waits if something still uses that object, or if only the end of a trial has dropped its record.
// What a trial has added is also marked where it blocks the create, so that one command takes it all back.
func (m *maker) guardSecondOne(own ends, it *plan.Item) {
	creates := it.Action == action.Create
	nameIsTaken := it.Action == action.Blocked && it.Reason == verdict.Foreign
	isSecond := (creates || nameIsTaken) && it.Retained != ""
	isOfTrial := isSecond && m.addedByEndedTrial(it)
	startsAfresh := len(m.state.Records()) == 0 && !isOfTrial // as after a destroy
	if !isSecond || startsAfresh {
		return
	}
	startsEmpty := creates && m.holdsAppData(it.Type) && (m.referenced[it.ID] || isOfTrial)
	if !startsEmpty && !isOfTrial {
		return
	}
	retained := it.Retained
	if startsEmpty {
		leaveData(it, words.EmptyBeside.With(retained, m.schemaOf(it.Type).Data))
	}
	it.Old = retained
	others := m.retainedBeside(it, retained)
	it.BesideRetained = len(others) == 0 && !it.RetainedDiffers
	if len(others) > 0 {
		it.Also(words.MoreRetained.With(words.Some(others, maxNamed)))
	}
	m.doubtOrphan(it)
	if startsEmpty && (isOfTrial || m.isStillNamed(own, retained)) {
		needLossInsteadOfYes(it)
	}
}

// addedByEndedTrial reports whether the end of a trial has retained an item's earlier object. No template has given that object up.
// A custom resource does not count, since it cannot be taken over.
func (m *maker) addedByEndedTrial(it *plan.Item) bool {
	return !resource.IsCustom(it.Type) && m.history.KeptByTrial(m.history.Fate(it.ID, it.Type))
}

// isStillNamed reports whether a setting names an object: as recorded, as this plan has read it, or as an ended trial has left it.
func (m *maker) isStillNamed(own ends, physical string) bool {
	for r := range m.state.All {
		if move.HasWord(value.OfMap(r.Params), physical) {
			return true
		}
	}
	for _, it := range own {
		if len(settingsLeaving(it, &record.Record{Physical: physical})) > 0 {
			return true
		}
	}
	return slices.ContainsFunc(m.history.LeftByTrials(), func(note *record.Tombstone) bool {
		return move.HasWord(value.OfMap(note.Params), physical)
	})
}

// retainedBeside names the further objects that the stack has retained under an item's ID. Only a person knows which has the data.
func (m *maker) retainedBeside(it *plan.Item, named string) (others []string) {
	for _, note := range m.history.Retained() {
		if note.Address() != m.address(it.ID) || note.Type != it.Type {
			continue
		}
		if physical := m.schemaOf(it.Type).Physical(note.Key); physical != named {
			others = append(others, physical)
		}
	}
	return others
}

// noteEarlierObjects names the retained objects that an earlier template had, where a deploy of it does not use them.
func (m *maker) noteEarlierObjects(p *plan.Plan) {
	if m.opts.Stored == nil || m.back != nil {
		return
	}
	for _, it := range lists.Where(p.Items, func(it *plan.Item) bool { return !it.Removal && !it.TakesBack && it.Status == record.Created }) {
		fate := m.history.Fate(it.ID, it.Type)
		if fate.Kind == state.Retained && fate.Undone && m.holdsAppData(it.Type) && !fate.Note.Key.Equal(it.Key) {
			p.Note(m.wayBackTo(fate.Note, it.ID, fate.Run))
		}
	}
}

// wayBackTo names the object that a resource had until a run retained it, and the command that takes it back.
func (m *maker) wayBackTo(note *record.Tombstone, id, run string) words.Fact {
	physical := m.schemaOf(note.Type).Physical(note.Key)
	byRollback := slices.ContainsFunc(m.runs, func(e record.Execution) bool { return e.ID == run && e.Of != "" })
	switch {
	case !byRollback:
		return words.EarlierOne.With(id, physical, run, m.rollbackLine(run))
	case m.opts.Stored == nil: // A rollback cannot be rolled back.
		return words.EarlierOne.With(id, physical, run, m.env.Flags.Line("deploy", "--as-of", note.CreatedBy))
	}
	return words.EarlierOneStays.With(id, physical, run)
}

func (m *maker) rollbackLine(run string) string {
	return m.env.Flags.Line("rollback", run, "--undo-updates")
}

func (m *maker) holdsAppData(typ string) bool {
	p, known := m.env.Cloud.Provider(typ)
	return known && move.HoldsAppData(p.Schema())
}

// noteRetainedVersion marks a replacement whose users leave a retained object. The approval of the replacement covers that.
func (m *maker) noteRetainedVersion(it *plan.Item) {
	if it.Action != action.Replace || !m.referenced[it.ID] || it.OldType != "" {
		return
	}
	schema := m.schemaOf(it.Type)
	retained := state.Keeps(it.PolicyReplace) || state.Keeps(m.state.Peek(it.ID).UpdateReplacePolicy)
	switch {
	case !retained || !m.holdsAppData(it.Type):
	case it.Old == "": // The version that it leaves is gone already.
	case it.ReturnsTo > 0:
		leaveData(it, words.UsersGoBack.With(it.Physical, schema.Data))
	case it.Retained != "":
		leaveData(it, words.StartsEmpty.With(it.Old, schema.Data))
		it.BesideRetained = true
		it.Also(words.EarlierOneFits.With(it.Retained, plan.ApprovalLine(plan.GrantAdopt, it.ID, it.Retained)))
	default:
		leaveData(it, words.StartsEmpty.With(it.Old, schema.Data))
		for _, note := range slices.Backward(m.state.Tombstones()) {
			if note.ID == it.ID && note.Type == it.Type && note.Why == record.WhyRetained && note.DroppedBy() != "" {
				it.Also(m.wayBackTo(&note, it.ID, note.DroppedBy()))
				return
			}
		}
	}
}

// leaveData puts an item among those that lose data, although it deletes none.
func leaveData(it *plan.Item, how words.Fact) {
	it.LeavesData = true
	lost := it.Lost.Without(words.LeftUnused)
	it.Lose(append(lost, how)...) // An update of the object that it returns to may lose data too.
}

// needConsentToLeave is leaveData for an item that a plain yes must not start.
func needConsentToLeave(it *plan.Item, how words.Fact) {
	leaveData(it, how)
	needLossInsteadOfYes(it)
}

// needLossInsteadOfYes leaves the consent to a loss as the only approval that can start an item. Beside another need, --yes alone would.
func needLossInsteadOfYes(it *plan.Item) {
	unguarded := slices.Contains(it.Needs, plan.GrantUnguarded)
	it.Needs = []plan.Grant{plan.GrantDataLoss}
	if unguarded {
		it.Need(plan.GrantUnguarded)
	}
}
