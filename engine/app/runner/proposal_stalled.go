package runner

import (
	"slices"

	"reclaim/engine/app/prepare"
	"reclaim/engine/app/workspace"
	"reclaim/engine/model/record"
	"reclaim/engine/plan"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// A change of a rollback is stalled if it would wait for a blocked resource even with every approval. The user is not
// asked about such a change, and no message calls it unapproved.
//
// For example, a release has added Draft, and has removed Archive, which was retained. Then somebody deletes Archive,
// so its return is blocked. A rollback deletes last, so the delete of Draft is stalled: --allow-delete would not help.

// ErrAllStalled means that every change of a rollback, or of one of its stacks, is stalled.
var ErrAllStalled = workspace.Sentinel(words.RollbackAllWaits)

// findStalled finds the stalled changes of the proposal and of each part.
func (p *Proposal) findStalled() {
	if p.Plan.Verb != plan.VerbRollback {
		return
	}
	parts := p.Bundle()
	unfinished := map[*prepare.Step]bool{} // the stacks that later stacks would wait for in vain
	p.stalled = map[record.Ref]bool{}
	for i, part := range p.Parts {
		neverStarts := slices.ContainsFunc(part.After, func(earlier *prepare.Step) bool { return unfinished[earlier] })
		waits := part.Plan.Stalled()
		items := lists.Where(part.Plan.Items, func(it *plan.Item) bool {
			return it.CanRun() && (neverStarts || waits[it].For != "")
		})
		delays := part.Change.BlocksOthers(part.Plan) || slices.ContainsFunc(items, part.Change.IsDelayedBy)
		unfinished[part.Step] = neverStarts || delays
		part.stalled = map[record.Ref]bool{}
		for _, it := range items {
			part.stalled[it.Ref()] = true
			p.stalled[record.Ref{ID: parts.Qualify(parts[i], it.ID), Gen: it.Gen}] = true
		}
	}
}

// Approvable returns Plan without its stalled changes.
func (p *Proposal) Approvable() *plan.Plan {
	if len(p.stalled) == 0 {
		return p.Plan
	}
	return p.Plan.WithOnlyChanges(func(it *plan.Item) bool { return !p.stalled[it.Ref()] })
}

// isStalled reports whether the part has changes, and all of them are stalled.
func (p *Part) isStalled() bool {
	return len(p.stalled) > 0 && !p.Plan.Any(func(it *plan.Item) bool { return it.CanRun() && !p.stalled[it.Ref()] })
}
