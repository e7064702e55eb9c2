package planner

import (
	"cmp"
	"context"
	"slices"
	"strings"

	"reclaim/engine/model/action"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/model/verdict"
	"reclaim/engine/move"
	"reclaim/engine/plan"
	"reclaim/engine/release"
	"reclaim/engine/state"
	"reclaim/engine/support/command"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// ends has the items that can be one end of a move: the template's, and the removals of what it has dropped.
type ends map[record.Address]*plan.Item

// among returns the items at some addresses. Those of other stacks have none.
func (e ends) among(addresses ...record.Address) (items []*plan.Item) {
	for _, at := range addresses {
		if it := e[at]; it != nil {
			items = append(items, it)
		}
	}
	return items
}

// openTargets leaves out the targets of a move that get another object. One that takes its object over counts only if no other fits,
// since the old resource would otherwise go without a question.
func (e ends) openTargets(targets []record.Address) []record.Address {
	open := lists.Filter(targets, func(at record.Address) bool { return e[at] == nil || !e[at].TakesBack })
	withoutObject := lists.Filter(open, func(at record.Address) bool { return !existsAlready(e[at]) })
	if len(withoutObject) > 0 {
		return withoutObject
	}
	return open
}

// questionMoves marks what may only have moved, and holds back what would lose it (S67, S74).
func (m *maker) questionMoves(items []plan.Item) {
	own := make(ends, len(items))
	for i := range items {
		if it := &items[i]; !it.Removal || (!m.inTemplate(it.ID) && m.state.IsCurrent(it.Ref())) {
			own[m.address(it.ID)] = it
		}
	}
	for _, match := range slices.Concat(m.moves.Matches, m.matchesByUsers(own), m.matchesOfRevisions(items, own)) {
		match.New = own.openTargets(match.New)
		if len(match.New) > 0 {
			m.suggest(own, match)
			m.holdBothEnds(own, match)
		}
	}
	m.blockRenamesUndoneByImport(own)
	m.guardData(own)
	m.raiseDoubts(own)
	m.recallDoubts(own)
	m.warnOfMovedRevisions(own)
	if !m.opts.Move.None {
		m.hintAtMoves(items, own)
	}
	m.blockMovedAway(items)
}

func (m *maker) address(id string) record.Address { return record.Address{Stack: m.stack.Name, ID: id} }

// maxSuggestions limits how many of several fits one item lists.
const maxSuggestions = 5

// suggest gives each end of a match the moves that would keep the object.
func (m *maker) suggest(own ends, match move.Match) {
	for _, it := range own.among(match.Old...) {
		m.suggestTo(it, match, []record.Address{m.address(it.ID)}, match.New)
	}
	for _, it := range own.among(match.New...) {
		m.suggestTo(it, match, match.Old, []record.Address{m.address(it.ID)})
	}
}

// suggestTo gives an item the moves between two lists of addresses, of which one has only the item's own.
func (m *maker) suggestTo(it *plan.Item, match move.Match, olds, news []record.Address) {
	if _, isStuck := m.stuck[it.ID]; isStuck { // Its row says why that move would be refused.
		return
	}
	var flags []string
	for _, from := range olds[:min(len(olds), maxSuggestions)] {
		for _, to := range news[:min(len(news), maxSuggestions)] {
			mv := record.Move{From: from, To: to}
			guessed := match.Evidence.Guessed() || m.moves.IsOfFormerStack(mv)
			it.LooksMoved = append(it.LooksMoved, plan.Suggestion{Move: mv, Typed: m.moves.Typed(mv), Certain: match.Certain(), Guessed: guessed})
			flags = append(flags, m.flagsMakingRoom(mv))
		}
	}
	if match.Entry != "" {
		it.Also(words.EntryMissed.With(match.Entry))
	}
	to, from := suggestionWords(match.Evidence)
	switch {
	case it.Why.Has(words.KeepByMoving):
		// The explanation already suggests this move.
	case !match.Certain():
		it.Also(words.SeveralFitMove.With(strings.Join(flags, " or ")))
	case it.Removal:
		it.Also(to.With(news[0].In(m.stack.Name), flags[0]))
	default:
		it.Also(from.With(olds[0].In(m.stack.Name), flags[0]))
	}
	if from := olds[0]; match.Certain() && !it.Removal && from.Stack == m.stack.Name {
		it.Follows = []string{from.ID}
	}
}

// suggestionWords returns the sentences for the old and the new end of a move.
func suggestionWords(evidence move.Evidence) (to, from words.Code) {
	switch {
	case evidence == move.FormerAddress:
		return words.MovedBackTo, words.MovedBackFrom
	case evidence.Guessed():
		return words.RenamedIfTo, words.RenamedIfFrom
	}
	return words.MaybeRenamedTo, words.MaybeRenamedFrom
}

func (m *maker) moveFlag(mv record.Move) string {
	return command.Shell("--move", m.moves.Typed(mv).String())
}

// flagsMakingRoom is moveFlag, after the flag of the suggested move that frees the target, if there is one.
func (m *maker) flagsMakingRoom(mv record.Move) string {
	for _, match := range m.moves.Matches {
		if match.Certain() && match.Old[0] == mv.To {
			return m.flagsMakingRoom(record.Move{From: mv.To, To: match.New[0]}) + " " + m.moveFlag(mv)
		}
	}
	return m.moveFlag(mv)
}

// holdBothEnds keeps a deploy from putting an empty resource in the place of one that may only have moved. After that nothing would
// look moved any more, and the next plan would offer to delete the old one.
//
// Likeness holds only what would lose data or an address. A former address or an entry under moved: holds anything, since somebody has said
// that the two are one. Within a stack, the create waits until the removal is approved (S61). Two stacks have no run in common,
// so there the user must say.
func (m *maker) holdBothEnds(own ends, match move.Match) {
	declared := match.Evidence == move.FormerAddress || match.Entry != ""
	startsEmpty := slices.ContainsFunc(match.New, func(at record.Address) bool { return !existsAlready(own[at]) })
	leavesData := startsEmpty && slices.ContainsFunc(match.Old, m.isWorthWaitingFor)
	losesData := leavesData || slices.ContainsFunc(match.Old, m.deletesData) || slices.ContainsFunc(match.Old, m.strandsData)
	ours := own.among(slices.Concat(match.Old, match.New)...)
	withinStack := len(ours) == len(match.Old)+len(match.New)
	losesAddress := withinStack && slices.ContainsFunc(match.Old, m.deletesAddress)
	if !declared && !losesData && !losesAddress {
		m.blockTwinOnTrial(own, match)
		return
	}
	if withinStack {
		joinGroup(ours)
	}
	isFinal := losesAddress || leavesData || m.deletesData(match.Old[0])
	if withinStack && match.Certain() && isFinal { // A group alone could be split by --only.
		waitFor(own[match.Old[0]], lists.Filter(own.among(match.New...), func(it *plan.Item) bool { return it.Action == action.Create }))
	}
	for _, it := range ours {
		emptyOne := it.Action == action.Create && match.Evidence != move.SameKey
		wantedElsewhere := it.Removal && (declared || (it.Action == action.Delete && match.Evidence == move.SameKey))
		switch {
		case !it.CanRun():
		case !withinStack && (emptyOne || wantedElsewhere):
			it.Block(verdict.ClaimedTwice, slices.Concat(words.Facts{words.NotAMove.With()}, aboutMove(it, match))...)
		case it.Action == action.Retain && (declared || leavesData):
			m.holdRetained(it)
		}
	}
}

// joinGroup puts the ends of a move that have no group into one. An ID that one move frees for another ties the two moves together.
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
func aboutMove(it *plan.Item, match move.Match) words.Facts {
	sentences := 1
	if match.Entry != "" {
		sentences++
	}
	return it.Why[max(len(it.Why)-sentences, 0):]
}

// holdRetained keeps a plain yes from letting go of what may only have moved.
func (m *maker) holdRetained(it *plan.Item) {
	if schema := m.schemaOf(it.Type); schema.DataBearing {
		needConsentToLeave(it, words.LeftUnused.With(schema.Data))
		return
	}
	it.Block(verdict.ClaimedTwice, append(it.Why.Without(words.Retained), words.NotMovedAtAll.With())...)
}

// schemaOf is for the type of a match or a switch, which is always known.
func (m *maker) schemaOf(typ string) *resource.Schema {
	p, _ := m.env.Cloud.Provider(typ)
	return p.Schema()
}

// deletesData reports whether removing a resource of this stack or another would delete data.
func (m *maker) deletesData(at record.Address) bool {
	r := m.recordAt(at)
	return r != nil && m.schemaOf(r.Type).DataBearing && !state.Keeps(r.DeletionPolicy)
}

// deletesAddress reports whether removing a resource would give up something that no new one gets, such as an IP address.
func (m *maker) deletesAddress(at record.Address) bool {
	r := m.recordAt(at)
	return r != nil && m.schemaOf(r.Type).Address != "" && !state.Keeps(r.DeletionPolicy)
}

// recordAt returns a record of this stack or another, or nil.
func (m *maker) recordAt(at record.Address) *record.Record {
	for r := range m.state.All {
		if r.Address() == at {
			return r
		}
	}
	return nil
}

// raiseDoubts marks the removals that an entry under moved: should have kept, or that going back would take from another stack.
func (m *maker) raiseDoubts(own ends) {
	for _, doubt := range m.moves.Doubts {
		for _, it := range own.among(m.address(doubt.ID)) {
			it.MayHaveMoved = it.Removal
			if doubt.Blocks {
				it.Block(verdict.ClaimedTwice, doubt.Why)
			} else {
				it.Also(doubt.Why)
			}
		}
	}
	if m.opts.Stored == nil {
		return
	}
	for _, it := range own {
		if !it.Removal {
			continue
		}
		arrivals := m.state.Generation(it.Ref()).Arrivals()
		if i := slices.IndexFunc(arrivals, func(d record.Departure) bool { return d.From.Stack != m.stack.Name }); i >= 0 {
			it.MayHaveMoved = true
			it.Also(words.CameFromStack.With(arrivals[i].From))
			if it.Action == action.Retain && !it.LeavesData && m.holdsAppData(it.Type) {
				leaveData(it, words.LeftUnused.With(m.schemaOf(it.Type).Data))
			}
		}
	}
}

// readWithheld reads the doubts of earlier runs, if the template has dropped something.
func (m *maker) readWithheld(ctx context.Context, items []plan.Item) error {
	isDropped := func(it plan.Item) bool { return it.Removal && !m.inTemplate(it.ID) }
	if m.opts.Move.None || m.back != nil || !slices.ContainsFunc(items, isDropped) {
		return nil
	}
	return m.env.Store.Read(ctx, func(v record.View) (err error) {
		m.withheld, err = release.Withheld(v, m.stack, m.opts.AppStacks)
		return err
	})
}

// recallDoubts marks the deletes that an earlier run has withheld. That run may have created the new resource, so nothing looks moved now.
func (m *maker) recallDoubts(own ends) {
	for id, run := range m.withheld {
		it := own[m.address(id)]
		if it != nil && it.Removal && it.Action == action.Delete && !isGone(it) && !it.InDoubt() {
			it.MayHaveMoved = true
			it.Also(words.WithheldEarlier.With(run))
		}
	}
}

// hintAtMoves names the flag for a rename with an edit that nothing else points to. It does so only where data is at stake.
func (m *maker) hintAtMoves(items []plan.Item, own ends) {
	unexplained := func(it *plan.Item) bool { return len(it.LooksMoved) == 0 }
	added := map[string][]string{} // by type
	for i := range items {
		it := &items[i]
		isNew := it.Action == action.Create && it.Status == "" && !m.moves.HasTrialOrphan(m.address(it.ID))
		if isNew && unexplained(it) {
			added[it.Type] = append(added[it.Type], it.ID)
		}
	}
	var hinted []*plan.Item
	for i := range items {
		it := &items[i]
		ids := added[it.Type]
		waitsForImport := it.Action == action.Blocked && m.state.InCloudFormation() // A trial blocks the removal, but allows the rename.
		leaves := it.Removal && (it.CanRun() || waitsForImport) && !m.inTemplate(it.ID)
		if !leaves || len(ids) != 1 || !unexplained(it) {
			continue
		}
		schema := m.schemaOf(it.Type)
		if !move.KeepsItsObject(schema) { // Moving a function's version would keep its new code from being published.
			continue
		}
		dataStays := (it.Action == action.Retain || waitsForImport) && schema.DataBearing
		if dataStays || slices.Contains(it.Needs, plan.GrantDataLoss) {
			it.Also(words.MoveIfRenamed.With(ids[0], m.moveFlag(record.Move{From: m.address(it.ID), To: m.address(ids[0])})))
			hinted = append(hinted, it)
			m.awaitDecision(own, it, m.address(ids[0]))
		}
	}
	for _, same := range lists.GroupBy(hinted, func(it *plan.Item) string { return it.Type }) {
		it := same[0]
		if id := added[it.Type][0]; len(same) == 1 && m.couldBecome(it, m.items[id]) {
			it.MayBecome = id
		}
	}
}

// awaitDecision holds back the new resources for which the plan names a move of data, until that is given or turned down. Once one
// of them exists, no plan could name the move again, and the only command left would give the data up (S74).
func (m *maker) awaitDecision(own ends, old *plan.Item, targets ...record.Address) {
	if !m.isWorthWaitingFor(m.address(old.ID)) {
		return
	}
	switch {
	case old.Action != action.Retain: // Its delete is a loss already.
	case old.LeavesData:
		needLossInsteadOfYes(old)
	default:
		m.holdRetained(old)
	}
	waitFor(old, lists.Filter(own.among(targets...), func(it *plan.Item) bool { return it.Action == action.Create }))
}

// isWorthWaitingFor reports whether a resource has an app's data. Log groups and the like only serve others, and a rollback cannot be
// told what has moved.
func (m *maker) isWorthWaitingFor(at record.Address) bool {
	r := m.recordAt(at)
	onlyServes := slices.ContainsFunc(m.moves.Switches, func(s move.Switch) bool { return s.Old == at && s.Auxiliary })
	return r != nil && m.holdsAppData(r.Type) && !onlyServes && m.back == nil
}

// couldBecome reports whether an update would turn a removed object with an app's data into a new resource.
func (m *maker) couldBecome(removal, create *plan.Item) bool {
	r := m.state.Generation(removal.Ref())
	schema := m.schemaOf(removal.Type)
	if r == nil || !move.HoldsAppData(schema) {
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

// blockMovedAway blocks the create of a resource that has gone to another stack, as the template of an old checkout would ask for.
func (m *maker) blockMovedAway(items []plan.Item) {
	for i := range items {
		it := &items[i]
		// An earlier deploy's template means that very object, so there --move none does not make it another one.
		isAnother := m.opts.Move.None && (m.opts.Stored == nil || !m.holdsAppData(it.Type))
		isNew := !it.Removal && m.state.Peek(it.ID) == nil
		if !isNew || isAnother || len(it.LooksMoved) > 0 {
			continue
		}
		fate := m.history.Fate(it.ID, it.Type)
		hasMoved := fate.Kind == state.Moved || fate.Kind == state.HandedOver
		if !hasMoved || fate.Record.Stack == m.stack {
			continue
		}
		back := record.Move{From: fate.Record.Address(), To: m.address(it.ID)}
		it.Name = ""
		it.Key = fate.Record.Key
		it.Physical = fate.Record.Physical
		if fate.Kind == state.HandedOver {
			it.Physical = m.schemaOf(it.Type).Physical(it.Key)
			it.Block(verdict.ClaimedTwice, words.LeaveMovedAway.With(back.From, fate.Run, back.From.Stack))
			if m.opts.Stored == nil {
				it.Also(words.LeaveIfAnother.With())
			}
			continue
		}
		if m.opts.Stored != nil {
			it.Block(verdict.ClaimedTwice, words.BackMovedAway.With(back.From, fate.Run, command.Shell("--move", back.String())))
			continue
		}
		it.Block(verdict.ClaimedTwice, words.MovedAway.With(back.From, fate.Run, command.Shell("--move", back.String())))
	}
}
