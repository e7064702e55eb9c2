package runner

import (
	"context"
	"slices"

	"reclaim/engine/app/stackinfo"
	"reclaim/engine/model/record"
	"reclaim/engine/plan"
	"reclaim/engine/release"
	"reclaim/engine/support/command"
	"reclaim/engine/words"
)

// This file refuses a plan if a hold has begun or ended since the plan was made (S97). For example, the plan of a second
// merge waits for its reviewer while the first merge is rolled back. Or the job of a hotfix is repeated with its saved plan
// and its approval, after the fix has ended the hold. No approval lifts these refusals, so the user has to plan again.

// checkHoldsUnchanged compares the holds of a part's plan with those in the store. ownRun is as in checkNotOvertaken.
func (rn *Runner) checkHoldsUnchanged(ctx context.Context, part *Part, ownRun string) error {
	p := part.Plan
	mayDoHarm := p.HasChanges() || p.EndsHold()
	if p.Verb != plan.VerbDeploy || p.Basis.AsOf != "" || !mayDoHarm {
		return nil
	}
	rejections, err := rn.Read(ctx, func(v record.View) ([]*release.Rejection, error) {
		return release.ReadRejections(v, p.Stack)
	})
	planAgain := func() string {
		again := rn.planner.Invocation(part.Change).As(command.Plan)
		again.Out = part.planFile
		return rn.Command(again)
	}
	for _, r := range rejections {
		wasOpen := slices.ContainsFunc(p.Holds, func(h plan.Hold) bool { return h.IsOpen() && h.Release == r.ID })
		switch end := r.EndedBy; {
		case end == nil && !p.HoldsWholeDeploy():
			return words.HoldNotInPlan.With(r.Hold().Message(), planAgain()).AsRefusal()
		case end == nil && !wasOpen:
			return words.HoldSincePlan.With(r.Hold().Message(), planAgain()).AsRefusal()
		case end == nil, end.ID == ownRun, stackinfo.IsRunOf(end, part.Change.Plan):
		case wasOpen, part.Saved != nil && end.Began.After(p.MadeAt):
			return words.HoldEndedSincePlan.With(release.Label(end), r.ID, planAgain()).AsRefusal()
		}
	}
	return record.SkipDamaged(err)
}
