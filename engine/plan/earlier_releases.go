package plan

import (
	"maps"
	"slices"

	"reclaim/engine/diff"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// showsUnnamedHotfix reports whether the item warns that it overwrites a hotfix, but lacks the SeenHotfix entry that
// identifies the hotfix. Only plans saved by earlier Reclaim versions have such items.
func (i *Item) showsUnnamedHotfix() bool {
	saysSo := func(why words.Message) bool {
		return why.Code == words.OverwritesRelease || why.Code == words.UndoesRelease
	}
	return i.Seen[SeenHotfix] == "" && slices.ContainsFunc(i.Why, saysSo)
}

// addMissingNoteCodes derives NoteCodes from the text of Notes. Reclaim versions up to f96a5876 stored only the text.
func (p *Plan) addMissingNoteCodes() {
	if len(p.NoteCodes) != len(p.Notes) {
		p.NoteCodes = lists.Map(p.Notes, words.CodeOfOldNote)
	}
}

// withoutNewIdentity returns now without its object's identity, if the plan saw an object that had none. Versions up to
// 0.2 did not read the ID of a global table. If the record has an identity, every decision still compares with that.
func withoutNewIdentity(planned, now *Item) (_ *Item, isNew bool) {
	sawNoIdentity := planned.Seen[SeenObject] != "" && planned.Seen[SeenIdentity] == ""
	if !sawNoIdentity || now.Seen[SeenIdentity] == "" {
		return now, false
	}
	anonymous := *now
	anonymous.Seen = maps.Clone(now.Seen)
	delete(anonymous.Seen, SeenIdentity)
	return &anonymous, true
}

// becameSecret reports whether the later decision hashes a template value that the plan has in plain text. The live
// value may be hashed in both items although their input hashes differ: version 0.2 masked a NoEcho value in a state
// machine's definition only after it had computed the input hash.
func becameSecret(planned, now *Item) bool {
	return slices.ContainsFunc(now.Fields, func(f diff.Field) bool {
		wasPlain := func(old diff.Field) bool { return old.Path == f.Path && !old.Desired.Sensitive() }
		return f.Desired.Sensitive() && slices.ContainsFunc(planned.Fields, wasPlain)
	})
}
