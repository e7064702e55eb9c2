package plan

import (
	"reclaim/engine/model/action"
	"reclaim/engine/words"
)

// This file interprets the message codes that mark what a rollback leaves as it is.

// MayKeepLogs reports whether the item is a rollback's update of a log group that would lose logs. If the update is not
// approved, it holds back neither its dependents nor later stacks, which need only the group's name (S25).
func (i *Item) MayKeepLogs() bool {
	return i.Action == action.Update && i.Why.Has(words.RollbackMayKeepLogs)
}

// KeepsOutboundRules reports whether a rollback's item is blocked because it would cut a group's outbound traffic.
func (i *Item) KeepsOutboundRules() bool { return i.Why.Has(words.RollbackKeepsOutbound) }
