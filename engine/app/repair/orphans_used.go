package repair

import (
	"cmp"
	"context"
	"slices"

	"reclaim/engine/app/workspace"
	"reclaim/engine/model/record"
	"reclaim/engine/model/verdict"
	"reclaim/engine/plan"
	"reclaim/engine/recovery"
	"reclaim/engine/state"
	"reclaim/engine/words"
)

// whyStays returns the kind of block and the reasons why an orphan must not be deleted. The reasons are nil if the delete
// is allowed.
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

// whyUsedInStack returns a message that names a resource of the orphan's own stack which depends on it, or nil. The
// listed orphans do not count, because the user can delete those first.
func (rp *Repair) whyUsedInStack(ctx context.Context, o *recovery.Orphan, listed []record.Ref) (words.Messages, error) {
	if o.Record == nil {
		return nil, nil
	}
	found, err := rp.Records(ctx, o.Stack)
	if err != nil {
		return nil, err
	}
	for _, r := range found.Records {
		if slices.Contains(r.DependsOn, o.Record.Ref()) && !slices.Contains(listed, r.Ref()) {
			return words.Messages{words.RunStillUsed.With(r.ID)}, nil
		}
	}
	return nil, nil
}

// guardsOfOrphan returns the guards that forbid deleting an orphan. Guards do not apply to an unfinished create.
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

// whyUsed returns a message that names another stack which still uses a value of the orphan, or nil.
func (rp *Repair) whyUsed(ctx context.Context, o *recovery.Orphan) (*words.Message, error) {
	uses, err := workspace.Read(ctx, rp.Workspace, func(v record.View) (state.Uses, error) { return state.UsesOf(v, o.Stack) })
	var use state.Use
	var isUsed bool
	if o.Tombstone != nil {
		use, isUsed = uses.OfTombstone(o.Tombstone, o.Physical)
	} else if o.Record != nil {
		use, isUsed = uses.Keep([]*record.Record{o.Record})[o.Record.Ref()]
	}
	if !isUsed {
		return nil, err
	}
	return new(use.WhyKept()), err
}
