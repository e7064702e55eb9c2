package deploy

import (
	"context"
	"fmt"

	"reclaim/engine/model/record"
	"reclaim/engine/plan"
	"reclaim/engine/release"
	"reclaim/engine/support/lists"
)

// UpdatedByEarlierTries names the resources whose earlier updates an automatic rollback of a request would undo too; see
// release.EarlierWork.
func UpdatedByEarlierTries(ctx context.Context, env Env, r Request) ([]string, error) {
	lock := env.newLock(r.Plan.Stack, string(r.Plan.Verb))
	env.describePlan(ctx, &lock, &r)
	work, err := readEarlierWork(ctx, env.Store, lock)
	return work.Updated, err
}

func readEarlierWork(ctx context.Context, st record.Store, lock record.Lock) (work release.EarlierWork, _ error) {
	err := st.Read(ctx, func(v record.View) (err error) {
		work, err = release.EarlierWorkOf(v, new(lock.Begun()))
		return err
	})
	if err != nil {
		return work, fmt.Errorf("read what earlier attempts have changed in %s: %w", lock.Stack, err)
	}
	return work, nil
}

// withheld returns the resources that may only have moved, and whose removal a deploy has no approval for. That includes those of other
// stacks for which it has a new one. Once the new one exists, nothing else would tell the next run of that doubt (S25).
func (r *Request) withheld() (addresses []record.Address) {
	if r.Plan.Verb != plan.VerbDeploy {
		return nil
	}
	grants := plan.GrantsOf(r.Approvals)
	for i := range r.Plan.Items {
		it := &r.Plan.Items[i]
		if it.InDoubt() && !(it.CanRun() && grants.Covers(it)) {
			addresses = append(addresses, record.Address{Stack: r.Plan.Stack.Name, ID: it.ID})
		}
		for _, s := range it.LooksMoved {
			if s.Move.From.Stack != r.Plan.Stack.Name {
				addresses = append(addresses, s.Move.From)
			}
		}
	}
	return lists.Unique(addresses)
}
