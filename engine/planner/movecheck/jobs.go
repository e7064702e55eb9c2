package movecheck

import (
	"slices"

	"reclaim/engine/model/action"
	"reclaim/engine/model/record"
	"reclaim/engine/model/verdict"
	"reclaim/engine/move"
	"reclaim/engine/plan"
	"reclaim/engine/state"
	"reclaim/engine/words"
)

// This file keeps a job from running twice (S67). A job is a schedule, a subscription or another trigger that acts
// without a caller. For example, a billing schedule moves to the template of another stack. If that stack created a new
// schedule, customers would be billed twice until the old stack is deployed. If the old stack deleted its schedule
// first, they would not be billed at all. So both ends wait for --move, or for --move none.

// mayRunTwice reports whether a match has a job that would outlast the create of its successor, because the job is
// retained or another stack's run deletes it.
func (in *Input) mayRunTwice(match move.Match, withinStack bool) bool {
	outlasts := func(at record.Address) bool {
		r := in.recordAt(at)
		return r != nil && in.schemaOf(r.Type).IsJob() && (!withinStack || state.Keeps(r.DeletionPolicy))
	}
	isOneObject := match.Evidence == move.SameKey // AWS would refuse a second one.
	return in.guardsJobs() && !isOneObject && slices.ContainsFunc(match.Old, outlasts)
}

// guardsJobs reports whether a job waits for the user's decision. A rollback does not accept --move.
func (in *Input) guardsJobs() bool { return !in.NothingMoved && !in.IsThrowaway && !in.IsRollback }

// blockBothEndsOfJob blocks the removals and creates among the ends of a job's suspected move.
func blockBothEndsOfJob(ends []*plan.Item, match move.Match, withinStack bool) {
	why := words.NotAMove.With()
	if withinStack {
		why = words.JobMayHaveMoved.With()
	}
	for _, it := range ends {
		if it.CanRun() && (it.Removal || it.Action == action.Create) {
			it.Block(verdict.ClaimedTwice, slices.Concat(words.Messages{why}, aboutMove(it, match))...)
		}
	}
}

// blockJobBesideRetained blocks the create of a job whose earlier object was retained, and so still runs. A deploy after a
// destroy is exempt.
func (in *Input) blockJobBesideRetained(it *plan.Item) {
	isSecond := it.Action == action.Create && it.Retained != ""
	if !isSecond || !in.schemaOf(it.Type).IsJob() || !in.guardsJobs() {
		return
	}
	fate := in.History.Fate(it.ID, it.Type)
	if fate.Kind != state.Retained || in.History.KeptByDestroy(fate) {
		return
	}
	it.Block(verdict.ClaimedTwice, words.JobRunsTwice.With(it.Retained, plan.ApprovalLine(plan.ApprovalAdopt, it.ID, it.Retained)))
	in.offerRetained(it)
}
