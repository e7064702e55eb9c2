package movecheck

import (
	"slices"

	"reclaim/engine/model/action"
	"reclaim/engine/model/record"
	"reclaim/engine/model/verdict"
	"reclaim/engine/move"
	"reclaim/engine/plan"
	"reclaim/engine/words"
)

// blockRenamesUndoneByImport is for a template that has both the ID which a trial gave an object, and the one which the next import has
// given back to it. Nothing leaves that template, so no move is detected, and the users of each ID would get other data (S67).
func (in *Input) blockRenamesUndoneByImport(own ends) {
	takesIDsAsTheyAre := in.IsImport || in.IsEarlierSource || in.NothingMoved
	if takesIDsAsTheyAre {
		return
	}
	for i := range in.State.Records() {
		r := &in.State.Records()[i]
		onTrial, isUndone := in.addressOnLastTrial(r)
		if !isUndone || !in.inTemplate(r.ID) || !in.inTemplate(onTrial.ID) {
			continue
		}
		again := record.Move{From: r.Address(), To: onTrial}
		for _, it := range own.among(again.From, again.To) {
			it.Block(verdict.ClaimedTwice, words.RenameUndoneByImport.With(r.ID, onTrial.ID, MoveFlag(in.Moves, again)))
			it.LooksMoved = append(it.LooksMoved, plan.Suggestion{Move: again, Typed: in.Moves.Typed(again), Certain: true})
		}
	}
}

// addressOnLastTrial returns where an ended trial had renamed an imported object to, unless a complete deploy has run since.
func (in *Input) addressOnLastTrial(r *record.Record) (_ record.Address, found bool) {
	if len(r.MovedFrom) == 0 {
		return record.Address{}, false
	}
	last := r.MovedFrom[len(r.MovedFrom)-1]
	for _, run := range slices.Backward(in.Runs) {
		if run.DeploysAll() {
			break
		}
		if run.ID == last.Execution {
			return last.From, record.EndsTrial(in.Runs, run.ID)
		}
	}
	return record.Address{}, false
}

// blockTwinOnTrial blocks the new end of what looks moved, if a trial keeps the old one. Both would work side by side until the import is
// finished, such as two consumers of a queue, and it would be too late for the move.
func (in *Input) blockTwinOnTrial(own ends, match move.Match) {
	staysForTrial := func(it *plan.Item) bool { return it.Why.Has(words.StillInCloudFormation) }
	if !slices.ContainsFunc(own.among(match.Old...), staysForTrial) {
		return
	}
	for _, it := range own.among(match.New...) {
		if it.Action == action.Create && move.KeepsItsObject(in.schemaOf(it.Type)) {
			it.Block(verdict.ClaimedTwice, slices.Concat(words.Messages{words.TwinOnTrial.With()}, aboutMove(it, match))...)
		}
	}
}
