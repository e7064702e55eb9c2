package plan

import (
	"slices"
	"strconv"

	"reclaim/engine/model/action"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// This file interprets Item.Lost, the list of losses that a user approves with --allow-data-loss. The code of an entry is
// the kind of loss, and an approval covers only the entries that the plan showed (S25).

// UnrestoredData returns the warning that a recreated resource lacks its earlier data. It is empty for other items.
func (i *Item) UnrestoredData() words.Messages {
	return lists.Filter(slices.Concat(i.Lost, i.Why), isUnrestoredData)
}

func isUnrestoredData(m words.Message) bool {
	return m.Code == words.RollbackComesBackEmpty || m.Code == words.RollbackNewKey
}

// IsNeededByRetained reports whether the item destroys data that a retained resource uses, such as a table's key.
func (i *Item) IsNeededByRetained() bool { return i.Lost.Has(words.LosesNeededByRetained) }

// DropRetainedLosses removes the item's warnings about abandoning the retained resources in taken. The warnings are
// still present if replanning was impossible, as for a saved plan.
func (i *Item) DropRetainedLosses(taken []string) {
	i.Lost = lists.Filter(i.Lost, func(lost words.Message) bool {
		return lost.Code != words.LeavesRetained || !slices.Contains(taken, lost.Args[0])
	})
	i.LeavesData = i.LeavesData && len(i.Lost) > 0
}

// LossElsewhere is data that a dependent resource leaves behind in another resource.
type LossElsewhere struct {
	Physical string
	Wording  words.Code // names only the other resource, so that duplicates can be merged
}

var wordingElsewhere = map[words.Code]words.Code{
	words.LeavesFormerStack: words.OfFormerStack,
	words.LeavesReplaced:    words.LeftByUsers,
	words.LeavesRetained:    words.LeftByUsers,
	words.ReturnsToReplaced: words.LeftForEarlier,
}

// LossesElsewhere returns the entries of Lost that are about the data of other resources.
func (i *Item) LossesElsewhere() []LossElsewhere {
	var losses []LossElsewhere
	for _, lost := range i.Lost {
		if wording, isElsewhere := wordingElsewhere[lost.Code]; isElsewhere {
			losses = append(losses, LossElsewhere{Physical: lost.Args[0], Wording: wording})
		}
	}
	return losses
}

// shows reports whether the losses that the item lists include lost, either exactly or as part of a larger loss.
func (i *Item) shows(lost words.Message) bool {
	if isUnrestoredData(lost) {
		return i.Marks.ComesBackEmpty
	}
	return lost.Code == words.LosesAddress || slices.ContainsFunc(i.Lost, func(shown words.Message) bool {
		switch {
		case IsWholeData(shown) && IsWholeData(lost): // Ignore AWS's count, which may have changed.
			return shown.Args[0] == lost.Args[0]
		case IsWholeData(shown): // A replacement's loss covers an update's, unless it reuses an earlier generation.
			return lost.Code == words.LosesByUpdate && i.Action == action.Replace && i.ReturnsTo == 0
		case shown.Code == words.LosesInside && lost.Code == words.LosesInside: // Only the counts are stable enough to compare.
			return childrenLost(lost) <= childrenLost(shown)
		}
		return shown.Equal(lost)
	})
}

// IsWholeData reports whether a loss is that of all the data of a resource. Its first argument then names that data.
func IsWholeData(lost words.Message) bool {
	return (lost.Code == words.LosesData || lost.Code == words.LosesCountedData) && len(lost.Args) > 0
}

func childrenLost(inside words.Message) int {
	if len(inside.Args) < 2 {
		return 0
	}
	n, err := strconv.Atoi(inside.Args[1])
	if err != nil { // Treat an invalid count as no children.
		return 0
	}
	return n
}
