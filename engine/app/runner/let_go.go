package runner

import (
	"context"
	"fmt"
	"slices"

	"reclaim/engine/app/prepare"
	"reclaim/engine/model/action"
	"reclaim/engine/plan"
	"reclaim/engine/support/command"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// letGoAsDecided rewrites the plans for each "--decide ID=let-go". It returns the logical IDs that each step lets go.
func (rn *Runner) letGoAsDecided(ctx context.Context, r *prepare.PlanSet) (map[*prepare.Step][]string, error) {
	ids := map[*prepare.Step][]string{}
	for _, step := range r.Planned() {
		for _, answer := range lists.Filter(step.Request.Decide, isLetGo) {
			id, err := rn.idToLetGo(ctx, step.Change.Plan, answer)
			if err != nil {
				return nil, err
			}
			if id != "" {
				ids[step] = append(ids[step], id)
			}
		}
	}
	if len(ids) == 0 {
		return nil, nil
	}
	return ids, rn.planner.LetGo(ctx, r, ids)
}

// isLetGo reports whether a value of --decide is the answer let-go.
func isLetGo(answer string) bool {
	_, choice, _, err := ParseDecision(answer)
	return err == nil && choice == action.Abandon
}

// idToLetGo returns the logical ID that an answer names. It returns "" if an earlier run has removed the resource from
// the stack, so that a command can be repeated (S63).
func (rn *Runner) idToLetGo(ctx context.Context, p *plan.Plan, answer string) (string, error) {
	name, _, physical, err := ParseDecision(answer)
	if err != nil {
		return "", err
	}
	id, err := p.Names().Resolve(name, func(id string) bool { return p.Item(id, 0).Removal })
	if err != nil {
		return "", fmt.Errorf("%s %w", plan.ApprovalLetGo.Flag(), err)
	}
	if it := p.Item(id, 0); it != nil {
		if physical != "" && physical != it.Physical {
			return "", words.DecideOtherObject.With(id, it.Physical, physical).AsRefusal()
		}
		return id, nil
	}
	removed, err := rn.stackInfo.RemovedNames(ctx, p.Stack)
	if err != nil {
		return "", err
	}
	if removed.Lookup(name) == nil {
		return "", p.NoSuchItem(plan.ApprovalLetGo.Flag(), name)
	}
	rn.Tell(words.ApprovalSpent.With(name))
	return "", nil
}

// withoutLetGo returns an invocation without the answers that letGoAsDecided has applied. A destroy takes no others.
func withoutLetGo(inv command.Invocation) (command.Invocation, error) {
	inv.Decide = slices.DeleteFunc(slices.Clone(inv.Decide), isLetGo)
	if inv.Verb == command.Destroy && len(inv.Decide) > 0 {
		return inv, words.DecideOnlyLetGo.With(inv.Decide[0])
	}
	return inv, nil
}
