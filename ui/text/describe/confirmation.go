package describe

import (
	"fmt"
	"slices"
	"strings"

	"reclaim/engine/model/action"
	"reclaim/engine/model/value"
	"reclaim/engine/plan"
	"reclaim/engine/support/lists"
)

// This file decides what the user must type to confirm a plan (S90). Shared words are for a command's question, which has no
// ticks.

// NameToType returns name, or the fallback if name is a long path, URL or ARN, or hard to type.
func NameToType(name, fallback string) string {
	hard := strings.ContainsFunc(name, func(r rune) bool { return r <= ' ' || r > '~' })
	if name == "" || len(name) > 32 || hard {
		return fallback
	}
	return name
}

// MinShared is how many equal losses it takes to approve them with one word.
const MinShared = 3

// SharedWord returns the word that approves the equal losses of n resources of a type, such as "6-log-groups". The
// count is part of the word, so that a user cannot type it out of habit.
func SharedWord(n int, typ string) string { return strings.ReplaceAll(Nouns(n, typ), " ", "-") }

// SharedLosses returns the groups of items that one word approves: equal updates that lose data, and deletes of log
// groups. For example, one edit shortens the retention of six log groups. A delete of any other data is in no group.
func SharedLosses(items []*plan.Item) [][]*plan.Item {
	mayShare := func(it *plan.Item) bool {
		isPlainUpdate := it.Action == action.Update && !slices.Contains(it.Needs, plan.ApprovalReplace)
		return it.NeedsNameOnlyForData() && (isPlainUpdate || it.DeletesLogs())
	}
	groups := lists.GroupBy(lists.Filter(items, mayShare), lossKey)
	return lists.Filter(groups, func(group []*plan.Item) bool { return len(group) >= MinShared })
}

// lossKey returns a key that is equal for the deletes of one type, and for updates that set the same values.
func lossKey(it *plan.Item) string {
	key := fmt.Appendf(nil, "%s %s", it.Type, it.Action)
	if it.Action == action.Delete {
		return string(key)
	}
	for _, f := range it.Fields {
		if f.Changes() {
			key = fmt.Appendf(key, " %q %x", f.Path, value.Digest(f.Desired))
		}
	}
	return string(key) + it.Loss
}
