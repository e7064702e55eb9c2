package plan

import (
	"slices"

	"reclaim/engine/words"
)

// showsUnnamedHotfix is for the plans of earlier releases, which say that they overwrite a hotfix, but not which one.
func (i *Item) showsUnnamedHotfix() bool {
	saysSo := func(why words.Message) bool {
		return why.Code == words.OverwritesRelease || why.Code == words.UndoesRelease
	}
	return i.Seen[SeenHotfix] == "" && slices.ContainsFunc(i.Why, saysSo)
}
