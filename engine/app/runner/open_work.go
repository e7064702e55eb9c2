package runner

import (
	"context"
	"fmt"

	"reclaim/engine/app/prepare"
	"reclaim/engine/model/record"
	"reclaim/engine/release"
	"reclaim/engine/support/lists"
)

// A stack has open work while a deploy of it is unfinished, and status and recover then report that deploy. A later
// command of several stacks ends that work if it selects the stack and does not mark it as pending, because the stack
// then counts as found unchanged (release.OpenWork). This file keeps a command from making that claim wrongly.
//
// For example, ci.plan has the stacks jobs and site, with no changes for site. Then another deploy of site fails
// halfway. "deploy --plan ci.plan" fails in jobs, and never compares site with AWS. site's deploy must stay unfinished.

// keepOpenWork marks a stack as pending if it has open work and may differ from its template: the user has left its
// changes out, they are blocked, or its saved plan may be stale.
func (rn *Runner) keepOpenWork(ctx context.Context, p *Proposal, runs map[*prepare.Step]*StackRun) error {
	mayDiffer := func(step *prepare.Step) bool {
		run := runs[step]
		isPending := run != nil && run.isPending()
		hasOnly := len(step.Request.Only) > 0 // Such a command ends no other work.
		hasChanges := !step.Change.Plan.IsLive() && !step.Change.MayBePassed(step.Change.Plan)
		isInDoubt := hasChanges || step.Saved != nil
		return isInDoubt && !isPending && !hasOnly
	}
	doubtful := lists.Filter(p.PlanSet.Planned(), mayDiffer)
	if len(p.PlanSet.Steps) < 2 || len(doubtful) == 0 {
		return nil
	}
	owing, err := rn.Read(ctx, func(v record.View) (owing []*prepare.Step, _ error) {
		for _, step := range doubtful {
			planned := step.Change.Plan
			work, err := release.ReadOpenWork(v, planned.Stack, planned.Basis.AppStacks)
			if err != nil {
				return nil, fmt.Errorf("read the runs of %s: %w", planned.Stack, err)
			}
			if work.OwesChanges(planned.Stack) {
				owing = append(owing, step)
			}
		}
		return owing, nil
	})
	for _, step := range owing {
		p.PlanSet.MarkPending(step)
	}
	return err
}
