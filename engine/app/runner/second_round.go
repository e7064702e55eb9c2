package runner

import (
	"cmp"
	"context"
	"slices"

	"reclaim/engine/app/prepare"
	"reclaim/engine/app/workspace"
	"reclaim/engine/decide"
	"reclaim/engine/deploy"
	"reclaim/engine/model/action"
	"reclaim/engine/model/event"
	"reclaim/engine/model/record"
	"reclaim/engine/plan"
	"reclaim/engine/support/command"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// This file gets a stack's changes to their callers if that takes another plan (S89). For example, the stack orders has
// added AWS_IAM to a route, and the API's stage is in the stack api:
//
//	api is in the command                       it gets a second round, through Ran.Rest
//	it is not, and its deployment follows       orders exits with 4, and suggests a deploy of api
//	it is not, and Reclaim may not publish      orders gets a caveat

// prepareSecondRound queues the second rounds that a stack's run calls for, and adds to its result what those will not
// publish. It returns the commands that would.
func (rn *Runner) prepareSecondRound(ctx context.Context, p *Proposal, r *StackRun) (advice command.Suggestions) {
	if !r.hasRun() || !r.Succeeded() {
		return nil
	}
	p.PlanSet.RereadLater(r.Step)
	for _, u := range r.Result.Unpublished {
		if !p.picked && p.PlanSet.PublishLater(r.Step, u) {
			continue
		}
		r.Result.AddCaveats(plan.CaveatsOf("", u.Caveat())...)
		isDeliberate := p.picked || len(r.Part.only) > 0 || r.Part.Plan.Verb == plan.VerbDestroy
		if u.Follows && !isDeliberate {
			r.onlyUnpublished = r.onlyUnpublished || r.Result.Exit == deploy.ExitDone
			r.Result.Exits = append(r.Result.Exits, deploy.ExitBlocked)
			r.Result.Exit = deploy.FirstExit(r.Result.Exits)
			advice.Add(rn.suggestPublishing(ctx, u))
		}
	}
	r.Result.Join(rn.Advice(advice...))
	return advice
}

// nextRound queues the second rounds that the paused runs call for, and names one of their stacks, or returns "".
func (p *Proposal) nextRound(unpublished map[record.StackID][]decide.Unpublished) string {
	for _, step := range p.PlanSet.Planned() {
		routes, hasRun := unpublished[step.PlannedStack()]
		if hasRun {
			p.PlanSet.RereadLater(step)
		}
		for _, u := range routes {
			p.PlanSet.PublishLater(step, u)
		}
	}
	return p.PlanSet.NextRound()
}

// finishLater leaves the verification to the second round, with the removals that have waited for it.
func (p *Proposal) finishLater(runs []*StackRun) {
	postponed := map[*prepare.Step][]plan.ApprovedItem{}
	for _, r := range lists.Filter(runs, (*StackRun).hasRun) {
		postponed[r.Step] = lists.Filter(r.Part.approvals, func(a plan.ApprovedItem) bool {
			isSkipped := func(it deploy.ItemResult) bool { return it.ID == a.ID && it.Result == event.Skipped }
			_, droppedIndexes := cmp.Or(r.Part.Plan.Item(a.ID, a.Gen), &plan.Item{}).IndexEdits()
			return len(droppedIndexes) > 0 || slices.ContainsFunc(r.Result.Items, isSkipped)
		})
	}
	p.PlanSet.FinishLater(postponed)
}

// approvePostponed repeats the approvals of the removals that the first round has postponed. They approve no new replacement.
func approvePostponed(given plan.Approvals, part *Part) {
	for _, a := range part.PostponedApprovals() {
		isReplaced := part.Plan.Any(func(it *plan.Item) bool { return it.ID == a.ID && it.Action == action.Replace })
		if !isReplaced {
			given.Give(a.ID, a.Approvals...)
			given.FinishReplacements(part.Plan)
		}
	}
}

// suggestPublishing returns the command that deploys the stack of an API's deployment.
func (rn *Runner) suggestPublishing(ctx context.Context, u decide.Unpublished) command.Suggestion {
	status, err := rn.stackInfo.Status(ctx, u.Stack)
	if err != nil || status.Replan == nil { // That command reports the error.
		return command.Words("status", u.Stack.String())
	}
	return status.Replan.As(command.Deploy).Suggest()
}

// secondRoundAfter returns the stacks that need their second round, or nil. After a failure, it only warns of the routes.
func (rn *Runner) secondRoundAfter(p *Proposal, runs []*StackRun) *prepare.Selection {
	second := p.PlanSet.SecondRound()
	hasFailed := slices.ContainsFunc(runs, func(r *StackRun) bool { return !r.Succeeded() })
	if second != nil && hasFailed {
		rn.Tell(words.SecondRoundSkipped.With(workspace.ShortList(prepare.Paths(second.Members))))
		return nil
	}
	return second
}
