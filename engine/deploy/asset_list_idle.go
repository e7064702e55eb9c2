package deploy

import (
	"context"
	"errors"

	"reclaim/engine/input/cfn"
	"reclaim/engine/input/template"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/plan"
)

// A deploy without changes still runs if its asset list (asset_list.go) lacks a key. But a role may be denied CloudFormation
// for good. Each merge of documentation would then store an empty run, and use up one of the record.RecentRuns. So such a
// deploy first finds out whether its run could write the list, and otherwise has only a caveat.

// AssetListNeedsRun reports whether a plan without changes must run anyway, to write or delete its stack's asset list. It
// returns a caveat instead if that run would be refused the write.
func AssetListNeedsRun(ctx context.Context, env Env, p *plan.Plan, g *template.Graph, runs []record.Run) (bool, []plan.Caveat) {
	ctx, cancel := context.WithTimeout(ctx, listGrace)
	defer cancel()
	list := assetList{service: env.assetLists(), name: cfn.AssetListName(p.Stack.Name)}
	hasTried := record.MayHaveAssetList(runs)
	if p.DestroysStack() && hasTried && list.service != nil {
		found, err := list.service.Describe(ctx, list.name)
		return err != nil || (found != nil && !found.IsBeingDeleted()), nil
	}
	keys := env.keysToList(g)
	if p.Verb != plan.VerbDeploy || len(keys) == 0 {
		return false, nil
	}
	found, err := list.service.Describe(ctx, list.name)
	if found != nil && list.covers(ctx, found, cfn.NewAssetList(keys)) {
		return false, nil
	}
	isCurrent := false
	if err == nil && hasTried {
		isCurrent, err = list.tryWithoutLock(ctx, env, p.Stack, found, keys)
	}
	if resource.Is(err, resource.AccessDenied) || errors.Is(err, errListOfOther) {
		return false, list.caveatsOf(err)
	}
	return !isCurrent, nil
}

// tryWithoutLock sends the kind of request that a run would, in a form that cannot overwrite a concurrent deploy's list: a
// create, or an update that keeps the template. found is nil if there is no list. isCurrent is set if nothing had to be sent.
func (l assetList) tryWithoutLock(ctx context.Context, env Env, stack record.StackID, found *cfn.Stack, keys []string) (isCurrent bool, _ error) {
	wanted, err := env.wantedList(ctx, stack, keys)
	if err != nil {
		return false, err
	}
	if found == nil {
		return false, l.create(ctx, env, wanted)
	}
	var stores []string
	err = env.Store.Read(ctx, func(v record.View) error {
		stores = append([]string{v.StoreID()}, v.Ancestors()...)
		return nil
	})
	switch {
	case err != nil:
		return false, err
	case !found.IsOfStore(stores):
		return false, errListOfOther
	case wanted.IsIn(found): // Only the read of its template has failed.
		return true, nil
	}
	return false, l.service.UpdateStack(ctx, found.ID, nil)
}
