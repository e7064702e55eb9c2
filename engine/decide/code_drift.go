package decide

import (
	"slices"

	"reclaim/engine/diff"
	"reclaim/engine/model/action"
	"reclaim/engine/plan"
	"reclaim/engine/words"
)

// noteOthersRelease warns that an update overwrites code which somebody else has released. Teams often release code
// with another tool, and then need an entry under ignore:. That entry would not stop an edit in the template, so
// it is suggested only if there is no edit.
func (s *Subject) noteOthersRelease(it *plan.Item) {
	schema := s.Provider.Schema()
	if it.Action != action.Update || schema.Released == "" || s.shared.isRollback() {
		return
	}
	released := slices.DeleteFunc(slices.Clone(it.Fields), func(f diff.Field) bool {
		isReleased := f.Path.Top() == schema.Released || schema.Witness.Covers(f.Path)
		return !isReleased || !f.Overwrites || f.MayBeKept()
	})
	isEdit := func(f diff.Field) bool { return f.Edited || f.Verdict == diff.Unknown }
	switch {
	case slices.ContainsFunc(released, isEdit):
		it.Also(words.OverwritesRelease.With())
	case len(released) > 0:
		it.Also(words.UndoesRelease.With(s.NameInSettings(), schema.Released))
	}
}
