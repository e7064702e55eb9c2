package guard

import (
	"context"
	"slices"

	"reclaim/engine/decide"
	"reclaim/engine/diff"
	"reclaim/engine/model/action"
	"reclaim/engine/model/record"
	"reclaim/engine/model/verdict"
	"reclaim/engine/plan"
	"reclaim/engine/planner/pass"
	"reclaim/engine/state"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// This file keeps a rollback from cutting a security group's outbound traffic (S24). For example, a group had EC2's
// default rule, which allows everything. A release declared its first outbound rule, for port 443, which revoked the
// default rule. A rollback restores that rule, unless the record does not say what was revoked, as in version 0.7.
// Removing the declared rule would then leave no rule at all, so that is blocked, unless the group is removed too.

// KeepOutboundRules blocks the removal of all outbound rules of each group whose default rule the undone runs revoked.
func KeepOutboundRules(ctx context.Context, d *pass.Draft) error {
	undone := d.Rollback.UndoneIDs
	if d.RestoresTemplate() {
		undone = slices.Concat(record.PartlyUndone(d.Rollback.Runs, d.Rollback.Target.ID), undone)
	}
	revokers := lists.Where(d.State.Records(), func(r *record.Record) bool {
		return r.MayHaveLastingEffect() && len(r.Lasting.Revoked) == 0 && slices.Contains(undone, r.Lasting.Run)
	})
	for _, revoker := range revokers {
		list := decide.OutboundListOf(d.Env.Cloud, revoker)
		if list.Group == "" {
			continue
		}
		removing := lists.Where(d.Plan.Items, func(it *plan.Item) bool { return removesRuleOf(d, it, list) })
		sendsCall := slices.ContainsFunc(removing, func(it *plan.Item) bool { return !it.DropsOnlyRecord() })
		if !sendsCall {
			continue
		}
		isRemoved, err := removesGroup(ctx, d, list.Group, revoker.Lasting.Run)
		if err != nil {
			return err
		}
		if isRemoved {
			continue
		}
		for _, it := range removing {
			it.Block(verdict.NotRolledBack, words.RollbackKeepsOutbound.With(list.Group))
			it.Marks.KeepsOutboundRules = true
		}
	}
	return nil
}

// removesRuleOf reports whether an item deletes a standalone rule of a list, or leaves its group without inline rules.
func removesRuleOf(d *pass.Draft, it *plan.Item, list decide.OutboundList) bool {
	r := d.State.Generation(it.Ref())
	if !it.CanRun() || r == nil || decide.OutboundListOf(d.Env.Cloud, r) != list {
		return false
	}
	if it.Removal {
		return it.Action != action.Retain
	}
	rules := lists.Filter(it.Fields, func(f diff.Field) bool { return f.Path.Top() == list.Param })
	declaresRule := slices.ContainsFunc(rules, func(f diff.Field) bool { return len(state.Scalars(f.Desired)) > 0 })
	return it.Action == action.Update && slices.ContainsFunc(rules, diff.Field.Changes) && !declaresRule
}

// removesGroup reports whether the rollback removes a group too. For a group in another stack of the rollback, that is
// known only if one command both created the group and ran revokingRun.
func removesGroup(ctx context.Context, d *pass.Draft, group, revokingRun string) (isRemoved bool, err error) {
	for _, r := range d.State.Records() {
		if r.Physical == group {
			return d.Rollback.Made[r.Ref()], nil
		}
	}
	err = d.Env.Store.Read(ctx, func(v record.View) error {
		revokedBy, err := commandOf(v, d.Stack, revokingRun)
		if err != nil || revokedBy == "" {
			return err
		}
		for _, name := range d.Request.Others {
			records, err := record.UsableRecords(v, record.StackID{Name: name, Scope: d.Stack.Scope})
			if err != nil {
				return err
			}
			i := slices.IndexFunc(records, func(r record.Record) bool { return r.Physical == group && r.Made() != nil })
			if i >= 0 {
				createdBy, err := commandOf(v, records[i].Stack, records[i].Made().Maker())
				isRemoved = createdBy == revokedBy
				return err
			}
		}
		return nil
	})
	return isRemoved, err
}

// commandOf returns the ID that a run shares with the other runs of its command, or "" if none was recorded.
func commandOf(v record.View, stack record.StackID, run string) (string, error) {
	runs, err := v.Runs(stack)
	for _, other := range runs {
		if other.ID == run && other.Release != nil {
			return other.Release.ID, nil
		}
	}
	return "", err
}
