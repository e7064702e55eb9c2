package runner

import (
	"cmp"
	"context"
	"maps"
	"slices"
	"sync"

	"reclaim/engine/app/prepare"
	"reclaim/engine/app/workspace"
	"reclaim/engine/model/action"
	"reclaim/engine/model/names"
	"reclaim/engine/model/record"
	"reclaim/engine/plan"
	"reclaim/engine/support/command"
	"reclaim/engine/support/lists"
	"reclaim/engine/support/optional"
	"reclaim/engine/words"
)

// This file tolerates flags whose work is already done ("spent") or that have no effect, because pipelines reuse their
// flags and users repeat killed commands (S63).
//
// For example, "deploy --only Address,Spare --allow-delete Spare" removes the log group Spare from the stack. If the
// job runs again, its plan has no Spare. An unknown name is normally rejected as a typo. But the store shows that Spare
// was removed, so both flags drop that name, and the user gets a notice.

// withoutSpentApprovals removes approvals for resources that were already removed. It never adds an approval. An unknown
// name remains an error, except when destroying a throwaway stack, whose deploy may not have created every resource.
func (rn *Runner) withoutSpentApprovals(ctx context.Context, p *plan.Plan, inv command.Invocation) (command.Invocation, error) {
	var readErr error
	present := sync.OnceValue(p.Names)
	removedConstructs := sync.OnceValue(p.RemovedConstructs)
	removed := sync.OnceValue(func() *names.Table {
		table, err := rn.stackInfo.RemovedNames(ctx, p.Stack)
		readErr = cmp.Or(readErr, err)
		return table
	})
	// --allow-unguarded may also name an alarm that the stack once had.
	inv.Unguarded = lists.Filter(inv.Unguarded, func(typed string) bool {
		_, rest := prepare.SplitAlarms(p, []string{typed})
		isUnknown := len(rest) > 0 && !isPattern(typed) && present().Lookup(typed) == nil
		if !isUnknown {
			return true
		}
		isAlarm, err := rn.selector.HasOrHadAlarm(ctx, p.Stack.Name, typed)
		readErr = cmp.Or(readErr, err)
		return !isAlarm
	})
	var spent []string
	for _, ids := range []*[]string{&inv.Deletes, &inv.Losses, &inv.ProbablyYours, &inv.Unguarded} {
		*ids = lists.Filter(*ids, func(id string) bool {
			absent := !isPattern(id) && present().Lookup(id) == nil && removedConstructs()[id] == nil
			alarms, _ := prepare.SplitAlarms(p, []string{id})
			switch {
			case !absent, len(alarms) > 0:
				return true
			case slices.Contains(spent, id): // Another flag has named it, and one notice is enough.
			case removed().Lookup(id) != nil, present().Under(id) == nil && removed().HasIDFrom(id):
				rn.Tell(words.ApprovalSpent.With(id))
			case rn.DestroysThrowaway():
				rn.PassOn(p.NoSuchItem("skipping the approval of", id).Error())
			default:
				return true
			}
			spent = append(spent, id)
			return false
		})
	}
	return inv, readErr
}

// withoutSpentSelection returns the --only names without the resources that an earlier run has removed.
func (rn *Runner) withoutSpentSelection(ctx context.Context, p *plan.Plan, only []string) ([]string, error) {
	if len(only) == 0 {
		return nil, nil
	}
	_, unknown := p.WithDependencies(only)
	if len(unknown) == 0 {
		return only, nil
	}
	removed, err := rn.stackInfo.RemovedNames(ctx, p.Stack)
	if err != nil {
		return nil, err
	}
	return lists.Filter(only, func(id string) bool {
		spent := slices.Contains(unknown, id) && prepare.Knows(removed, id)
		if spent {
			rn.Tell(words.OnlySpent.With(id))
		}
		return !spent
	}), nil
}

// deletedSince returns a saved plan's deletes that have already happened: the store no longer has those records.
func (rn *Runner) deletedSince(ctx context.Context, p *plan.Plan) (map[record.Ref]bool, error) {
	deletes := lists.Where(p.Items, func(it *plan.Item) bool { return it.Removal && it.Action == action.Delete })
	if len(deletes) == 0 || len(p.Moves) > 0 { // Before a move, a record is still under its old ID.
		return nil, nil
	}
	return rn.Read(ctx, func(v record.View) (map[record.Ref]bool, error) {
		gone := map[record.Ref]bool{}
		for _, it := range deletes {
			_, found, err := v.Record(p.Stack, it.ID, it.Gen)
			if err != nil {
				return nil, err
			}
			if !found {
				gone[it.Ref()] = true
			}
		}
		return gone, nil
	})
}

// toApprove returns the plan without the deletes that have already happened. The user is not asked about those deletes,
// and they stay unapproved.
func (p *Part) toApprove() *plan.Plan {
	if len(p.deleted) == 0 {
		return p.Plan
	}
	return p.Plan.Filter(func(it *plan.Item) bool { return !p.deleted[it.Ref()] })
}

// approvalEffects continues the warning "FLAG ID has no effect: this plan does not".
var approvalEffects = map[plan.Approval]string{
	plan.ApprovalAdopt: "take it over", plan.ApprovalReplace: "replace it", plan.ApprovalDelete: "delete it", plan.ApprovalReclaim: "ask about it",
	plan.ApprovalUnguarded: "change it without a guard",
}

// unusedApprovalWarnings returns a warning for each approval that has no effect.
func (rn *Runner) unusedApprovalWarnings(p *plan.Plan, given plan.Approvals, inv command.Invocation) (notes []words.Message) {
	takeOvers := optional.Value(workspace.Assignments("--take-over", inv.TakeOver))
	used := usedApprovals(p, given)
	for _, id := range slices.Sorted(maps.Keys(given)) {
		isBlocked := func(it *plan.Item) bool { return it.ID == id && it.Action == action.Blocked }
		var it *plan.Item
		if given.Has(id, plan.ApprovalAdopt) { // A search for each resource that --yes approves would take quadratic time.
			it = p.Item(id, 0)
		}
		takesBack := it != nil && it.ReclaimsRetained // The plan already takes back a retained resource.
		// The logical ID already has a resource, and --take-over names a different one.
		hasAnother := it != nil && it.Status == record.Created && it.Physical != takeOvers[id]
		for _, approval := range given[id] {
			switch {
			case approval == plan.ApprovalChange, used.Has(id, approval), approval == plan.ApprovalAdopt && takesBack:
			case approvalEffects[approval] != "" && p.Any(isBlocked):
				notes = append(notes, words.NeedlessIfBlocked.With(approval.Flag(), id))
			case approval == plan.ApprovalAdopt && hasAnother && p.IsOfTrial:
				notes = append(notes, words.TrialTakeOver.With(id, cmp.Or(it.Old, it.Physical)))
			case approval == plan.ApprovalAdopt && hasAnother:
				notes = append(notes, words.NeedlessTakeOver.With(id, cmp.Or(it.Old, it.Physical), rn.Line("state", "forget", p.Stack.Name, id)))
			case approvalEffects[approval] != "":
				notes = append(notes, words.Needless.With(approval.Flag(), id, approvalEffects[approval]))
			case approval == plan.ApprovalDeleteFirst && used.Has(id, plan.ApprovalReplace):
				notes = append(notes, words.NeedlessDeleteFirst.With(id, rn.Line("destroy", p.Stack.String(), "--only", id)))
			}
		}
	}
	return notes
}

// usedApprovals returns the approvals in given that some item of the plan may use. It omits plan.ApprovalChange (--yes), which
// is never reported as having no effect.
func usedApprovals(p *plan.Plan, given plan.Approvals) plan.Approvals {
	used := plan.Approvals{}
	for i := range p.Items {
		it := &p.Items[i]
		for _, approval := range given[it.ID] {
			// --allow-replace also approves deleting the old generation, and is the flag that approves delete-first.
			viaReplace := (it.MayUse(plan.ApprovalDelete) && given.Has(it.ID, plan.ApprovalDelete)) || it.MayUse(plan.ApprovalDeleteFirst)
			// Version 0.6 asked for one of these flags where --yes is now enough.
			wasNeeded := it.Marks.Publishes && (approval == plan.ApprovalDelete || approval == plan.ApprovalReplace)
			hasUse := it.MayUse(approval) || (approval == plan.ApprovalReplace && viaReplace) || wasNeeded
			if hasUse && approval != plan.ApprovalChange {
				used.Give(it.ID, approval)
			}
		}
	}
	return used
}
