package runner

import (
	"context"
	"fmt"

	"reclaim/engine/app/prepare"
	"reclaim/engine/app/workspace"
	"reclaim/engine/model/record"
	"reclaim/engine/release"
	"reclaim/engine/support/lists"
)

// keepOpenWork marks a stack as pending if it has open work, and the command cannot vouch that it is unchanged: the user
// has left its changes out, they are blocked, or its saved plan may be stale. A selected stack that is not pending and
// gets no run is treated as unchanged, which would end its work (release.OpenWork).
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
	owing, err := workspace.Read(ctx, rn.Workspace, func(v record.View) (owing []*prepare.Step, _ error) {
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
