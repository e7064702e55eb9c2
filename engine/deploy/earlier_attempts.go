package deploy

import (
	"context"
	"fmt"
	"slices"

	"reclaim/engine/model/record"
	"reclaim/engine/plan"
	"reclaim/engine/release"
	"reclaim/engine/support/lists"
)

// A pipeline may try one release several times. Suppose that the first try updates a function and fails, and the second
// finds the function unchanged and fails too. The second try's automatic rollback must still undo that update. So a run
// reads what its earlier tries have changed. Separately, its lock lists the suspected moves that it has not carried out
// (withheld).

// UpdatedByEarlierTries returns the resources that earlier attempts at the same deploy have updated, and that an
// automatic rollback of the request would also undo; see release.EarlierWork.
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

// withheld returns the resources that may only have been moved, and that the deploy has no approval to remove. That
// includes resources of other stacks for which the deploy has a new counterpart. Once the counterpart exists, nothing
// else would tell the next run that a move is suspected (S25). A deploy whose --only selects neither end of a move leaves
// the question to the next plan, which also sees whether the function of a seemingly renamed version changes.
func (r *Request) withheld() (addresses []record.Address) {
	if r.Plan.Verb != plan.VerbDeploy {
		return nil
	}
	approvals := plan.ApprovalsOf(r.Approvals)
	find := r.part().Finder()
	selectsTarget := func(s plan.Suggestion) bool { return find(s.Move.To.ID, 0) != nil }
	for i := range r.Plan.Items {
		it := &r.Plan.Items[i]
		isUnaffected := !it.MayHaveMoved && find(it.ID, it.Gen) == nil && !slices.ContainsFunc(it.LooksMoved, selectsTarget)
		if isUnaffected {
			continue
		}
		if it.IsSuspectedMove() && !(it.CanRun() && approvals.Covers(it)) {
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
