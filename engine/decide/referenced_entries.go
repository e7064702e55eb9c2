package decide

import (
	"slices"

	"reclaim/engine/model/action"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/plan"
	"reclaim/engine/words"
)

// noteReferencedEntries warns of shared lists in which a dynamic reference to a secret identifies an entry. The record
// has only the reference, so no run can tell that entry from one that somebody else added, and none removes it (S26).
func (s *Subject) noteReferencedEntries(it *plan.Item) {
	leavesEntries := slices.Contains([]action.Kind{action.Create, action.Update, action.Replace, action.Blocked}, it.Action)
	if !leavesEntries || s.Provider == nil {
		return
	}
	params := s.Provider.Schema().Params
	for i := range params {
		list := &params[i]
		wasDeployed := s.Record != nil && hasReferencedEntry(list, s.Record.Params)
		if wasDeployed || hasReferencedEntry(list, s.Desired) {
			it.Also(words.ReferencedEntryStays.With(list.Name))
		}
	}
}

func hasReferencedEntry(list *resource.Field, params value.Map) bool {
	isReferenced := func(entry value.Value) bool { return memberID(list, entry).HasReference() }
	return list.Shared && slices.ContainsFunc(params[list.Name].Items(), isReferenced)
}

// memberID returns the value that identifies a member of a shared list.
func memberID(list *resource.Field, member value.Value) value.Value {
	if list.ItemKey == "" || member.Sensitive() {
		return member
	}
	return member.Get(list.ItemKey)
}
