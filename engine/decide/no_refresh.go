package decide

import (
	"context"
	"slices"

	"reclaim/engine/model/action"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/model/verdict"
	"reclaim/engine/plan"
	"reclaim/engine/support/schedule"
	"reclaim/engine/words"
)

// A plan with --no-refresh or --only does not read every object. This file says which resources can go without a read,
// and makes up for what those reads would have proved.
//
// For example, the user adds an AWS::IAM::Policy for a deployed role, and plans with --no-refresh. The role is Settled
// and not Edited, so it is planned as unchanged (Unread). CheckUnreadDependencies still makes sure that the role is
// ours, because the new policy goes onto it.

// Settled reports whether a resource has no record, or only the record of a finished write with no replaced
// generations. Any other resource must be read in every plan, because its unfinished work cannot be completed
// otherwise.
func (in Input) Settled() bool {
	s := in.subject
	r := s.Record
	if r == nil {
		return len(s.retired) == 0
	}
	finished := r.Status == record.Created && r.Pending == nil && r.InFlight == nil && !r.AwaitsSuccess()
	applied := r.Echo == nil || len(r.Echo.NotApplied) == 0
	leftToTidy := r.TagsBehind || r.ToDelete || len(s.retired) > 0
	isProvisional := s.Provider.Schema().Captures && s.shared.records.IsProvisional(r)
	if isProvisional || s.outdatedBy() != "" { // It may have to be replaced without any edit.
		return false
	}
	return finished && applied && !leftToTidy
}

// Edited reports whether the template differs from the record. The comparison is exact, so in doubt the resource is
// treated as edited.
func (in Input) Edited() bool {
	s := in.subject
	r := s.Record
	if r == nil || s.adopt != nil || r.Type != s.Provider.Schema().Type {
		return true
	}
	s.skipImportedHashes()
	sameParams := value.Equal(value.OfMap(s.Sealer.SealMap(s.Desired)), value.OfMap(r.Params))
	return !sameParams || s.Policies != policiesOf(r) || !slices.Equal(r.DependsOn, s.Refs)
}

// LacksOutputs reports whether the template uses an attribute that only a read can give, such as a secret one.
func (in Input) LacksOutputs() bool {
	s := in.subject
	if s.Record == nil {
		return false
	}
	recorded := plan.Readable(s.Record.Output)
	schema := s.Provider.Schema()
	if !slices.ContainsFunc(schema.Outputs, func(o resource.Output) bool { return !recorded[o.Name].IsSet() }) {
		return false
	}
	return slices.ContainsFunc(s.shared.graph.UsedAttributes(s.ID), func(attribute string) bool {
		_, known := plan.AttributeOf(schema, s.Desired, recorded, attribute)
		return !known
	})
}

// Unread returns the item and the subject of a settled resource without reading its object. An unedited resource is
// assumed to match its record. The item of an edited resource is only a placeholder, which the plan must not run.
func (in Input) Unread() (plan.Item, *Subject) {
	s := in.subject
	s.managed = s.findManaged() // A run needs them if the resource has to follow another after all.
	it := s.newItem()
	it.Unread = true
	switch {
	case s.Record == nil:
		it.Act(action.Create, plan.ApprovalChange, words.NotSelected.With())
	case in.Edited():
		it.Act(action.Update, plan.ApprovalChange, words.NotSelected.With())
	default:
		it.Action = action.Noop
		it.Explain(words.NotRead.With())
	}
	return it, &s
}

// CheckUnreadDependencies reads an item's unread dependencies, and blocks the item if one of them is no longer ours or
// cannot be read. An example is a new policy for a role that somebody deleted and created again. A plan that reads all
// objects would block the role, and the policy with it. The check is skipped for an update of a tagged object that
// keeps its dependencies, because that update affects only the object itself (S69).
func (s *Subject) CheckUnreadDependencies(ctx context.Context, it *plan.Item) {
	staysInOwnObject := it.Action == action.Update && s.Record != nil && s.Provider.Schema().HasTags() && slices.Equal(s.Record.DependsOn, s.Refs)
	if !it.CanRun() || staysInOwnObject {
		return
	}
	var unread []*record.Record
	for _, id := range s.DependsOn {
		if s.shared.records.Peek(id) != nil && s.planned(id).Unread {
			unread = append(unread, s.shared.records.Current(id))
		}
	}
	looks := make([]Look, len(unread))
	schedule.Each(context.Background(), len(unread), plan.DefaultParallel, func(i int) { looks[i] = s.strangerOnce(ctx, unread[i]) })
	for i, l := range looks {
		if l.Err != nil {
			it.Block(verdict.OfError(l.Err), words.UsesUnread.With(unread[i].ID, l.Err))
			return
		}
		if l.Obs != nil {
			it.Block(verdict.Foreign, words.UsesForeign.With(unread[i].ID))
			return
		}
	}
}
