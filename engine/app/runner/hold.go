package runner

import (
	"cmp"
	"context"
	"slices"
	"strings"

	"reclaim/engine/app/prepare"
	"reclaim/engine/app/workspace"
	"reclaim/engine/model/record"
	"reclaim/engine/plan"
	"reclaim/engine/release"
	"reclaim/engine/support/command"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// This file stops a command at a plan.Hold, and says which runs end one.

// WhyHeld returns the two lines that explain the held changes which are not approved, or "".
func (p *Proposal) WhyHeld() string {
	var holds []plan.Hold
	var why string
	for _, part := range p.Parts {
		given := plan.GrantsOf(p.Approvals(part))
		for _, h := range part.Plan.HoldsOn(given.Lacking(part.Plan, plan.GrantRedeploy)) {
			if why == "" && h.Stage == "" {
				why = part.Plan.Names().In(h.Message().String())
			}
			holds = append(holds, h)
		}
	}
	if len(holds) == 0 {
		return ""
	}
	releases := lists.Unique(lists.Map(holds, func(h plan.Hold) string { return h.Release }))
	advice := words.HoldAdvice.With(strings.Join(releases, ", "))
	switch {
	case p.PlanSet.Selection.Asked.Verb == command.Watch:
		advice = words.HoldAdviceWatch.With()
	case slices.Contains(releases, ""):
		advice = words.HoldAdviceByHand.With()
	}
	return cmp.Or(why, holds[0].Message().String()) + "\n" + advice.String()
}

func (p *Proposal) checkNoneHeld() error {
	if why := p.WhyHeld(); why != "" {
		return workspace.Blocked("%s", why)
	}
	return nil
}

// findEndedHolds adds the holds that each part's run ends: those that its plan reverts, and those that are approved in
// its whole stage. A stack with nothing held thus gets free along with the others. Each part must have its approvals.
func (p *Proposal) findEndedHolds() {
	granted := map[*prepare.Step]plan.Grants{}
	for _, part := range p.Parts {
		granted[part.Step] = plan.GrantsOf(part.approvals)
	}
	isApproved := func(id, stage string) (isHeld bool) {
		for _, step := range p.PlanSet.Planned() {
			for _, h := range step.Change.Plan.Holds {
				if h.Release != id || step.Change.Stage() != stage {
					continue
				}
				if slices.ContainsFunc(h.IDs, func(held string) bool { return !granted[step].Has(held, plan.GrantRedeploy) }) {
					return false
				}
				isHeld = isHeld || len(h.IDs) > 0
			}
		}
		return isHeld
	}
	for _, part := range p.Parts {
		for _, h := range part.Change.Plan.Holds {
			isOfOwnRollback := h.Release != "" && h.Stage == ""
			isGivenUp := h.IsUnfinished && part.Request.RolledBack && len(part.Request.Only) == 0
			isSettled := h.IsReverted || isGivenUp || isApproved(h.Release, part.Change.Stage())
			if isOfOwnRollback && isSettled {
				part.endsHolds = append(part.endsHolds, h.Release)
			}
		}
	}
}

// checkPlanKnowsRollbacks refuses a saved plan that was made before a rollback, and that changes what the rollback has
// restored. For example, the plan of a second merge waits for its approval while the first merge is rolled back. The
// approval of a hold lets such a plan pass too.
func (rn *Runner) checkPlanKnowsRollbacks(ctx context.Context, part *Part) error {
	missed, err := workspace.Read(ctx, rn.Workspace, func(v record.View) ([]plan.Hold, error) { return holdsMissedBy(v, part.Plan) })
	if err != nil || len(missed) == 0 {
		return err
	}
	standing, err := rn.planner.Standing(part.Plan)
	if err != nil {
		return err
	}
	for _, h := range missed {
		if !part.Request.RolledBack && !slices.Contains(standing.Redeploys, h.Release) {
			again := rn.planner.Invocation(part.Change).As(command.Plan)
			again.Out = part.planFile
			return words.HoldSincePlan.With(h.Message(), rn.Command(again)).AsRefusal()
		}
		part.endsHolds = append(part.endsHolds, h.Release)
	}
	return nil
}

// holdsMissedBy returns the holds that a plan of the user's files would have if it were made now.
func holdsMissedBy(v record.View, p *plan.Plan) (missed []plan.Hold, _ error) {
	if p.Verb != plan.VerbDeploy || p.Basis.AsOf != "" {
		return nil, nil
	}
	runs, err := v.Executions(p.Stack)
	if err != nil {
		return nil, err
	}
	rejections, err := release.Rejections(v, runs)
	if err != nil {
		return nil, err
	}
	for _, r := range rejections {
		isKnown := slices.ContainsFunc(p.Holds, func(h plan.Hold) bool { return h.Release == r.ID })
		hadEnded := r.EndedBy != nil && (r.EndedBy.Plan == p.Fingerprint || !r.EndedBy.Began.After(p.MadeAt))
		if isKnown || hadEnded {
			continue
		}
		restored, _, err := r.Changes(v)
		if err != nil {
			return nil, err
		}
		if p.Any(func(it *plan.Item) bool { return it.CanRun() && slices.Contains(restored, it.ID) }) {
			missed = append(missed, r.Hold())
		}
	}
	return missed, nil
}
