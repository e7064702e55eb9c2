package planner

import (
	"context"
	"slices"

	"reclaim/engine/decide"
	"reclaim/engine/diff"
	"reclaim/engine/model/action"
	"reclaim/engine/model/record"
	"reclaim/engine/model/verdict"
	"reclaim/engine/plan"
	"reclaim/engine/state"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// This file keeps a rollback from cutting a security group's outbound traffic (S24). For example, a group had EC2's
// default rule, which allows everything. A release declared its first outbound rule, for port 443, which revoked the
// default rule. A rollback restores that rule, unless the record does not say what was revoked, as in version 0.7.
// Removing the declared rule would then leave no rule at all, so that is blocked, unless the group is removed too.

// keepOutboundRules blocks the removal of all outbound rules of each group whose default rule the undone runs revoked.
func (m *maker) keepOutboundRules(ctx context.Context) error {
	undone := m.undo.undoneIDs
	if m.back != nil {
		undone = slices.Concat(record.PartlyUndone(m.back.Runs, m.back.Target.ID), undone)
	}
	revokers := lists.Where(m.state.Records(), func(r *record.Record) bool {
		return r.MayHaveLastingEffect() && len(r.Lasting.Revoked) == 0 && slices.Contains(undone, r.Lasting.Run)
	})
	for _, revoker := range revokers {
		list := decide.OutboundListOf(m.env.Cloud, revoker)
		if list.Group == "" {
			continue
		}
		removing := lists.Where(m.plan.Items, func(it *plan.Item) bool { return m.removesRuleOf(it, list) })
		sendsCall := slices.ContainsFunc(removing, func(it *plan.Item) bool { return !it.DropsOnlyRecord() })
		if !sendsCall {
			continue
		}
		isRemoved, err := m.removesGroup(ctx, list.Group, revoker.Lasting.Run)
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
func (m *maker) removesRuleOf(it *plan.Item, list decide.OutboundList) bool {
	r := m.state.Generation(it.Ref())
	if !it.CanRun() || r == nil || decide.OutboundListOf(m.env.Cloud, r) != list {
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
func (m *maker) removesGroup(ctx context.Context, group, revokingRun string) (isRemoved bool, err error) {
	for _, r := range m.state.Records() {
		if r.Physical == group {
			return m.undo.made[r.Ref()], nil
		}
	}
	err = m.env.Store.Read(ctx, func(v record.View) error {
		revokedBy, err := commandOf(v, m.stack, revokingRun)
		if err != nil || revokedBy == "" {
			return err
		}
		for _, name := range m.opts.Others {
			records, err := record.UsableRecords(v, record.StackID{Name: name, Scope: m.stack.Scope})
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
	runs, err := v.Executions(stack)
	for _, e := range runs {
		if e.ID == run && e.Release != nil {
			return e.Release.ID, nil
		}
	}
	return "", err
}
