package tui

import (
	"context"
	"slices"

	"reclaim/engine/model/record"
	"reclaim/engine/plan"
	"reclaim/engine/support/lists"
	"reclaim/ui/tui/widget"
)

// The user confirms in dev that the table Orders was renamed. That answer is for one plan, so the pipeline would stop at
// the same question in prod. M therefore saves the rename under "moved:" in reclaim.yaml.

const saveRenamesWord = "save rename"

// noteRenames remembers the rename that the user has just confirmed, and forgets those that are no longer planned.
func (s *planScreen) noteRenames() {
	s.renames = lists.Filter(slices.Concat(s.renames, s.confirmed.all), func(m record.Move) bool {
		return renameAnswer{move: m}.isPlanned(s.stacks) && s.planSet.IsForEveryEnvironment(m)
	})
}

func (s *stackPlan) isUnsavedRename(it *plan.Item) bool {
	address := record.Address{Stack: s.stack.Name, ID: it.ID}
	return slices.ContainsFunc(s.renames, func(m record.Move) bool { return m.To == address })
}

func (s *planScreen) saveRenamesKey() widget.Key {
	key := widget.Key{Names: "M", Effect: widget.Chooses, Off: s.waiting(), Do: s.saveRenames}
	if len(s.renames) > 0 {
		key.Word = saveRenamesWord
		key.Help = "save the rename in reclaim.yaml"
	}
	return key.OffIf(len(s.renames) == 0, "There is no confirmed rename to save.")
}

// saveRenames plans again afterwards, because the edit of reclaim.yaml would make the plans on the screen look outdated.
func (s *planScreen) saveRenames() {
	planSet, renames := s.planSet, s.renames
	save := func(ctx context.Context) (struct{}, error) {
		return struct{}{}, s.app.Selector.SaveMoves(ctx, planSet, renames)
	}
	s.load("saving the rename", save, func(struct{}) {
		s.renames = nil
		s.tell("Added the rename under moved: in reclaim.yaml.")
		s.refresh()
	})
}
