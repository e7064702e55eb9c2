package repair

import (
	"cmp"
	"context"

	"reclaim/engine/app/workspace"
	"reclaim/engine/model/record"
	"reclaim/engine/model/verdict"
	"reclaim/engine/plan"
	"reclaim/engine/recovery"
	"reclaim/engine/state"
	"reclaim/engine/words"
)

// whyStays says why an orphan's object must not be deleted, and what kind of block that is. It is nil if nothing speaks against it.
func (rp *Repair) whyStays(ctx context.Context, o *recovery.Orphan) (verdict.Kind, words.Messages, error) {
	used, err := rp.whyUsed(ctx, o)
	switch {
	case err != nil:
		return "", nil, err
	case used != nil:
		return verdict.StillUsed, words.Messages{*used}, nil
	}
	found, err := rp.Records(ctx, o.Stack)
	switch {
	case err != nil:
		return "", nil, err
	case o.Record != nil && record.AwaitsSuccessor(found.Records, o.Record.Ref()):
		return verdict.StillUsed, words.Messages{words.SuccessorNotReady.With()}, nil
	}
	guards, err := rp.guardsOfOrphan(ctx, o)
	if len(guards) == 0 {
		return "", nil, err
	}
	return verdict.Forbidden, words.Messages{plan.WhyForbidden(guards[0]), words.LiftAndDeploy.With()}, err
}

// guardsOfOrphan returns those that the plan of its delete would meet. An unfinished create is no resource yet, so it has none.
func (rp *Repair) guardsOfOrphan(ctx context.Context, o *recovery.Orphan) (record.Guards, error) {
	if o.Kind == recovery.OrphanUnfinished {
		return nil, nil
	}
	given, listErr := rp.ListedGuards(o.Stack)
	runs, runsErr := rp.Runs(ctx, o.Stack)
	found, err := rp.Records(ctx, o.Stack)
	key := guardOfRemoval(found.Records, o.ID, o.Gen)
	guards := record.StoredGuards(runs).And(given.Guards...).Under(key)
	return guards.Fitting(record.Names(found.Records))(o.ID, o.Type), cmp.Or(listErr, runsErr, err)
}

// whyUsed says which other stack still has a value of an orphan's object. It is nil if none has.
func (rp *Repair) whyUsed(ctx context.Context, o *recovery.Orphan) (*words.Message, error) {
	uses, err := workspace.Read(ctx, rp.Workspace, func(v record.View) (state.Uses, error) { return state.UsesOf(v, o.Stack) })
	var use state.Use
	var isUsed bool
	if o.Tombstone != nil {
		use, isUsed = uses.OfNote(o.Tombstone, o.Physical)
	} else if o.Record != nil {
		use, isUsed = uses.Keep([]*record.Record{o.Record})[o.Record.Ref()]
	}
	if !isUsed {
		return nil, err
	}
	return new(use.WhyKept()), err
}
