package movecheck

import (
	"cmp"
	"slices"
	"strings"

	"reclaim/engine/model/action"
	"reclaim/engine/model/record"
	"reclaim/engine/model/value"
	"reclaim/engine/model/verdict"
	"reclaim/engine/move"
	"reclaim/engine/plan"
	"reclaim/engine/state"
	"reclaim/engine/support/command"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// This file keeps a rename from losing a resource (S67). For example, the user renames the table Orders to Sales in the
// template. The plan would create an empty Sales and delete Orders. Package move has found that the two match. This
// file suggests "--move Orders=Sales" on both items (suggest), and makes the create wait until the delete is approved
// (blockBothEnds). If the table goes to another stack, its create there is blocked instead.
//
// The "ends" of a move are its removed item and its new item. own always has the items of the stack being planned.

// MarkSuspectedMoves flags the items that may be renames or moves, and delays the changes that would lose their objects or
// data (S67, S74).
func (in *Input) MarkSuspectedMoves(items []plan.Item) {
	own := in.indexItems(items)
	for _, match := range slices.Concat(in.Moves.Matches, in.matchesByUsers(own), in.matchesOfRevisions(items, own)) {
		match.New = own.openTargets(match.New)
		if len(match.New) > 0 {
			in.suggest(own, match)
			in.blockBothEnds(own, match)
		}
	}
	in.blockRenamesUndoneByImport(own)
	in.guardData(own)
	in.markUnresolvedMoves(own)
	in.markCustomDeletes(own)
	in.markWithheldDeletes(own)
	in.warnOfMovedRevisions(own)
	if !in.NothingMoved && !in.IsRollback {
		in.hintAtMoves(items, own)
	}
	in.blockMovedAway(items)
}

// itemsByAddress indexes the items that can be the source or target of a move: the template's resources, and the
// removals of resources that it no longer declares.
type itemsByAddress map[record.Address]*plan.Item

// among returns the items at the given addresses, skipping addresses in other stacks.
func (e itemsByAddress) among(addresses ...record.Address) (items []*plan.Item) {
	for _, at := range addresses {
		if it := e[at]; it != nil {
			items = append(items, it)
		}
	}
	return items
}

// openTargets returns the targets that a move could still fill. It excludes those that reclaim a retained object.
// Targets that take over an existing object are returned only if there are no others, because the old resource would
// otherwise be removed without a warning.
func (e itemsByAddress) openTargets(targets []record.Address) []record.Address {
	open := lists.Filter(targets, func(at record.Address) bool { return e[at] == nil || !e[at].ReclaimsRetained })
	withoutObject := lists.Filter(open, func(at record.Address) bool { return !existsAlready(e[at]) })
	if len(withoutObject) > 0 {
		return withoutObject
	}
	return open
}

func (in *Input) indexItems(items []plan.Item) itemsByAddress {
	own := make(itemsByAddress, len(items))
	for i := range items {
		if it := &items[i]; !it.Removal || (!in.inTemplate(it.ID) && in.State.IsCurrent(it.Ref())) {
			own[in.address(it.ID)] = it
		}
	}
	return own
}

// maxSuggestions limits how many candidate moves one item lists.
const maxSuggestions = 5

// suggest adds the suggested moves to both the removed and the new items of a match.
func (in *Input) suggest(own itemsByAddress, match move.Match) {
	for _, it := range own.among(match.Old...) {
		in.suggestTo(it, match, []record.Address{in.address(it.ID)}, match.New)
	}
	for _, it := range own.among(match.New...) {
		in.suggestTo(it, match, match.Old, []record.Address{in.address(it.ID)})
	}
}

// suggestTo adds to an item the suggested moves from olds to news. One of the two lists contains only the item's
// address.
func (in *Input) suggestTo(it *plan.Item, match move.Match, olds, news []record.Address) {
	if slices.Contains(in.Stuck, it.ID) { // The item already explains why the move is impossible.
		return
	}
	var flags []string
	for _, from := range olds[:min(len(olds), maxSuggestions)] {
		for _, to := range news[:min(len(news), maxSuggestions)] {
			mv := record.Move{From: from, To: to}
			guessed := match.Evidence.Guessed() || in.Moves.IsOfFormerStack(mv)
			it.LooksMoved = append(it.LooksMoved, plan.Suggestion{
				Move: mv, Typed: in.Moves.Typed(mv), Certain: match.Certain(), Guessed: guessed, ParentStays: in.parentStays(mv),
				Whole: in.Moves.WholeOf(mv),
			})
			flags = append(flags, in.flagsMakingRoom(mv))
		}
	}
	if match.Entry != "" {
		it.Also(words.EntryMissed.With(match.Entry))
	}
	to, from := suggestionWords(match.Evidence)
	switch {
	case it.SuggestsMoveToKeep():
		// The explanation already suggests this move.
	case !match.Certain():
		it.Also(words.SeveralFitMove.With(strings.Join(flags, " or ")))
	case it.Removal:
		it.Also(to.With(news[0].In(in.Stack.Name), flags[0]))
	default:
		it.Also(from.With(olds[0].In(in.Stack.Name), flags[0]))
	}
	if from := olds[0]; match.Certain() && !it.Removal && from.Stack == in.Stack.Name {
		it.CausedBy = []string{from.ID}
	}
}

// parentStays reports whether a move renames an entry point, such as a route, whose API or function stays in the template.
// If the API may have been renamed too, deleting its routes would empty an API that clients still call (S25).
func (in *Input) parentStays(mv record.Move) bool {
	r := in.State.Peek(mv.From.ID)
	if r == nil || mv.BetweenStacks() || mv.From.Stack != in.Stack.Name {
		return false
	}
	parentID := r.Params[in.schemaOf(r.Type).EntryPointOf]
	parents := lists.Filter(r.DependsOn, func(ref record.Ref) bool {
		dependency := in.State.Generation(ref)
		return dependency != nil && state.Mentions(parentID, dependency)
	})
	return len(parents) > 0 && !slices.ContainsFunc(parents, func(ref record.Ref) bool { return !in.inTemplate(ref.ID) })
}

// suggestionWords returns the message codes for the source item and the target item of a suggested move.
func suggestionWords(evidence move.Evidence) (to, from words.Code) {
	switch {
	case evidence == move.FormerAddress:
		return words.MovedBackTo, words.MovedBackFrom
	case evidence.Guessed():
		return words.RenamedIfTo, words.RenamedIfFrom
	}
	return words.MaybeRenamedTo, words.MaybeRenamedFrom
}

// flagsMakingRoom returns the --move flag for mv, preceded by the flags of any suggested moves that must free its
// target.
func (in *Input) flagsMakingRoom(mv record.Move) string {
	for _, match := range in.Moves.Matches {
		if match.Certain() && match.Old[0] == mv.To {
			return in.flagsMakingRoom(record.Move{From: mv.To, To: match.New[0]}) + " " + MoveFlag(in.Moves, mv)
		}
	}
	return MoveFlag(in.Moves, mv)
}

// blockBothEnds keeps a deploy from creating an empty resource instead of moving an existing one. After that create, the
// move could no longer be detected, and the next plan would offer to delete the old resource.
//
// Within a stack, the create waits until the delete is approved, even if the resource holds no data, because two copies
// of a schedule would both run (S61). Different stacks deploy in separate runs, so both items are blocked until the
// user decides. They are blocked only if data is at risk, if the resource is a job, or if a former address or a moved:
// entry shows that they are the same resource.
func (in *Input) blockBothEnds(own itemsByAddress, match move.Match) {
	declared := match.Evidence == move.FormerAddress || match.Entry != ""
	startsEmpty := slices.ContainsFunc(match.New, func(at record.Address) bool { return !existsAlready(own[at]) })
	leavesData := startsEmpty && slices.ContainsFunc(match.Old, in.isWorthWaitingFor)
	losesData := leavesData || slices.ContainsFunc(match.Old, in.deletesData) || slices.ContainsFunc(match.Old, in.strandsData)
	ours := own.among(slices.Concat(match.Old, match.New)...)
	withinStack := len(ours) == len(match.Old)+len(match.New)
	losesAddress := withinStack && slices.ContainsFunc(match.Old, in.deletesAddress)
	makesSecond := startsEmpty && !slices.ContainsFunc(ours, isGone)
	if makesSecond && in.mayRunTwice(match, withinStack) {
		blockBothEndsOfJob(ours, match, withinStack)
		return
	}
	// Nothing irreplaceable is at stake, as for a renamed function. The create and the delete only run together.
	if !declared && !losesData && !losesAddress {
		in.blockDuplicateOnTrial(own, match)
		if withinStack && slices.ContainsFunc(ours, (*plan.Item).DeletesObject) {
			joinGroup(ours)
		}
		return
	}
	if withinStack {
		joinGroup(ours)
	}
	isFinal := losesAddress || leavesData || in.deletesData(match.Old[0])
	if withinStack && match.Certain() && isFinal { // A group alone could be split by --only.
		waitFor(own[match.Old[0]], lists.Filter(own.among(match.New...), func(it *plan.Item) bool { return it.Action == action.Create }))
	}
	for _, it := range ours {
		createsEmpty := it.Action == action.Create && match.Evidence != move.SameKey
		wantedElsewhere := it.Removal && (declared || (it.Action == action.Delete && match.Evidence == move.SameKey))
		switch {
		case !it.CanRun():
		case !withinStack && (createsEmpty || wantedElsewhere):
			// One end is in another stack, whose run cannot wait for this one.
			it.Block(verdict.ClaimedTwice, slices.Concat(words.Messages{words.NotAMove.With()}, aboutMove(it, match))...)
		case it.Action == action.Retain && (declared || leavesData):
			// Orders has DeletionPolicy: Retain, so --yes alone would drop its record, and leave its data unused.
			in.guardRetained(it)
		}
	}
}

// joinGroup puts the ungrouped, runnable items of a move into one group. If one move frees a logical ID for another,
// that ID names the group, so that both moves share it.
func joinGroup(items []*plan.Item) {
	group := items[0].ID
	if i := slices.IndexFunc(items, func(it *plan.Item) bool { return it.Status == record.Created && !it.Removal }); i >= 0 {
		group = items[i].ID
	}
	for _, it := range lists.Filter(items, (*plan.Item).CanRun) {
		it.Group = cmp.Or(it.Group, group)
	}
}

// aboutMove returns what suggestTo has added to an item's explanation.
func aboutMove(it *plan.Item, match move.Match) words.Messages {
	sentences := 1
	if match.Entry != "" {
		sentences++
	}
	return it.Why[max(len(it.Why)-sentences, 0):]
}

// guardRetained prevents --yes alone from dropping the record of a retained resource that may have moved.
func (in *Input) guardRetained(it *plan.Item) {
	if it.IsPart() { // A bucket's policy already waits for the approval of its bucket.
		return
	}
	if schema := in.schemaOf(it.Type); schema.DataBearing {
		needApprovalToLeaveData(it, words.LeftUnused.With(schema.Data))
		return
	}
	it.Block(verdict.ClaimedTwice, append(it.Why.Without(words.Retained), words.NotMovedAtAll.With())...)
}

// deletesData reports whether removing a resource of this stack or another would delete data.
func (in *Input) deletesData(at record.Address) bool {
	r := in.recordAt(at)
	return r != nil && in.schemaOf(r.Type).DeleteLosesData(r.Params) && !state.Keeps(r.DeletionPolicy)
}

// deletesAddress reports whether removing a resource would release an address that a new resource cannot get back, such
// as an IP address.
func (in *Input) deletesAddress(at record.Address) bool {
	r := in.recordAt(at)
	return r != nil && in.schemaOf(r.Type).Address != "" && !state.Keeps(r.DeletionPolicy)
}

// recordAt returns a record of this stack or another, or nil.
func (in *Input) recordAt(at record.Address) *record.Record {
	for r := range in.State.All {
		if r.Address() == at {
			return r
		}
	}
	return nil
}

// markUnresolvedMoves flags the items affected by a moved: entry that could not be applied. When an earlier template is
// deployed, it also flags the removal of resources that moved in from another stack.
func (in *Input) markUnresolvedMoves(own itemsByAddress) {
	for _, unresolved := range in.Moves.Unresolved {
		for _, it := range own.among(in.address(unresolved.ID)) {
			it.MayHaveMoved = it.Removal
			if unresolved.Blocks {
				it.Block(verdict.ClaimedTwice, unresolved.Why)
			} else {
				it.Also(unresolved.Why)
			}
		}
	}
	if !in.IsEarlierSource {
		return
	}
	for _, it := range own {
		if !it.Removal {
			continue
		}
		arrivals := in.State.Generation(it.Ref()).Arrivals()
		if i := slices.IndexFunc(arrivals, func(d record.Departure) bool { return d.From.Stack != in.Stack.Name }); i >= 0 {
			it.MayHaveMoved = true
			it.Also(words.CameFromStack.With(arrivals[i].From))
			if it.Action == action.Retain && !it.LeavesData && in.containsAppData(it.Type) {
				leaveData(it, words.LeftUnused.With(in.schemaOf(it.Type).Data))
			}
		}
	}
}

// markWithheldDeletes flags the deletes that an earlier run withheld as possible moves. That run may have created the new
// resource, so the move can no longer be detected.
func (in *Input) markWithheldDeletes(own itemsByAddress) {
	for id, run := range in.Withheld {
		it := own[in.address(id)]
		if it != nil && it.Removal && it.Action == action.Delete && !isGone(it) && !it.IsSuspectedMove() {
			it.MayHaveMoved = true
			it.Also(words.WithheldEarlier.With(run))
		}
	}
}

// hintAtMoves suggests --move if a stateful resource is removed and exactly one unmatched resource of its type is
// added. This catches a rename combined with an edit, which move detection misses.
func (in *Input) hintAtMoves(items []plan.Item, own itemsByAddress) {
	unexplained := func(it *plan.Item) bool { return len(it.LooksMoved) == 0 }
	added := map[string][]string{} // by type
	for i := range items {
		it := &items[i]
		isNew := it.Action == action.Create && it.Status == "" && !in.Moves.HasTrialOrphan(in.address(it.ID))
		if isNew && unexplained(it) {
			added[it.Type] = append(added[it.Type], it.ID)
		}
	}
	var hinted []*plan.Item
	for i := range items {
		it := &items[i]
		ids := added[it.Type]
		waitsForImport := it.Action == action.Blocked && in.State.InCloudFormation() // A trial blocks the removal, but allows the rename.
		leaves := it.Removal && (it.CanRun() || waitsForImport) && !in.inTemplate(it.ID)
		if !leaves || len(ids) != 1 || !unexplained(it) {
			continue
		}
		schema := in.schemaOf(it.Type)
		if !move.KeepsItsObject(schema) { // Moving a function's version would keep its new code from being published.
			continue
		}
		dataStays := (it.Action == action.Retain || waitsForImport) && schema.DataBearing
		if dataStays || slices.Contains(it.Needs, plan.ApprovalDataLoss) {
			it.Also(words.MoveIfRenamed.With(ids[0], MoveFlag(in.Moves, record.Move{From: in.address(it.ID), To: in.address(ids[0])})))
			hinted = append(hinted, it)
			in.awaitDecision(own, it, in.address(ids[0]))
		}
	}
	for _, same := range lists.GroupBy(hinted, func(it *plan.Item) string { return it.Type }) {
		it := same[0]
		if id := added[it.Type][0]; len(same) == 1 && in.couldBecome(it, in.Items[id]) {
			it.MayBecome = id
		}
	}
}

// awaitDecision delays the targets of a suggested move of data until the user accepts or rejects the move. Once a
// target exists, no plan could suggest the move again, and the only remaining option would abandon the data (S74).
func (in *Input) awaitDecision(own itemsByAddress, old *plan.Item, targets ...record.Address) {
	if !in.isWorthWaitingFor(in.address(old.ID)) {
		return
	}
	switch {
	case old.Action != action.Retain: // A delete is already reported as data loss.
	case old.LeavesData:
		needLossInsteadOfYes(old)
	default:
		in.guardRetained(old)
	}
	waitFor(old, lists.Filter(own.among(targets...), func(it *plan.Item) bool { return it.Action == action.Create }))
}

// isWorthWaitingFor reports whether creates should wait for a decision about moving a resource. That applies to
// application data, but not to logs. It never applies in a rollback, which does not accept --move.
func (in *Input) isWorthWaitingFor(at record.Address) bool {
	r := in.recordAt(at)
	onlyServes := slices.ContainsFunc(in.Moves.Switches, func(s move.Switch) bool { return s.Old == at && s.Auxiliary })
	return r != nil && in.containsAppData(r.Type) && !onlyServes && !in.IsRollback
}

// couldBecome reports whether a removed resource with application data could be updated in place to match a new
// resource.
func (in *Input) couldBecome(removal, create *plan.Item) bool {
	r := in.State.Generation(removal.Ref())
	schema := in.schemaOf(removal.Type)
	if r == nil || !schema.ContainsAppData() {
		return false
	}
	was := schema.CreateOnly(r.Params)
	wanted := schema.CreateOnly(create.Desired)
	if hasGeneratedName := create.Name != ""; hasGeneratedName {
		delete(was, schema.Name.Param)
		delete(wanted, schema.Name.Param)
	}
	return value.Equal(value.OfMap(was), value.OfMap(wanted))
}

// blockMovedAway blocks the create of a resource that has moved to another stack, as when an old checkout is deployed.
func (in *Input) blockMovedAway(items []plan.Item) {
	for i := range items {
		it := &items[i]
		// An earlier deploy's template refers to the original data, so --move none does not allow an empty substitute.
		isAnother := in.NothingMoved && (!in.IsEarlierSource || !in.containsAppData(it.Type))
		isNew := !it.Removal && in.State.Peek(it.ID) == nil
		if !isNew || isAnother || len(it.LooksMoved) > 0 {
			continue
		}
		fate := in.History.Fate(it.ID, it.Type)
		hasMoved := fate.Kind == state.Moved || fate.Kind == state.HandedOver
		if !hasMoved || fate.Record.Stack == in.Stack {
			continue
		}
		back := record.Move{From: fate.Record.Address(), To: in.address(it.ID)}
		it.Name = ""
		it.Key = fate.Record.Key
		it.Physical = fate.Record.Physical
		if fate.Kind == state.HandedOver {
			it.Physical = in.schemaOf(it.Type).Physical(it.Key)
			it.Block(verdict.ClaimedTwice, words.CFNExportMovedAway.With(back.From, fate.Run, back.From.Stack))
			if !in.IsEarlierSource {
				it.Also(words.CFNExportIfAnother.With())
			}
			continue
		}
		if in.IsEarlierSource {
			it.Block(verdict.ClaimedTwice, words.RollbackMovedAway.With(back.From, fate.Run, command.Shell("--move", back.String())))
			continue
		}
		it.Block(verdict.ClaimedTwice, words.MovedAway.With(back.From, fate.Run, command.Shell("--move", back.String())))
	}
}
