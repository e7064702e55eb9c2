package plan

import "reclaim/engine/words"

// The methods in this file only choose words. Anything that affects an approval, an exit code or what is sent is one of
// the item's Marks.

// FinishImportCommand returns the command that unblocks an item which a trial blocks, or "" for any other item.
func (i *Item) FinishImportCommand() string {
	for _, why := range i.Why.Only(words.StillInCloudFormation, words.OtherMembersOnTrial) {
		if len(why.Args) > 0 {
			return why.Args[0]
		}
	}
	return ""
}

// UndoesOutsideCode reports whether the item restores the template's code over code that was released outside Reclaim.
func (i *Item) UndoesOutsideCode() bool { return i.Why.Has(words.UndoesRelease) }

// SuggestsMoveToKeep reports whether the item's explanation already suggests the move that would keep its object.
func (i *Item) SuggestsMoveToKeep() bool { return i.Why.Has(words.KeepByMoving) }

// AddUnguarded adds an unsupported safeguard to the item, unless the item already lists one of that kind.
func (i *Item) AddUnguarded(safeguard words.Message) {
	if !i.Unguarded.Has(safeguard.Code) {
		i.Unguarded = append(i.Unguarded, safeguard)
	}
}

// DropAdvice removes a suggestion from the item's explanation, if the explanation has it.
func (i *Item) DropAdvice(advice words.Code) {
	if i.Why.Has(advice) {
		i.Explain(i.Why.Without(advice)...)
	}
}

// ReplaceAdvice exchanges a suggestion in the item's explanation for another, if the explanation has it.
func (i *Item) ReplaceAdvice(advice words.Code, instead words.Message) {
	if i.Why.Has(advice) {
		i.Explain(append(i.Why.Without(advice), instead)...)
	}
}

// SuggestsMoveIfRenamed reports whether the item's explanation suggests a move in case the resource was only renamed.
func (i *Item) SuggestsMoveIfRenamed() bool { return i.Why.Has(words.MoveIfRenamed) }

// whomItAllows returns the message that lists the principals to whom a part allows access, if there are any.
func (i *Item) whomItAllows() words.Messages { return i.Why.Only(words.PartAllows) }

// WhyPartStays explains the result of a part that waits for its data.
func (i *Item) WhyPartStays() words.Messages {
	return append(words.Messages{words.PartStays.With(i.Serves)}, i.whomItAllows()...)
}

// StageCaveats returns the message that a stage keeps serving the revision whose record the item drops, or nil.
func (i *Item) StageCaveats() words.Messages { return i.Why.Only(words.StageKeepsServing) }

// KeptOneWayValues returns the messages about the values that the item does not roll back, because AWS would not lower them.
func (i *Item) KeptOneWayValues() words.Messages {
	return i.Why.Only(words.OneWayKept, words.OneWayAdditionKept, words.OneWayCompanionKept, words.OneWayItemsKept, words.OneWayUnitKept)
}

// LoweredOneWayValues returns the warnings about the values that the item lowers, although AWS normally refuses that.
func (i *Item) LoweredOneWayValues() words.Messages {
	return i.Why.Only(words.OneWayLowered, words.UnitStays)
}

// KeptLabels returns the message that the item's version keeps its earlier description, or nil.
func (i *Item) KeptLabels() words.Messages { return i.Why.Only(words.VersionKeepsLabel) }

// RouteWarning returns the warning for a rollback that leaves the item out, if the item restores the Lambda permission
// of an API's route. Otherwise it returns nil.
func (i *Item) RouteWarning() words.Messages { return i.Why.Only(words.RouteNeedsPermission) }
