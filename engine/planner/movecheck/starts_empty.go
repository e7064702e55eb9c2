package movecheck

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
func (in *Input) matchesByUsers(own ends) (matches []move.Match) {
	if in.NothingMoved || in.IsRollback {
		return nil
	}
	for _, s := range in.Moves.Switches {
		suggested := slices.ContainsFunc(in.Moves.Matches, func(match move.Match) bool { return slices.Contains(match.Old, s.Old) })
		news := lists.Filter(s.New, func(at record.Address) bool { return in.recordAt(at) == nil && !existsAlready(own[at]) })
		news = slices.DeleteFunc(news, in.Moves.HasTrialOrphan)
		goesAnyway := s.Auxiliary && in.deletesData(s.Old) // Its delete asks by name, and mostly the new one needs another name.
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
func (in *Input) strandsData(at record.Address) bool {
	return slices.ContainsFunc(in.Moves.Switches, func(s move.Switch) bool { return s.Old == at && s.SurelyLeaves() && !s.Auxiliary })
}

// existsAlready reports whether an item, which may be nil, gets an object that is older than this plan and has no record.
func existsAlready(it *plan.Item) bool {
	return it != nil && it.Status == "" && (it.Action == action.Reclaim || it.Action == action.Adopt)
}

// isGone reports whether an item, which may be nil, only drops the record of an object that no longer exists.
func isGone(it *plan.Item) bool { return it != nil && it.DropsOnlyRecord() }

// guardData tells where users leave data behind. If the old resource leaves the template, the switch waits for consent.
func (in *Input) guardData(own ends) {
	for _, s := range in.Moves.Switches {
		old := own[s.Old]
		switch {
		case s.Unsure:
			in.guardPossibleSuccessor(own, s)
		case old == nil:
			in.guardSuccessorsOfOtherStack(own, s)
		case isGone(old):
		case !s.Leaves:
			for _, it := range lists.Filter(own.among(s.New...), func(it *plan.Item) bool { return it.Action == action.Create }) {
				leaveData(it, words.StartsEmptyFor.With(old.ID, in.schemaOf(old.Type).Data))
			}
		default:
			in.guardLeaving(own, s)
		}
	}
	for _, it := range own {
		in.noteRetainedVersion(it)
		in.guardSecondOne(own, it)
	}
	in.guardSettings(own)
}

// guardPossibleSuccessor marks a retained resource beside a new one that may be meant to take its place.
func (in *Input) guardPossibleSuccessor(own ends, s move.Switch) {
	old := own[s.Old]
	isRetained := old != nil && old.Action == action.Retain
	movesAreSettled := in.NothingMoved || in.IsEarlierSource
	if !isRetained || s.Auxiliary || movesAreSettled {
		return
	}
	flag := MoveFlag(in.Moves, record.Move{From: s.Old, To: s.New[0]})
	leaveData(old, words.MayStartEmptyAs.With(s.New[0].In(in.Stack.Name), in.schemaOf(old.Type).Data, flag))
	in.awaitDecision(own, old, s.New...)
}

// guardLeaving marks the removal of a resource whose users switch, and makes them and the new resource wait for its approval.
func (in *Input) guardLeaving(own ends, s move.Switch) {
	old := own[s.Old]
	data := in.schemaOf(old.Type).Data
	successors := strings.Join(lists.Map(s.New, func(at record.Address) string { return at.In(in.Stack.Name) }), " or ")
	startsEmpty := slices.ContainsFunc(s.New, func(at record.Address) bool { return !existsAlready(own[at]) })
	waits := startsEmpty && !s.Auxiliary && !in.IsRollback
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
		waitFor(old, slices.Concat(own.among(s.New...), in.usersAmong(own, old)))
	}
}

// guardSuccessorsOfOtherStack marks the new resources to which this stack's users switch from another stack's. That stack's approvals
// do not reach this one, so if the old resource leaves its template, the new one needs its own.
func (in *Input) guardSuccessorsOfOtherStack(own ends, s move.Switch) {
	old := in.recordAt(s.Old)
	for _, it := range lists.Filter(own.among(s.New...), func(it *plan.Item) bool { return it.Action == action.Create }) {
		for _, user := range own {
			if !slices.Contains(user.DependsOn, it.ID) || settingsLeaving(user, old) == nil {
				continue
			}
			it.Old = old.Physical
			how := words.StartsEmptyFor.With(s.Old, in.schemaOf(old.Type).Data)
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
func (in *Input) usersAmong(own ends, used *plan.Item) []*plan.Item {
	users := lists.Map(in.State.Users(used.Ref()), func(ref record.Ref) record.Address { return in.address(ref.ID) })
	if old := in.State.Generation(used.Ref()); old != nil && old.MovedIn() { // Those that it had here before are not its dependents yet.
		for _, r := range in.State.Records() {
			if r.ID != old.ID && !slices.Contains(users, r.Address()) && state.Mentions(value.OfMap(r.Params), old) {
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
func (in *Input) guardSecondOne(own ends, it *plan.Item) {
	creates := it.Action == action.Create
	nameIsTaken := it.Action == action.Blocked && it.Reason == verdict.Foreign
	isSecond := (creates || nameIsTaken) && it.Retained != ""
	isOfTrial := isSecond && in.addedByEndedTrial(it)
	startsAfresh := len(in.State.Records()) == 0 && !isOfTrial // as after a destroy
	if !isSecond {
		return
	}
	lacksData := creates && in.holdsAppData(it.Type)
	startsEmpty := lacksData && !startsAfresh && (in.Referenced[it.ID] || isOfTrial)
	if !startsEmpty && !isOfTrial {
		if lacksData { // No deployed resource loses the data, so the plan only points it out.
			it.Also(words.DataStaysInRetained.With(in.schemaOf(it.Type).Data))
		}
		return
	}
	retained := it.Retained
	if startsEmpty {
		leaveData(it, words.EmptyBeside.With(retained, in.schemaOf(it.Type).Data))
	}
	it.Old = retained
	others := in.retainedBeside(it, retained)
	it.BesideRetained = len(others) == 0 && !it.RetainedDiffers
	if len(others) > 0 {
		it.Also(words.MoreRetained.With(words.Some(others, maxNamed)))
	}
	in.doubtOrphan(it)
	if startsEmpty && (isOfTrial || in.isStillNamed(own, retained)) {
		needLossInsteadOfYes(it)
	}
}

// addedByEndedTrial reports whether the end of a trial has retained an item's earlier object. No template has given that object up.
// A custom resource does not count, since it cannot be taken over.
func (in *Input) addedByEndedTrial(it *plan.Item) bool {
	return !resource.IsCustom(it.Type) && in.History.KeptByTrial(in.History.Fate(it.ID, it.Type))
}

// isStillNamed reports whether a setting names an object: as recorded, as this plan has read it, or as an ended trial has left it.
func (in *Input) isStillNamed(own ends, physical string) bool {
	for r := range in.State.All {
		if state.MentionsID(value.OfMap(r.Params), physical) {
			return true
		}
	}
	for _, it := range own {
		if len(settingsLeaving(it, &record.Record{Physical: physical})) > 0 {
			return true
		}
	}
	return slices.ContainsFunc(in.History.LeftByTrials(), func(note *record.Tombstone) bool {
		return state.MentionsID(value.OfMap(note.Params), physical)
	})
}

// retainedBeside names the further objects that the stack has retained under an item's ID. Only a person knows which has the data.
func (in *Input) retainedBeside(it *plan.Item, named string) (others []string) {
	for _, note := range in.History.Retained() {
		if note.Address() != in.address(it.ID) || note.Type != it.Type {
			continue
		}
		if physical := in.schemaOf(it.Type).Physical(note.Key); physical != named {
			others = append(others, physical)
		}
	}
	return others
}

// NoteEarlierObjects names the retained objects that an earlier template had, where a deploy of it does not use them.
func (in *Input) NoteEarlierObjects(p *plan.Plan) {
	if !in.IsEarlierSource || in.IsRollback {
		return
	}
	for _, it := range lists.Where(p.Items, func(it *plan.Item) bool { return !it.Removal && !it.TakesBack && it.Status == record.Created }) {
		fate := in.History.Fate(it.ID, it.Type)
		if fate.Kind == state.Retained && fate.Undone && in.holdsAppData(it.Type) && !fate.Note.Key.Equal(it.Key) {
			p.Note(in.wayBackTo(fate.Note, it.ID, fate.Run))
		}
	}
}

// wayBackTo names the object that a resource had until a run retained it, and the command that takes it back.
func (in *Input) wayBackTo(note *record.Tombstone, id, run string) words.Message {
	physical := in.schemaOf(note.Type).Physical(note.Key)
	byRollback := slices.ContainsFunc(in.Runs, func(e record.Execution) bool { return e.ID == run && e.Of != "" })
	switch {
	case !byRollback:
		return words.EarlierOne.With(id, physical, run, RollbackLine(in.Flags, run))
	case !in.IsEarlierSource: // A rollback cannot be rolled back.
		return words.EarlierOne.With(id, physical, run, in.Flags.Line("deploy", "--as-of", note.CreatedBy))
	}
	return words.EarlierOneStays.With(id, physical, run)
}

func (in *Input) holdsAppData(typ string) bool {
	p, known := in.Provider(typ)
	return known && move.HoldsAppData(p.Schema())
}

// noteRetainedVersion marks a replacement whose users leave a retained object. The approval of the replacement covers that.
func (in *Input) noteRetainedVersion(it *plan.Item) {
	if it.Action != action.Replace || !in.Referenced[it.ID] || it.OldType != "" {
		return
	}
	schema := in.schemaOf(it.Type)
	retained := state.Keeps(it.PolicyReplace) || state.Keeps(in.State.Peek(it.ID).UpdateReplacePolicy)
	switch {
	case !retained || !in.holdsAppData(it.Type):
	case it.Old == "": // The version that it leaves is gone already.
	case it.ReturnsTo > 0:
		leaveData(it, words.UsersGoBack.With(it.Physical, schema.Data))
	case it.Retained != "":
		leaveData(it, words.StartsEmpty.With(it.Old, schema.Data))
		it.BesideRetained = true
		it.Also(words.EarlierOneFits.With(it.Retained, plan.ApprovalLine(plan.GrantAdopt, it.ID, it.Retained)))
	default:
		leaveData(it, words.StartsEmpty.With(it.Old, schema.Data))
		for _, note := range slices.Backward(in.State.Tombstones()) {
			if note.ID == it.ID && note.Type == it.Type && note.Why == record.WhyRetained && note.DroppedBy() != "" {
				it.Also(in.wayBackTo(&note, it.ID, note.DroppedBy()))
				return
			}
		}
	}
}

// leaveData puts an item among those that lose data, although it deletes none.
func leaveData(it *plan.Item, how words.Message) {
	it.LeavesData = true
	lost := it.Lost.Without(words.LeftUnused)
	it.Lose(append(lost, how)...) // An update of the object that it returns to may lose data too.
}

// needConsentToLeave is leaveData for an item that a plain yes must not start.
func needConsentToLeave(it *plan.Item, how words.Message) {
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

// doubtOrphan keeps a take-over out of the suggested command, if it is only a guess that the item stands for a retained object.
func (in *Input) doubtOrphan(it *plan.Item) {
	match, found := in.Orphans[it.ID]
	if !found || match.Certain {
		return
	}
	candidates := lists.Map(match.Notes, func(note *record.Tombstone) string { return note.Address().In(in.Stack.Name) })
	it.BesideRetained = false
	it.Also(words.MayBeOrphan.With(words.Some(candidates, maxNamed)))
}
