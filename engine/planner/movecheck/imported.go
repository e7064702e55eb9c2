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

// This file handles renames during a trial: the period after "import --keep-stack", in which the CloudFormation stack
// still exists and knows nothing of Reclaim's changes (S67).
//
// For example, during a trial the user renames the bucket Files to Archive, and adds a new bucket as Files. The trial
// ends, and a second import records the old bucket as Files again. The template declares both IDs, so nothing is
// removed and no move is detected. Archive would be created empty, and the users of Files would get the old bucket.

// blockRenamesUndoneByImport blocks both logical IDs of a rename that a trial made and the next import reversed, and
// suggests the move again.
func (in *Input) blockRenamesUndoneByImport(own itemsByAddress) {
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

// addressOnLastTrial returns the address to which an ended trial had renamed a re-imported object. found is false if
// there was no such rename, or if a deploy of the whole stack has finished since.
func (in *Input) addressOnLastTrial(r *record.Record) (_ record.Address, found bool) {
	if len(r.MovedFrom) == 0 {
		return record.Address{}, false
	}
	last := r.MovedFrom[len(r.MovedFrom)-1]
	for _, run := range slices.Backward(in.Runs) {
		if run.DeploysAll() {
			break
		}
		if run.ID == last.RunID {
			return last.From, record.EndsTrial(in.Runs, run.ID)
		}
	}
	return record.Address{}, false
}

// blockDuplicateOnTrial blocks the create in a suspected move if the old resource cannot be removed during a trial. Both
// resources, such as two consumers of a queue, would run until the import is finished, and the move would no longer be
// possible.
func (in *Input) blockDuplicateOnTrial(own itemsByAddress, match move.Match) {
	if !slices.ContainsFunc(own.among(match.Old...), func(it *plan.Item) bool { return it.Marks.OwnedByCloudFormation }) {
		return
	}
	for _, it := range own.among(match.New...) {
		if it.Action == action.Create && move.KeepsItsObject(in.schemaOf(it.Type)) {
			it.Block(verdict.ClaimedTwice, slices.Concat(words.Messages{words.DuplicateOnTrial.With()}, aboutMove(it, match))...)
		}
	}
}
