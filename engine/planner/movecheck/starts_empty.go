package movecheck

import (
	"slices"
	"strings"

	"reclaim/engine/input/template"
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

// This file flags dependents ("users") that switch to a new, empty resource. The app loses its data then, even if
// nothing is deleted (S74). For example, the function Api switches from the table Carts to the new table Baskets:
//
//	Carts                    result
//	is deleted               the delete is already reported as data loss; Api and Baskets wait for its approval
//	is removed but retained  the removal needs approval of data loss; Api and Baskets wait for that
//	stays in the template    the create of Baskets is reported as leaving data behind, and nothing waits
//
// Package move finds these switches (move.Switch). Start at guardData. Logs are Auxiliary, so nothing waits for them.
// Keys are too, unless they protect data.

// guardData flags the items whose dependents would leave data behind. If the old resource is removed from the template,
// the switch also needs approval.
func (in *Input) guardData(own itemsByAddress) {
	for _, s := range in.Moves.Switches {
		old := own[s.Old]
		switch {
		case s.Unsure:
			// The only evidence is that Carts is removed and another table is added.
			in.guardPossibleReplacement(own, s)
		case old == nil:
			// Carts belongs to another stack.
			in.guardReplacementsOfOtherStack(own, s)
		case isGone(old):
			// Carts no longer exists, so there is no data to lose.
		case !s.Leaves:
			// Carts stays in the template.
			for _, it := range lists.Filter(own.among(s.New...), func(it *plan.Item) bool { return it.Action == action.Create }) {
				leaveData(it, in.emptyInPlaceOf(old.ID, old.Type))
			}
		default:
			in.guardLeaving(own, s)
		}
	}
	for _, it := range own {
		in.noteRetainedVersion(it)
		in.guardCreateBesideRetained(own, it)
		in.blockJobBesideRetained(it)
	}
	in.guardSettings(own)
}

// matchesByUsers suggests a move for each removed stateful resource whose dependents switch to a new one, unless a move
// is already suggested.
func (in *Input) matchesByUsers(own itemsByAddress) (matches []move.Match) {
	if in.NothingMoved || in.IsRollback {
		return nil
	}
	for _, s := range in.Moves.Switches {
		suggested := slices.ContainsFunc(in.Moves.Matches, func(match move.Match) bool { return slices.Contains(match.Old, s.Old) })
		news := lists.Filter(s.New, func(at record.Address) bool { return in.recordAt(at) == nil && !existsAlready(own[at]) })
		news = slices.DeleteFunc(news, in.Moves.HasTrialOrphan)
		goesAnyway := s.Auxiliary && in.deletesData(s.Old) // The delete needs approval, and the new resource usually has another name.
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

// strandsData reports whether a resource with application data is removed while its dependents switch to a new
// resource.
func (in *Input) strandsData(at record.Address) bool {
	return slices.ContainsFunc(in.Moves.Switches, func(s move.Switch) bool { return s.Old == at && s.SurelyLeaves() && !s.Auxiliary })
}

// existsAlready reports whether an item reclaims or takes over an existing, unrecorded object. The item may be nil.
func existsAlready(it *plan.Item) bool {
	return it != nil && it.Status == "" && (it.Action == action.Reclaim || it.Action == action.Adopt)
}

// isGone reports whether an item, which may be nil, only drops the record of an object that no longer exists.
func isGone(it *plan.Item) bool { return it != nil && it.DropsOnlyRecord() }

// guardPossibleReplacement flags a retained resource if a new resource of its type may be intended to replace it.
func (in *Input) guardPossibleReplacement(own itemsByAddress, s move.Switch) {
	old := own[s.Old]
	isRetained := old != nil && old.Action == action.Retain
	movesAreSettled := in.NothingMoved || in.IsEarlierSource
	if !isRetained || s.Auxiliary || movesAreSettled || !in.containsAppData(old.Type) {
		return
	}
	flag := MoveFlag(in.Moves, record.Move{From: s.Old, To: s.New[0]})
	leaveData(old, words.MayStartEmptyAs.With(s.New[0].In(in.Stack.Name), in.schemaOf(old.Type).Data, flag))
	in.awaitDecision(own, old, s.New...)
}

// guardLeaving flags the removal of a resource whose dependents switch to a new one. The dependents and the new
// resource wait until the removal is approved.
func (in *Input) guardLeaving(own itemsByAddress, s move.Switch) {
	old := own[s.Old]
	data := in.schemaOf(old.Type).Data
	successors := strings.Join(lists.Map(s.New, func(at record.Address) string { return at.In(in.Stack.Name) }), " or ")
	startsEmpty := slices.ContainsFunc(s.New, func(at record.Address) bool { return !existsAlready(own[at]) })
	waits := startsEmpty && !s.Auxiliary && !in.IsRollback
	how := words.StartsEmptyAs.With(successors, data)
	if in.schemaOf(old.Type).EncryptsData {
		how = words.KeySwitchesTo.With(successors)
	}
	switch {
	case old.Action != action.Retain: // A delete is already reported as data loss.
	case waits:
		needApprovalToLeaveData(old, how)
	case startsEmpty:
		leaveData(old, how)
	default:
		leaveData(old, words.DependentsSwitchBack.With(successors, data))
	}
	if waits {
		waitFor(old, slices.Concat(own.among(s.New...), in.usersAmong(own, old)))
	}
}

// guardReplacementsOfOtherStack flags the new resources that this stack's dependents use instead of a resource in another
// stack. Approvals do not carry across stacks, so if the old resource is removed, the create needs its own approval.
func (in *Input) guardReplacementsOfOtherStack(own itemsByAddress, s move.Switch) {
	old := in.recordAt(s.Old)
	for _, it := range lists.Filter(own.among(s.New...), func(it *plan.Item) bool { return it.Action == action.Create }) {
		for _, user := range own {
			if !slices.Contains(user.DependsOn, it.ID) || settingsLeaving(user, old) == nil {
				continue
			}
			it.Old = old.Physical
			how := in.emptyInPlaceOf(s.Old.String(), old.Type)
			if s.Leaves && !s.Auxiliary {
				needApprovalToLeaveData(it, how)
			} else {
				leaveData(it, how)
			}
			break
		}
	}
}

// emptyInPlaceOf says what a new resource lacks that takes the place of the resource old.
func (in *Input) emptyInPlaceOf(old, typ string) words.Message {
	schema := in.schemaOf(typ)
	if schema.EncryptsData {
		return words.CannotDecrypt.With(old)
	}
	return words.StartsEmptyFor.With(old, schema.Data)
}

// usersAmong returns the items of the deployed resources that depend on the given item's object.
func (in *Input) usersAmong(own itemsByAddress, used *plan.Item) []*plan.Item {
	users := lists.Map(in.State.Dependents(used.Ref()), func(ref record.Ref) record.Address { return in.address(ref.ID) })
	if old := in.State.Generation(used.Ref()); old != nil && old.MovedIn() { // Dependencies on it are not recorded yet.
		for _, r := range in.State.Records() {
			if r.ID != old.ID && !slices.Contains(users, r.Address()) && state.Mentions(value.OfMap(r.Params), old) {
				users = append(users, r.Address())
			}
		}
	}
	return own.among(users...)
}

// waitFor makes items wait until the removal of old is approved.
func waitFor(old *plan.Item, items []*plan.Item) {
	for _, it := range items {
		if !it.Removal && it.CanRun() && !slices.Contains(it.Succeeds, old.Ref()) {
			it.Succeeds = append(it.Succeeds, old.Ref())
		}
	}
}

// guardCreateBesideRetained flags the create of a resource whose earlier object was retained and still exists. This
// happens, for example, if a table is removed from the template and later added again.
//
// A new stateful resource starts empty, so the plan offers to take the retained object over instead. If the template
// refers to the resource, the create needs approval of data loss; expectsRetained has the exceptions. The same holds
// for a key that deployed data refers to, and for an object that was retained only because a trial ended.
//
// If an object left by a trial has the name that the create needs, the item is already blocked. The item is flagged
// anyway, so that one suggested command can take over all objects that the trial left.
func (in *Input) guardCreateBesideRetained(own itemsByAddress, it *plan.Item) {
	creates := it.Action == action.Create
	nameIsTaken := it.Action == action.Blocked && it.Reason == verdict.Foreign
	isSecond := (creates || nameIsTaken) && it.Retained != ""
	if !isSecond {
		return
	}
	schema := in.schemaOf(it.Type)
	fate := in.History.Fate(it.ID, it.Type)
	isOfTrial := in.addedByEndedTrial(it)
	startsAfresh := in.History.KeptByDestroy(fate) && !isOfTrial
	cannotDecrypt := creates && schema.EncryptsData && !startsAfresh && in.protectsDeployed(it.ID)
	lacksData := cannotDecrypt || (creates && schema.ContainsAppData())
	startsEmpty := lacksData && !startsAfresh && (in.Referenced[it.ID] || isOfTrial)
	if !lacksData && !isOfTrial {
		return
	}
	retained := it.Retained
	switch {
	case cannotDecrypt:
		leaveData(it, words.CannotDecrypt.With(retained))
	case startsEmpty:
		leaveData(it, words.EmptyBeside.With(retained, schema.Data))
	case lacksData: // No deployed resource loses the data, so this is no loss.
		it.Also(words.DataStaysInRetained.With(schema.Data))
	}
	it.Marks.LacksRetainedData = lacksData
	in.offerRetained(it)
	if startsEmpty && (isOfTrial || in.expectsRetained(it.ID, fate) || in.isStillNamed(own, retained)) {
		needLossInsteadOfYes(it)
	}
}

// offerRetained lets the plan suggest the take-over of an item's retained object, if only one object can be meant.
func (in *Input) offerRetained(it *plan.Item) {
	it.Old = it.Retained
	others := in.retainedBeside(it, it.Retained)
	it.BesideRetained = len(others) == 0 && !it.RetainedDiffers
	if len(others) > 0 {
		it.Also(words.MoreRetained.With(words.Some(others, maxNamed)))
	}
	in.markGuessedOrphan(it)
}

// expectsRetained reports whether the app probably needs the data of a resource's earlier object. It does not if the
// user has let that object go, if the stack is throwaway, if the object never served a completed release, or if it only
// receives logs. A rollback has approvals of its own.
func (in *Input) expectsRetained(id string, fate state.Fate) bool {
	if fate.Kind != state.Retained || in.IsThrowaway || in.IsRollback {
		return false
	}
	return !in.History.NeverWentLive(fate) && !in.onlyReceivesLogs(id)
}

// onlyReceivesLogs reports whether the template uses a resource only as a log destination.
func (in *Input) onlyReceivesLogs(id string) bool {
	var users []move.Use
	for _, r := range in.Graph.Resources {
		if slices.Contains(r.DependsOn, id) {
			users = append(users, move.Use{Schema: r.Schema, Params: marking(r, id)})
		}
	}
	return move.OnlyLogsTo(in.Graph.Resource(id).Type, state.Identifiers{marker}, users)
}

// marker stands for a reference in the result of marking.
const marker = "alias/marked-reference"

// marking returns a resource's params with marker in the place of each reference to one of the given resources.
func marking(r *template.Resource, ids ...string) value.Map {
	return r.Sketch(func(id, _ string) (value.Value, bool) {
		if slices.Contains(ids, id) {
			return value.Of(marker), true
		}
		return value.Of("-"), true // An unknown would hide the whole string.
	})
}

// protectsDeployed reports whether a deployed resource gets a key of the template, or its alias, where another key
// would not do; see resource.Schema.KeyBound.
func (in *Input) protectsDeployed(key string) bool {
	names := []string{key}
	service := state.Service(in.Graph.Resource(key).Type)
	for _, r := range in.Graph.Resources {
		if state.Service(r.Type) == service && slices.Contains(r.DependsOn, key) {
			names = append(names, r.ID)
		}
	}
	return slices.ContainsFunc(in.Graph.Resources, func(r *template.Resource) bool {
		return in.State.Peek(r.ID) != nil && state.MentionsID(r.Schema.KeyBound(marking(r, names...)), marker)
	})
}

// addedByEndedTrial reports whether an item's earlier object was retained because a trial ended, and not because a
// template removed it. It excludes custom resources, which cannot be taken over.
func (in *Input) addedByEndedTrial(it *plan.Item) bool {
	return !resource.IsCustom(it.Type) && in.History.KeptByTrial(in.History.Fate(it.ID, it.Type))
}

// isStillNamed reports whether any property refers to the physical ID: in a record, in this plan's reads, or in the
// values that an ended trial deployed.
func (in *Input) isStillNamed(own itemsByAddress, physical string) bool {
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
	return slices.ContainsFunc(in.History.LeftByTrials(), func(tombstone *record.Tombstone) bool {
		return state.MentionsID(value.OfMap(tombstone.Params), physical)
	})
}

// retainedBeside lists the other objects that were retained under an item's logical ID. Only the user knows which of
// them has the data.
func (in *Input) retainedBeside(it *plan.Item, named string) (others []string) {
	for _, tombstone := range in.History.Retained() {
		if tombstone.Address() != in.address(it.ID) || tombstone.Type != it.Type {
			continue
		}
		if physical := in.schemaOf(it.Type).Physical(tombstone.Key); physical != named {
			others = append(others, physical)
		}
	}
	return others
}

// NoteEarlierObjects adds a note to an --as-of plan for each stateful object that the earlier deploy used, that has
// since been retained, and that this plan does not use.
func (in *Input) NoteEarlierObjects(p *plan.Plan) {
	if !in.IsEarlierSource || in.IsRollback {
		return
	}
	for _, it := range lists.Where(p.Items, func(it *plan.Item) bool { return !it.Removal && !it.ReclaimsRetained && it.Status == record.Created }) {
		fate := in.History.Fate(it.ID, it.Type)
		if fate.Kind == state.Retained && fate.Undone && in.containsAppData(it.Type) && !fate.Tombstone.Key.Equal(it.Key) {
			p.Note(in.restoreAdvice(fate.Tombstone, it.ID, fate.Run))
		}
	}
}

// restoreAdvice returns a message that identifies the object which a run retained and, if possible, the command that
// restores it.
func (in *Input) restoreAdvice(tombstone *record.Tombstone, id, run string) words.Message {
	physical := in.schemaOf(tombstone.Type).Physical(tombstone.Key)
	byRollback := slices.ContainsFunc(in.Runs, func(other record.Run) bool { return other.ID == run && other.Of != "" })
	switch {
	case !byRollback:
		return words.EarlierOne.With(id, physical, run, RollbackLine(in.Flags, run))
	case !in.IsEarlierSource: // A rollback cannot be rolled back.
		return words.EarlierOne.With(id, physical, run, in.Flags.Line("deploy", "--as-of", tombstone.CreatedBy))
	}
	return words.EarlierOneStays.With(id, physical, run)
}

func (in *Input) containsAppData(typ string) bool {
	p, known := in.Provider(typ)
	return known && p.Schema().ContainsAppData()
}

// noteRetainedVersion flags a replacement whose dependents leave data behind in the retained object. Approving the
// replacement also approves that.
func (in *Input) noteRetainedVersion(it *plan.Item) {
	if it.Action != action.Replace || !in.Referenced[it.ID] || it.OldType != "" {
		return
	}
	schema := in.schemaOf(it.Type)
	retained := state.Keeps(it.PolicyReplace) || state.Keeps(in.State.Peek(it.ID).UpdateReplacePolicy)
	switch {
	case !retained || !in.containsAppData(it.Type):
	case it.Old == "": // The old generation's object no longer exists.
	case it.ReturnsTo > 0:
		leaveData(it, words.DependentsSwitchBack.With(it.Physical, schema.Data))
	case it.Retained != "":
		leaveData(it, words.StartsEmpty.With(it.Old, schema.Data))
		it.BesideRetained = true
		it.Also(words.EarlierOneFits.With(it.Retained, plan.ApprovalLine(plan.ApprovalAdopt, it.ID, it.Retained)))
	default:
		leaveData(it, words.StartsEmpty.With(it.Old, schema.Data))
		for _, tombstone := range slices.Backward(in.State.Tombstones()) {
			if tombstone.ID == it.ID && tombstone.Type == it.Type && tombstone.Why == record.WhyRetained && tombstone.DroppedBy() != "" {
				it.Also(in.restoreAdvice(&tombstone, it.ID, tombstone.DroppedBy()))
				return
			}
		}
	}
}

// leaveData marks an item as leaving data behind, so that the plan lists it as data loss although nothing is deleted.
func leaveData(it *plan.Item, how words.Message) {
	it.LeavesData = true
	lost := it.Lost.Without(words.LeftUnused)
	it.Lose(append(lost, how)...) // Keep other losses: updating a restored object may lose data too.
}

// needApprovalToLeaveData calls leaveData, and makes the item require approval of data loss, so that --yes alone does not
// run it.
func needApprovalToLeaveData(it *plan.Item, how words.Message) {
	leaveData(it, how)
	needLossInsteadOfYes(it)
}

// needLossInsteadOfYes replaces an item's required approvals with approval of data loss, keeping only ApprovalUnguarded.
// If an ordinary approval remained in the list, --yes alone would start the item.
func needLossInsteadOfYes(it *plan.Item) {
	unguarded := slices.Contains(it.Needs, plan.ApprovalUnguarded)
	it.Needs = []plan.Approval{plan.ApprovalDataLoss}
	if unguarded {
		it.Need(plan.ApprovalUnguarded)
	}
}

// markGuessedOrphan omits the take-over from the suggested command if the item's match with a retained object is only a
// guess.
func (in *Input) markGuessedOrphan(it *plan.Item) {
	match, found := in.Orphans[it.ID]
	if !found || match.Certain {
		return
	}
	candidates := lists.Map(match.Tombstones, func(tombstone *record.Tombstone) string { return tombstone.Address().In(in.Stack.Name) })
	it.BesideRetained = false
	it.Also(words.MayBeOrphan.With(words.Some(candidates, maxNamed)))
}
