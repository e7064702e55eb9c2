package advise

import (
	"context"
	"slices"

	"reclaim/engine/app/stackinfo"
	"reclaim/engine/app/workspace"
	"reclaim/engine/deploy"
	"reclaim/engine/model/action"
	"reclaim/engine/model/record"
	"reclaim/engine/plan"
	"reclaim/engine/support/command"
	"reclaim/engine/support/lists"
	"reclaim/engine/support/optional"
	"reclaim/engine/words"
)

// This file suggests the commands that finish a release without losing data.

// addLettingGo suggests run with "--decide ID=let-go", if that finishes a deploy or destroy without any loss. from is
// the index of the suggestion that approves the loss, or len(*advice) if there is none.
//
// Scripts follow the first suggestion. Letting go therefore comes first only if an earlier run has left the data, so
// that somebody has declined its loss once.
func (a *Adviser) addLettingGo(ctx context.Context, advice *command.Suggestions, from int, run command.Invocation, p prospect) {
	rewritten := a.withDataLetGo(p.parts)
	if rewritten == nil {
		return
	}
	merged := rewritten.Merged()
	answered := lists.Where(merged.Items, func(it *plan.Item) bool { return slices.Contains(it.Needs, plan.ApprovalLetGo) })
	stay := slices.Concat(answered, lists.Where(merged.Items, (*plan.Item).LetsGo)) // The data is listed before its parts.
	table := merged.Names()
	names := lists.Unique(lists.Map(stay, func(it *plan.Item) string { return table.Typed(it.ID) }))
	keeping := stackinfo.Remarked(a.suggestPartsWithApprovals(run, rewritten), words.LeavesUnmanaged, workspace.ShortList(names))
	switch {
	case !p.begun && !slices.ContainsFunc(p.parts, func(e plan.Entry) bool { return !a.wasLeftEarlier(ctx, e.Plan) }):
		*advice = slices.Insert(*advice, from, keeping)
	case len(*advice) == 0:
		advice.Add(stackinfo.Remarked(p.inv.Suggest(), words.AfterUnblocking, Blockers(p.parts.Merged())), keeping)
	default:
		advice.Add(keeping)
	}
}

// withDataLetGo returns the plans with all their removed data let go. It returns nil if they remove no data, if a loss
// or a block would remain, or if they are of a throwaway stack, whose data is not meant to outlive it.
func (a *Adviser) withDataLetGo(parts plan.Bundle) plan.Bundle {
	rewritten := slices.Clone(parts)
	isChanged := false
	for i, e := range parts {
		isWhole := e.Plan.Verb == plan.VerbDeploy || e.Plan.DestroysStack()
		if !isWhole || e.Plan.IsThrowaway || a.DestroysThrowaway() {
			return nil
		}
		p, err := e.Plan.LetGo(a.removedData(e.Plan))
		if err != nil || p.CountBlocked() > 0 || stackinfo.LostData(p) != "" {
			return nil
		}
		isChanged = isChanged || p != e.Plan
		rewritten[i].Plan = p
	}
	if !isChanged {
		return nil
	}
	return rewritten
}

// removedData returns the logical IDs of the resources with data that a plan removes.
func (a *Adviser) removedData(p *plan.Plan) []string {
	hasData := func(typ string) bool { return a.Types.Data(typ) != "" }
	removals := lists.Where(p.Items, func(it *plan.Item) bool { return it.LosesDataByRemoval(hasData) })
	return lists.Map(removals, func(it *plan.Item) string { return it.ID })
}

// wasLeftEarlier reports whether an earlier deploy or rollback has already left all the data that a plan removes.
func (a *Adviser) wasLeftEarlier(ctx context.Context, p *plan.Plan) bool {
	ids := a.removedData(p)
	if len(ids) == 0 {
		return true
	}
	deployed := optional.Value(a.Read(ctx, func(v record.View) (*plan.Deployed, error) {
		runs, err := v.Runs(p.Stack)
		if err != nil {
			return nil, err
		}
		return plan.LastDeployed(v, runs)
	}))
	if deployed == nil {
		return false
	}
	dropped := deployed.Dropped()
	return !slices.ContainsFunc(ids, func(id string) bool { return !dropped[id] })
}

// insteadOfLosingRollback returns the commands that undo a release without deleting data, if each of the suggested
// rollbacks would delete some. A deploy of the reverted commit can let go of that data, which a rollback cannot.
func (a *Adviser) insteadOfLosingRollback(ctx context.Context, rollbacks command.Suggestions, plans plan.Bundle) command.Suggestions {
	merged := plans.Merged()
	losing := lists.Where(merged.Items, func(it *plan.Item) bool {
		destroys := it.DeletesObject() || it.Action == action.Replace
		return destroys && slices.Contains(it.Needs, plan.ApprovalDataLoss)
	})
	hasHarmless := slices.ContainsFunc(rollbacks, func(s command.Suggestion) bool { return s.Loses == "" })
	if merged.Verb != plan.VerbRollback || len(losing) == 0 || hasHarmless {
		return nil
	}
	planning, err := a.Read(ctx, func(v record.View) (command.Suggestion, error) {
		return a.stackInfo.PlanOfUndoneApp(v, plans), nil
	})
	if err != nil { // A failed read only omits advice.
		return nil
	}
	remover := merged.Remover()
	replaced := lists.Filter(losing, func(it *plan.Item) bool { return remover(record.Ref{ID: it.ID}) != nil })
	if len(replaced) == 0 {
		return command.Suggestions{stackinfo.Remarked(planning, words.RevertToKeep)}
	}
	table := merged.Names()
	names := lists.Unique(lists.Map(replaced, func(it *plan.Item) string { return table.Typed(it.ID) }))
	return append(harmlessRestores(plans), stackinfo.Remarked(planning, words.RevertExcept, workspace.ShortList(names)))
}

// harmlessRestores suggests "deploy --as-of" for each stack whose rollback neither loses nor recreates anything. Unlike
// a rollback, such a deploy looks up its imports again, so it works with a replacement that another stack keeps.
func harmlessRestores(plans plan.Bundle) (restores command.Suggestions) {
	for _, e := range plans {
		p := e.Plan
		isHarmless := stackinfo.Losses(p) == "" && !p.Recreates() && p.CountBlocked() == 0
		if !isHarmless || !p.HasChanges() || p.Basis.AsOf == "" {
			continue
		}
		restore := command.Invocation{Verb: command.Deploy, Inputs: command.Inputs{AsOf: p.Basis.AsOf}}.Suggest()
		restores.Add(stackinfo.Remarked(restore, words.RestoresOnly, p.Stack.Name))
	}
	return restores
}

// withDemandedReplacements returns p with the approvals and the losses of the replacements that AWS has demanded in a
// run. The next plan would show the same updates, and so never ask for those approvals.
func withDemandedReplacements(p *plan.Plan, results []deploy.ItemResult) *plan.Plan {
	for _, result := range results {
		replacement := result.Demanded
		if replacement == nil || p.Item(replacement.ID, 0) == nil {
			continue
		}
		p = p.Filter(func(*plan.Item) bool { return true })
		it := p.Item(replacement.ID, 0)
		it.Needs = lists.Unique(slices.Concat(it.Needs, replacement.Needs))
		it.Unguarded = replacement.Unguarded
		it.LeavesData = replacement.LeavesData
		it.Lose(replacement.Lost...)
	}
	return p
}
