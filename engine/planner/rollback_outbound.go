package planner

import (
	"context"
	"slices"

	"reclaim/engine/diff"
	"reclaim/engine/model/action"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/verdict"
	"reclaim/engine/plan"
	"reclaim/engine/state"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// This file keeps a rollback from cutting a security group's outbound traffic (S24). For example, a group had EC2's
// default rule, which allows everything. A release declared its first outbound rule, for port 443, which revoked the
// default rule for good. A rollback that removed the declared rule would leave no rule at all, which is worse than
// either release. So that removal is blocked, unless the rollback removes the group too.

// outboundList identifies the outbound rules of one group.
type outboundList struct {
	group string // the physical ID
	param string
}

// keepOutboundRules blocks the removal of all outbound rules of each group whose default rule the undone runs revoked.
func (m *maker) keepOutboundRules(ctx context.Context, items []plan.Item, undone []string) error {
	revokers := lists.Where(m.state.Records(), func(r *record.Record) bool {
		return r.MayHaveLastingEffect() && slices.Contains(undone, r.Lasting.Run)
	})
	for _, revoker := range revokers {
		list := m.outboundListOf(revoker)
		if list.group == "" {
			continue
		}
		removing := lists.Where(items, func(it *plan.Item) bool { return m.removesRuleOf(it, list) })
		sendsCall := slices.ContainsFunc(removing, func(it *plan.Item) bool { return !it.DropsOnlyRecord() })
		if !sendsCall {
			continue
		}
		isRemoved, err := m.removesGroup(ctx, list.group, revoker.Lasting.Run)
		if err != nil {
			return err
		}
		if isRemoved {
			continue
		}
		for _, it := range removing {
			it.Block(verdict.NotRolledBack, words.RollbackKeepsOutbound.With(list.group))
			it.Marks.KeepsOutboundRules = true
		}
	}
	return nil
}

// outboundListOf returns the list that a group has, or that a standalone outbound rule belongs to. The result is zero
// for a record of any other type.
func (m *maker) outboundListOf(r *record.Record) outboundList {
	provider, isKnown := m.env.Cloud.Provider(r.Type)
	if !isKnown {
		return outboundList{}
	}
	if param := listWithDefault(provider.Schema()); param != "" {
		return outboundList{group: r.Physical, param: param}
	}
	member := provider.Schema().MemberOf
	if member == nil {
		return outboundList{}
	}
	owner, isKnown := m.env.Cloud.Provider(member.Type)
	if !isKnown || listWithDefault(owner.Schema()) != member.Param {
		return outboundList{}
	}
	return outboundList{group: state.SentParams(r).Text(member.Owner), param: member.Param}
}

// listWithDefault returns the param whose default item gives way to the first declared item, or "".
func listWithDefault(schema *resource.Schema) string {
	for i := range schema.Params {
		if schema.Params[i].GivesWay != nil {
			return schema.Params[i].Name
		}
	}
	return ""
}

// removesRuleOf reports whether an item deletes a standalone rule of a list, or leaves its group without inline rules.
func (m *maker) removesRuleOf(it *plan.Item, list outboundList) bool {
	r := m.state.Generation(it.Ref())
	if !it.CanRun() || r == nil || m.outboundListOf(r) != list {
		return false
	}
	if it.Removal {
		return it.Action != action.Retain
	}
	rules := lists.Filter(it.Fields, func(f diff.Field) bool { return f.Path.Top() == list.param })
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
