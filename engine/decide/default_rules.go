package decide

import (
	"slices"

	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/plan"
	"reclaim/engine/state"
)

// A security group in use had only EC2's default rule, and a release replaced that by a rule for port 443. Its rollback
// or revert would leave the group without any outbound traffic. So the removal of the last rule restores the default
// rule first (S75). A group that was created with rules of its own has never served with the default, and stays closed.

// An OutboundList identifies the outbound rules of one group.
type OutboundList struct {
	Group string // the physical ID
	Param string
}

// OutboundListOf returns the list that a group has, or that a standalone outbound rule belongs to. The result is zero
// for a record of any other type.
func OutboundListOf(cloud resource.Cloud, r *record.Record) OutboundList {
	provider, isKnown := cloud.Provider(r.Type)
	if !isKnown {
		return OutboundList{}
	}
	if param := listWithDefault(provider.Schema()); param != "" {
		return OutboundList{Group: r.Physical, Param: param}
	}
	member := provider.Schema().MemberOf
	if member == nil {
		return OutboundList{}
	}
	owner, isKnown := cloud.Provider(member.Type)
	if !isKnown || listWithDefault(owner.Schema()) != member.Param {
		return OutboundList{}
	}
	return OutboundList{Group: state.SentParams(r).Text(member.Owner), Param: member.Param}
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

// defaultsToRestore returns the ranges of the revoked default rules if the subject removes its group's last outbound rule.
func (s *Subject) defaultsToRestore() []string {
	if s.Record == nil || s.Look.Obs == nil {
		return nil
	}
	list := OutboundListOf(s.shared.env.Cloud, s.Record)
	if list.Group == "" || !s.dropsOwnRules(list) {
		return nil
	}
	isOfList := func(r *record.Record) bool { return OutboundListOf(s.shared.env.Cloud, r) == list }
	related := s.findInAnyStack(isOfList)
	if slices.ContainsFunc(related, func(r record.Record) bool { return s.rulesOutRestoring(&r, list) }) {
		return nil
	}
	for _, r := range slices.Concat(related, s.shared.atStart.Records()) { // This run may have removed the rule that revoked them.
		hasRevoked := r.Lasting.Restoring || r.MayHaveLastingEffect()
		if len(r.Lasting.Revoked) > 0 && hasRevoked && isOfList(&r) {
			return r.Lasting.Revoked
		}
	}
	return nil
}

// dropsOwnRules reports whether the subject is a rule that is removed, or a group that loses all its inline rules.
func (s *Subject) dropsOwnRules(list OutboundList) bool {
	if s.Record.Physical != list.Group {
		return !s.Wanted
	}
	return s.Wanted && !hasItems(s.Desired[list.Param]) && hasItems(state.SentParams(s.Record)[list.Param])
}

// rulesOutRestoring reports whether a record of the list stands for a rule that stays, or for a group that goes. A plan
// expects the rules that the template has dropped to go, whereas a run waits until they have.
func (s *Subject) rulesOutRestoring(r *record.Record, list OutboundList) bool {
	isPlannedHere := r.Stack == s.Stack && s.run == nil
	if r.Physical != list.Group {
		goes := s.isOwn(r) || r.DeleteBegun() || r.Refused() || (isPlannedHere && !s.shared.inTemplate(r.ID))
		return !goes
	}
	hasInlineRules := !s.isOwn(r) && hasItems(state.SentParams(r)[list.Param])
	switch {
	case r.Stack != s.Stack:
		return hasInlineRules
	case s.shared.graph == nil: // Only a destroy and a rollback have no template.
		return hasInlineRules || s.Undo == nil
	case !r.Current() || !s.shared.inTemplate(r.ID) || s.shared.graph.HasOutboundRuleOf(r.ID):
		return true
	case isPlannedHere:
		return s.declares(r.ID, &resource.Host{Object: resource.Object{Type: r.Type}, Unless: list.Param})
	}
	return hasInlineRules
}

// cancelRestoreIfRuleMoves keeps a group closed whose last outbound rule only moves, which it may do to a later stack.
func (s *Subject) cancelRestoreIfRuleMoves() {
	isOutbound := func(m plan.Member) bool {
		return s.schemaOf(m.Type).MemberOf.Param == listWithDefault(s.Provider.Schema())
	}
	if len(s.sideEffects.restore) > 0 && slices.ContainsFunc(s.keptForSuccessors, isOutbound) {
		s.sideEffects = sideEffects{sought: true}
	}
}

// NoteRestoring stores in a record that the next call restores default rules. Their revoke is owed until the write has
// finished, because the template may get its rule back after a kill, and the group must not stay open then.
func (s *Subject) NoteRestoring(r *record.Record) {
	if len(s.sideEffects.restore) > 0 {
		r.Lasting = record.Lasting{Revoked: s.sideEffects.restore, Restoring: true, Owed: OutboundListOf(s.shared.env.Cloud, r).Group}
	}
}
