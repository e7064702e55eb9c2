package repair

import (
	"cmp"
	"context"
	"slices"

	"reclaim/engine/app/prepare"
	"reclaim/engine/app/workspace"
	"reclaim/engine/model/action"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/plan"
	"reclaim/engine/state"
	"reclaim/engine/support/lists"
	"reclaim/engine/support/schedule"
)

// This file counts what resources hold, so that a user who approves a loss knows its size. For example, a plan that
// replaces the table Users says "about 1,204 items". These counts are only shown: none waives an approval (S25).

// A Container is a resource whose data may be counted.
type Container struct {
	Type string
	Key  resource.Key
}

// CountContents counts the data in some resources of a stack. A count that fails has the state resource.ContentsUnknown.
func (rp *Repair) CountContents(ctx context.Context, id record.StackID, containers []Container) []resource.DataCount {
	if len(containers) == 0 {
		return nil
	}
	w, err := rp.Connect(ctx, id)
	if err != nil {
		return failedCounts(len(containers), err)
	}
	return rp.countIn(ctx, w, containers)
}

func (rp *Repair) countIn(ctx context.Context, w *workspace.Stack, containers []Container) []resource.DataCount {
	counts := make([]resource.DataCount, len(containers))
	schedule.Each(ctx, len(containers), cmp.Or(rp.Parallel, plan.DefaultParallel), func(i int) {
		counts[i] = w.Cloud.Count(ctx, containers[i].Type, containers[i].Key)
	})
	return counts
}

func failedCounts(n int, err error) []resource.DataCount {
	return slices.Repeat([]resource.DataCount{{State: resource.ContentsUnknown, Why: err.Error()}}, n)
}

// CountLosses counts the data of each resource that a change would delete or might replace with its data.
func (rp *Repair) CountLosses(ctx context.Context, c *prepare.Change) map[*plan.Item]resource.DataCount {
	losses := lists.Where(c.Plan.Items, func(it *plan.Item) bool {
		mayLoseData := slices.Contains(slices.Concat(it.Needs, it.ReplacementApprovals()), plan.ApprovalDataLoss)
		mayDelete := it.Action != action.Create && !it.LeavesData
		return it.CanRun() && mayDelete && mayLoseData
	})
	if len(losses) == 0 {
		return nil
	}
	byItem := map[*plan.Item]resource.DataCount{}
	for i, holds := range rp.countItems(ctx, c, losses) {
		byItem[losses[i]] = holds
	}
	return byItem
}

func (rp *Repair) countItems(ctx context.Context, c *prepare.Change, items []*plan.Item) []resource.DataCount {
	stored, err := rp.State(ctx, c.Plan.Stack)
	if err != nil {
		return failedCounts(len(items), err)
	}
	containers := lists.Map(items, func(it *plan.Item) Container { return containerOf(it, stored.Records) })
	if c.Stack == nil {
		return rp.CountContents(ctx, c.Plan.Stack, containers)
	}
	return rp.countIn(ctx, c.Stack, containers)
}

// containerOf returns the existing resource of an item. The item's own key may be that of a replacement.
func containerOf(it *plan.Item, records []record.Record) Container {
	at := slices.IndexFunc(records, func(r record.Record) bool { return r.ID == it.ID && r.Physical == it.ExistingID() })
	if at < 0 {
		return Container{it.Type, it.Key}
	}
	return Container{records[at].Type, records[at].Key}
}

// MayBeInUse reports whether somebody may have put data into a table, a bucket or a queue that a stack has created, and that
// is not throwaway. It does not count unfinished creates, which the check of orphans does.
func (rp *Repair) MayBeInUse(ctx context.Context, id record.StackID) (bool, error) {
	stored, err := rp.State(ctx, id)
	if err != nil {
		return false, err
	}
	created := lists.Filter(stored.Records, func(r record.Record) bool {
		return r.Status != record.Creating && rp.Types.Data(r.Type) != "" && !state.Disposable(&r)
	})
	counts := rp.CountContents(ctx, id, lists.Map(created, func(r record.Record) Container { return Container{r.Type, r.Key} }))
	return slices.ContainsFunc(counts, resource.DataCount.MayBeInUse), nil
}
