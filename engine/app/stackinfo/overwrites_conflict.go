package stackinfo

import (
	"slices"

	"reclaim/engine/diff"
	"reclaim/engine/model/action"
	"reclaim/engine/model/value"
	"reclaim/engine/plan"
	"reclaim/engine/support/lists"
)

// This file compares an item of a new plan ("mine") with the item of the same resource in an earlier run ("theirs").

// mayOverwrite reports whether an item changes a resource for its own sake. A new Lambda version, for example, only
// follows its function, and waits if the function is left out.
func mayOverwrite(it *plan.Item) bool {
	return it.CanRun() && !it.OnlyFollows() && !it.DropsOnlyRecord()
}

// conflictsWith is false for an item that only finishes theirs, or that changes other properties.
func conflictsWith(mine, theirs *plan.Item) bool {
	switch {
	case !theirs.CanRun(), theirs.Removal && theirs.Superseded:
		return false
	case theirs.Removal || mine.Removal || mine.Action == action.Create:
		return theirs.Removal != mine.Removal
	case reversesMove(mine, theirs):
		return true
	case theirs.Action == action.Create || theirs.Action == action.Adopt: // The run has set every property.
		return slices.ContainsFunc(editedFields(mine), func(own diff.Field) bool { return own.Edited })
	}
	return slices.ContainsFunc(editedFields(mine), func(own diff.Field) bool {
		return slices.ContainsFunc(setFields(theirs), func(f diff.Field) bool {
			wasNotApplied := f.Path == own.Path && isSame(f.Recorded, own.Recorded) && isSame(f.Observed, own.Observed)
			return f.Path.Overlaps(own.Path) && !wasNotApplied && !isSame(f.Desired, own.Desired)
		})
	})
}

func reversesMove(mine, theirs *plan.Item) bool {
	return mine.MovedFrom.ID == theirs.ID && theirs.MovedFrom.ID == mine.ID
}

// onlyReverts reports whether mine does nothing but restore what the resource had before some of theirs. So 900 → 30
// reverts the two items 30 → 600 and 600 → 900.
func onlyReverts(mine *plan.Item, theirs []*plan.Item) bool {
	switch {
	case mine.Removal:
		return slices.ContainsFunc(theirs, func(it *plan.Item) bool { return it.Action == action.Create })
	case mine.Action == action.Create:
		return slices.ContainsFunc(theirs, func(it *plan.Item) bool { return it.Removal })
	}
	edited := editedFields(mine)
	isNew := func(own diff.Field) bool {
		hadMyValue := func(f diff.Field) bool {
			return f.Path == own.Path && (isSame(f.Recorded, own.Desired) || isSame(f.Observed, own.Desired))
		}
		return !slices.ContainsFunc(theirs, func(it *plan.Item) bool {
			return it.Action != action.Create && slices.ContainsFunc(setFields(it), hadMyValue)
		})
	}
	return len(edited) > 0 && !slices.ContainsFunc(edited, isNew)
}

// editedFields returns the fields that an item changes, unless only the change of another resource causes that.
func editedFields(it *plan.Item) []diff.Field {
	return lists.Filter(setFields(it), func(f diff.Field) bool { return len(f.Follows) == 0 })
}

// setFields returns the fields that an item changes, in AWS or only in the record.
func setFields(it *plan.Item) []diff.Field {
	return lists.Filter(it.Fields, func(f diff.Field) bool { return f.Changes() || f.Edited })
}

func isSame(a, b value.Value) bool { return value.Digest(a) == value.Digest(b) }
