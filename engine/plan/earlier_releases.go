package plan

import (
	"slices"

	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// showsUnnamedHotfix reports whether the item warns that it overwrites a hotfix without identifying the hotfix. Only
// plans saved by earlier Reclaim versions do that.
func (i *Item) showsUnnamedHotfix() bool {
	saysSo := func(why words.Message) bool {
		return why.Code == words.OverwritesRelease || why.Code == words.UndoesRelease
	}
	return i.Seen[SeenHotfix] == "" && slices.ContainsFunc(i.Why, saysSo)
}

// addMissingNoteCodes derives the codes of the notes from their text. Releases up to f96a5876 stored only the text.
func (p *Plan) addMissingNoteCodes() {
	if len(p.NoteCodes) != len(p.Notes) {
		p.NoteCodes = lists.Map(p.Notes, words.CodeOfOldNote)
	}
}
