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

// nameReleases finds the release for which --allow-overwrite rolled-back stands. Later rounds of the command keep that
// answer, so that the word never approves a second release.
func (rn *Runner) nameReleases(ctx context.Context, r *prepare.PlanSet) error {
	plans := r.Bundle()
	plans.NameHolds()
	isAsked := func(s *prepare.Step) bool { return s.Request.RolledBack || len(s.Request.Redeploys) > 0 }
	if !slices.ContainsFunc(r.Steps, isAsked) {
		return nil
	}
	open := plans.OpenHolds()
	var known []plan.Hold
	for _, step := range r.Planned() {
		missed, err := rn.holdsMissedBy(ctx, step, step.Change.Plan)
		if err != nil {
			return err
		}
		open = append(open, missed...)
		known = slices.Concat(known, missed, step.Change.Plan.Holds)
	}
	isWhole := len(r.Planned()) == len(r.Steps)
	for _, run := range r.Steps[0].Request.Redeploys {
		if isWhole && !slices.Contains(plan.RunsOf(known), run) {
			rn.Tell(words.HoldUnknown.With(run))
		}
	}
	for _, step := range r.Steps {
		switch asked := &step.Request; {
		case !asked.RolledBack, asked.OneRelease != nil, len(open) == 0:
		case len(plan.ByRelease(open)) == 1:
			asked.OneRelease = plan.RunsOf(open)
		default:
			asked.OneRelease = []string{}
		}
	}
	return nil
}

// WhyHeld explains the held changes that are not approved, with a line for each release and one of advice. It may be "".
func (p *Proposal) WhyHeld() string {
	var holds []plan.Hold
	var toType []string
	onlyAwaits := true
	for _, part := range p.Parts {
		held := plan.GrantsOf(p.Approvals(part)).Lacking(part.Plan, plan.GrantRedeploy)
		for _, h := range part.Plan.HoldsOn(held) {
			h.IDs = part.Plan.Names().OfEach(h.IDs)
			holds = append(holds, h)
			onlyAwaits = onlyAwaits && part.Plan.AwaitsHeld(lists.Or(part.only, part.Plan.Selected))
		}
		toType = slices.Concat(toType, slices.Concat(lists.Map(held, (*plan.Item).HoldWords)...))
	}
	if len(holds) == 0 {
		return ""
	}
	lines := lists.Map(plan.ByRelease(holds), func(same []plan.Hold) string {
		ofOwnStage := lists.Filter(same, func(h plan.Hold) bool { return h.Stage == "" })
		return lists.Or(ofOwnStage, same)[0].Message().String()
	})
	runs := plan.RunsOf(holds)
	advice := words.HoldAdvice.With(strings.Join(runs, ", "))
	switch {
	case p.PlanSet.Selection.Asked.Verb == command.Watch:
		advice = words.HoldAdviceWatch.With()
	case onlyAwaits && runs[0] != "":
		advice = words.HoldAdviceOnly.With(cmp.Or(holds[0].Since, "the files before "+runs[0]))
	case !slices.Contains(toType, plan.RolledBack):
		advice = words.HoldAdviceSeveral.With(strings.Join(lists.Unique(toType), ", "))
	case slices.Contains(runs, ""):
		advice = words.HoldAdviceByHand.With()
	case holds[0].IsBypassed:
		advice = words.HoldAdviceBranch.With()
	}
	return strings.Join(append(lines, advice.String()), "\n")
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
			isFixed := !h.IsBypassed && isApproved(h.Release, part.Change.Stage())
			isSettled := h.IsReverted || isFixed || part.givesUp(h)
			if isOfOwnRollback && isSettled {
				part.endsHolds = append(part.endsHolds, h.Release)
			}
		}
	}
}

// givesUp reports whether a flag ends a hold although nothing may be held. A run's name is the way out if git cannot show
// a revert.
func (p *Part) givesUp(h plan.Hold) bool {
	isWhole := len(p.Request.Only) == 0 && len(p.Plan.Selected) == 0
	isUnfinished := h.IsUnfinished && slices.Contains(p.Request.OneRelease, h.Release)
	return isWhole && (isUnfinished || slices.Contains(p.Request.Redeploys, h.Release))
}

// onlyMovesHold reports whether a part must run although --yes approves none of its changes. For
// example, a release only adds a queue. Its rollback makes that queue an orphan and starts the hold, and its revert ends
// the hold, whether or not anybody approves the delete.
func (p *Part) onlyMovesHold() bool {
	isWhole := len(p.only) == 0 && len(p.Plan.Selected) == 0
	movesHold := p.Plan.Verb == plan.VerbRollback || p.Plan.EndsHold() || slices.ContainsFunc(p.Plan.Holds, p.givesUp)
	isRequested := p.Request.Yes && p.Request.Verb != command.Watch
	counts := isWhole && p.Plan.CountsWithoutSending()
	return isRequested && counts && movesHold
}

// checkPlanKnowsRollbacks refuses a saved plan that was made before a rollback, and that changes what the rollback has
// restored. For example, the plan of a second merge waits for its approval while the first merge is rolled back. The
// approval of a hold lets such a plan pass too.
func (rn *Runner) checkPlanKnowsRollbacks(ctx context.Context, part *Part) error {
	missed, err := rn.holdsMissedBy(ctx, part.Step, part.Plan)
	if err != nil || len(missed) == 0 {
		return err
	}
	standing, err := rn.planner.Standing(part.Plan)
	if err != nil {
		return err
	}
	for _, h := range missed {
		if !slices.Contains(slices.Concat(standing.Redeploys, allowanceOf(part.Request.Allow).Redeploys), h.Release) {
			again := rn.planner.Invocation(part.Change).As(command.Plan)
			again.Out = part.planFile
			return whyPlanLacks(part.Plan, h).With(h.Message(), rn.Command(again)).AsRefusal()
		}
		part.endsHolds = append(part.endsHolds, h.Release)
	}
	return nil
}

// whyPlanLacks explains why a saved plan does not have a hold. Versions up to 0.7 held nothing, even after a rollback.
func whyPlanLacks(p *plan.Plan, h plan.Hold) words.Code {
	if p.MadeAt.After(h.At) {
		return words.HoldNotInPlan
	}
	return words.HoldSincePlan
}

// holdsMissedBy returns the holds that a saved plan of the user's files would have if it were made now.
func (rn *Runner) holdsMissedBy(ctx context.Context, step *prepare.Step, p *plan.Plan) ([]plan.Hold, error) {
	isSaved := step.Change.Asked.Verb == ""
	if !isSaved || p.Verb != plan.VerbDeploy || p.Basis.AsOf != "" {
		return nil, nil
	}
	return workspace.Read(ctx, rn.Workspace, func(v record.View) ([]plan.Hold, error) { return holdsSince(v, p) })
}

func holdsSince(v record.View, p *plan.Plan) (missed []plan.Hold, _ error) {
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
