package plan

import (
	"slices"

	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// showsUnnamedHotfix is for the plans of earlier releases, which say that they overwrite a hotfix, but not which one.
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
