package advise

import (
	"context"
	"slices"
	"strings"

	"reclaim/engine/app/stackinfo"
	"reclaim/engine/model/record"
	"reclaim/engine/plan"
	"reclaim/engine/support/command"
	"reclaim/engine/support/lists"
	"reclaim/engine/support/optional"
	"reclaim/engine/words"
)

// addFinishingTrials suggests finishing the import of each stack whose trial blocks a change.
func (a *Adviser) addFinishingTrials(ctx context.Context, advice *command.Suggestions, p prospect) {
	var finished []record.StackID
	for _, part := range p.plans() {
		if !part.Any((*plan.Item).IsBlockedByTrial) || slices.Contains(finished, part.Stack) {
			continue
		}
		if !optional.Value(a.stackInfo.HalfImported(ctx, part.Stack)) { // The plan was saved, and the import has been finished since.
			advice.Add(p.inv.As(command.Plan).Suggest())
			return
		}
		advice.Add(stackinfo.Remarked(command.Verbatim(a.stackInfo.FinishImportCommand(ctx, part.Stack)), words.TrialFinishUnblocks))
		finished = append(finished, a.WithTrialImporters(ctx, part.Stack)...)
	}
}

// addTrialParameters suggests planning with the parameter values of an ended trial, if the current plan would revert
// them.
func (a *Adviser) addTrialParameters(advice *command.Suggestions, p prospect) {
	var values []string
	for _, part := range p.parts {
		for _, assignment := range part.Plan.TrialParameters {
			values = append(values, p.parts.Qualify(part, assignment))
		}
	}
	if len(values) > 0 && p.inv.Verb == command.Deploy {
		p.inv.Parameters = slices.Concat(p.inv.Parameters, values)
		advice.Add(stackinfo.Remarked(p.inv.As(command.Plan).Suggest(), words.TrialKeepsParameters))
	}
}

// addEndingTrials handles a destroy in which only some of the stacks are on trial. It suggests destroying only those,
// which ends their trials, because the full destroy would also delete the other stacks' resources.
func (a *Adviser) addEndingTrials(ctx context.Context, advice *command.Suggestions, p prospect) {
	if p.begun || len(p.inv.Only) > 0 {
		return
	}
	var onTrial []record.StackID
	for _, part := range lists.Filter(p.plans(), (*plan.Plan).DestroysStack) {
		if optional.Value(a.stackInfo.HalfImported(ctx, part.Stack)) {
			onTrial = append(onTrial, part.Stack)
		}
	}
	isMixed := len(onTrial) > 0 && len(onTrial) < len(p.parts)
	if isMixed {
		destroys := a.DestroyEach(ctx, a.WithTrialImporters(ctx, onTrial...))
		a.OfferEndOfTrial(ctx, advice, onTrial, destroys)
	}
}

// OfferEndOfTrial suggests line, the command that ends the trials of some stacks. If part of that command would be
// refused, it reports the obstacles instead.
func (a *Adviser) OfferEndOfTrial(ctx context.Context, advice *command.Suggestions, ids []record.StackID, line string) {
	obstacles := a.stackInfo.TrialObstacles(ctx, ids...)
	for _, obstacle := range obstacles {
		a.Tell(obstacle)
	}
	if len(obstacles) == 0 {
		advice.Add(stackinfo.Remarked(command.Verbatim(line), words.TrialEndsAlone))
	}
}

// WithTrialImporters returns the stacks in ids, plus the stacks on trial that import from them directly or indirectly.
// Importers come first, which is the order in which the trials can end.
func (a *Adviser) WithTrialImporters(ctx context.Context, ids ...record.StackID) []record.StackID {
	return lists.Postorder(ids, func(id record.StackID) []record.StackID {
		return lists.Map(optional.Value(a.stackInfo.TrialImporters(ctx, id)), func(name string) record.StackID { return record.StackID{Name: name, Scope: id.Scope} })
	})
}

// DestroyEach returns one command line that destroys the stacks in turn.
func (a *Adviser) DestroyEach(ctx context.Context, ids []record.StackID) string {
	return strings.Join(lists.Map(ids, func(id record.StackID) string { return a.Line(command.Destroy, a.ShortName(ctx, id)) }), " && ")
}
