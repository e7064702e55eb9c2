package planner

import (
	"slices"

	"reclaim/engine/model/action"
	"reclaim/engine/model/exposure"
	"reclaim/engine/model/record"
	"reclaim/engine/model/verdict"
	"reclaim/engine/plan"
	"reclaim/engine/planner/pass"
	"reclaim/engine/state"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// This file ties the delete of a "part", such as a bucket policy, to the delete of its "holder", the bucket (S93). For
// example, the template drops both, and the user does not approve the bucket's data loss. Deleting only the policy
// would leave the data without its Deny statements. So the policy's delete runs only together with the bucket's.
// If a DeletionPolicy retains the bucket, its policy is retained too.

// keepParts ties the deletes of attached resources to the removal of the object that they are attached to. items[i]
// belongs to records[i], and may be nil.
func (m *maker) keepParts(records []*record.Record, items []*plan.Item) {
	at := make(map[record.Ref]int, len(records))
	for i, r := range records {
		at[r.Ref()] = i
	}
	for i, r := range records {
		for _, ref := range r.DependsOn {
			j, isRemoved := at[ref]
			if isRemoved && items[i] != nil && items[j] != nil && items[i].Action == action.Delete {
				m.keepWith(items[i], r, items[j], records[j])
				m.retainWith(items[i], r, items[j], records[j])
			}
		}
	}
}

// keepWith handles a delete whose record r depends on the removed resource holder.
//
// If the holder has data, a part of it runs only together with the holder's delete (S93). If the holder cannot be
// deleted, as a non-empty bucket, everything that is attached to it is blocked, and any policy counts as a part (S42).
func (m *maker) keepWith(it *plan.Item, r *record.Record, holderItem *plan.Item, holder *record.Record) {
	if state.Service(r.Type) != state.Service(holder.Type) {
		return
	}
	isBlocked := holderItem.Reason == verdict.Unsupported && state.RefersTo(r, holder)
	deletesObject := it.DeletesObject()
	if isBlocked {
		it.BlockWith(holder.ID)
	}
	p, isKnown := m.Env.Cloud.Provider(r.Type)
	if !isKnown || !deletesObject || it.Serves != "" || !m.mayLoseData(holderItem) {
		return
	}
	access := m.DeclaredAccess(r, p.Schema())
	policy := lists.Filter(access, func(c exposure.Change) bool { return c.IsPolicyOf(holder.ID) })
	isPart := plan.IsPartOf(p.Schema(), access, holder.ID, holder.Type) || (isBlocked && len(policy) > 0)
	if !isPart {
		return
	}
	it.Serves = holder.ID
	if !isBlocked {
		it.Also(words.PartGoesWithData.With(holder.ID))
	}
	noteAllowed(it, policy)
}

// retainWith retains a policy with a Deny on data that a DeletionPolicy retains. CloudFormation would delete the policy,
// and so open the data. The policy's own DeletionPolicy still decides, and a replacement or a rollback is left alone.
func (m *maker) retainWith(it *plan.Item, r *record.Record, holderItem *plan.Item, holder *record.Record) {
	isLeftToUs := it.DeletesObject() && r.DeletionPolicy == "" && r.Status == record.Created
	leavesStack := m.Rollback == nil && !m.InTemplate(r.ID) && m.State.IsCurrent(r.Ref()) && m.State.IsCurrent(holder.Ref())
	if !isLeftToUs || !leavesStack || !holderItem.IsRetainedByPolicy() || state.Service(r.Type) != state.Service(holder.Type) {
		return
	}
	schema, holderSchema := m.SchemaOf(r.Type), m.SchemaOf(holder.Type)
	policy := lists.Filter(m.DeclaredAccess(r, schema), func(c exposure.Change) bool { return c.IsPolicyOf(holder.ID) })
	denies := slices.ContainsFunc(policy, func(c exposure.Change) bool { return c.Deny })
	if !denies || !holderSchema.DataBearing {
		return
	}
	noteAllowed(it, policy)
	it.BecomeRetain(holderItem)
}

// noteAllowed tells whom a policy that may stay still allows something.
func noteAllowed(it *plan.Item, policy []exposure.Change) {
	if allowed := allowedBy(policy); len(allowed) > 0 {
		it.Also(words.PartAllows.With(words.Some(allowed, pass.MaxNamed)))
	}
}

// mayLoseData reports whether a removal deletes an object with data, or would if it were not blocked.
func (m *maker) mayLoseData(it *plan.Item) bool {
	if it.Action != action.Blocked {
		return it.Asks(plan.ApprovalDataLoss)
	}
	p, isKnown := m.Env.Cloud.Provider(it.Type)
	return isKnown && p.Schema().DataBearing && it.Intended() == action.Delete
}

// allowedBy lists the principals to whom a policy's statements allow something. A resource of the stack appears as its
// logical ID, which a page replaces with the display name.
func allowedBy(policy []exposure.Change) (principals []string) {
	for _, statement := range lists.Filter(policy, func(c exposure.Change) bool { return !c.Deny }) {
		for _, principal := range statement.Principals {
			switch {
			case principal != "*":
				principal = exposure.Named(principal, func(id string) string { return id })
			case statement.Condition != "":
				principal = "anyone who meets its conditions"
			default:
				principal = "anyone"
			}
			principals = append(principals, principal)
		}
	}
	slices.Sort(principals)
	return slices.Compact(principals)
}
