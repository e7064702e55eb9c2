package describe

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"unicode"

	"reclaim/engine/model/action"
	"reclaim/engine/model/value"
	"reclaim/engine/plan"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// This file gives one row, a fold, to resources that have the same change:
//
//	~  19 log groups   retention 1 → 30 days
//	~  20 roles        + tag cost=42
//	+  60 log groups   new, identical except for the name
//
// Start at foldEqual. A tag edit that many resources share is "widespread", and is folded across types. If a function
// also gets more memory, its own row then says only that, and the fold adds "also in 1 other row".

// minEqual is how many equal changes it takes to make a fold. Fewer are easier to read by name, and may be separate
// edits.
const minEqual = 3

// foldEqual folds the resources that have the same change, in whichever stack. One that needs its own approval always has its own
// row, unless that approval is only the one of its held release.
func foldEqual(entries []*Entry, tags map[string]bool) []*Entry {
	candidates := lists.Filter(entries, func(e *Entry) bool {
		it := e.Item()
		createsOrUpdates := it.Action == action.Create || it.Action == action.Update
		return !e.standsAlone() && ((it.WithoutHold().NeedsOnlyYes() && createsOrUpdates) || e.onlyRetags(tags))
	})
	var folds []*Entry
	for _, same := range lists.GroupBy(candidates, func(e *Entry) sameChange { return e.changeKey(tags) }) {
		if len(same) >= minEqual {
			folds = append(folds, equalEntry(same))
		}
	}
	return replaceByFolds(entries, folds)
}

func equalEntry(same []*Entry) *Entry {
	// The row describes the first update. A new tag also replaces some revisions, but those are the exception.
	first := same[max(slices.IndexFunc(same, func(e *Entry) bool { return e.Item().Action == action.Update }), 0)]
	it := first.Item()
	fold := newFold(SameChange, "like "+same[0].Key, same)
	fold.Sign = first.Sign
	fold.Name = Nouns(len(same), it.Type)
	if slices.ContainsFunc(same, func(e *Entry) bool { return e.Item().Type != it.Type }) {
		fold.Name = words.Count(len(same), "resource")
	}
	fold.Label = fold.Name
	fold.Change = first.Change
	fold.edits = first.edits
	fold.nameRemainingWork()
	if it.Action == action.Create {
		fold.Change = cmp.Or(words.Join(": ", it.Why.Row(), first.accessRow()), "new, identical except for the name")
	}
	return fold
}

// sameChange is what the resources of one fold have in common.
type sameChange struct {
	release string // of a held change
	typ     string
	action  action.Kind
	class   Class
	why     string
	stem    string // a new resource's name without digits, so that Shard1 and Shard2 fold, but not Mails and Jobs
	values  string // a hash of whole values, since two rows can read the same and hide different changes
}

func (e *Entry) changeKey(tags map[string]bool) sameChange {
	if e.onlyRetags(tags) {
		return sameChange{values: e.tags}
	}
	it := e.Item()
	key := sameChange{typ: it.Type, action: it.Action, class: e.Class, why: it.Why.String() + e.edits.consequence}
	if it.IsHeld() {
		key.release = strings.Join(it.HoldWords(), ",")
	}
	if it.Action == action.Create {
		digest := value.DigestMap(withoutOwnName(it))
		key.values = string(digest[:])
		key.stem = strings.Join(strings.FieldsFunc(e.Name, unicode.IsDigit), "")
		return key
	}
	var values []byte
	for _, c := range slices.Concat(e.changes, BlockedFields(it.Fields)) {
		old, new := c.sides()
		values = fmt.Appendf(values, "%q %t %x %x", c.Field.Path, c.Drift, value.Digest(old), value.Digest(new))
	}
	key.values = string(values)
	return key
}

// withoutOwnName returns the settings of a create, other than those that name it.
func withoutOwnName(it *plan.Item) value.Map {
	settings := value.Map{}
	for name, v := range it.Desired {
		text, _ := v.Str()
		isName := text != "" && (text == it.Physical || text == it.Name)
		if !isName {
			settings[name] = v
		}
	}
	return settings
}

func (c Change) isTagEdit() bool {
	return strings.HasSuffix(c.Field.Path.Top(), "Tags") && !c.Drift && len(c.Field.Follows) == 0
}

// tagEdit returns a key that is equal for resources whose tags change alike, however their types spell tags. It is ""
// if no tag changes.
func tagEdit(changes []Change) string {
	var edits []string
	for _, c := range lists.Filter(changes, Change.isTagEdit) {
		old, new := c.sides()
		if !IsSet(old) {
			old = value.Value{}
		}
		edits = append(edits, fmt.Sprintf("%q %x %x", c.Row, value.Digest(old), value.Digest(new)))
	}
	slices.Sort(edits)
	return strings.Join(edits, " ")
}

// widespreadTags returns the edits of tags that so many resources have that they are one edit of the app.
func widespreadTags(resources []*Entry) map[string]bool {
	widespread := map[string]bool{}
	counts := map[string]int{}
	for _, e := range resources {
		counts[e.tags]++
		if e.tags != "" && counts[e.tags] >= minEqual {
			widespread[e.tags] = true
		}
	}
	return widespread
}

// mentionTagsOnce leaves a widespread edit of tags to the fold of the resources that have no other edit. The other rows
// then have room for their own values, and only their diffs show the tags.
func mentionTagsOnce(rows []*Entry, tags map[string]bool) {
	for _, fold := range rows {
		if fold.Kind != SameChange || !fold.Entries[0].onlyRetags(tags) {
			continue
		}
		shared := fold.Entries[0].tags
		others := lists.Filter(rows, func(row *Entry) bool { return row.Resources()[0].tags == shared && row.hasEditBesideTags() })
		for _, row := range others {
			row.omitTags()
			for _, e := range row.Resources() {
				if e.tags == shared && e.hasEditBesideTags() {
					e.omitTags()
				}
			}
		}
		if len(others) > 0 {
			fold.Change += "; also in " + words.Count(len(others), "other row")
		}
	}
}

func (e *Entry) hasEditBesideTags() bool {
	return slices.ContainsFunc(e.edits.list, func(m mention) bool { return !m.isOfTag })
}

func (e *Entry) omitTags() {
	edits := e.edits
	edits.list = lists.Filter(edits.list, func(m mention) bool { return !m.isOfTag })
	e.setEdits(edits)
	e.omitsTags = true
}

// onlyRetags reports whether a widespread edit of tags is all that happens to a resource.
func (e *Entry) onlyRetags(tags map[string]bool) bool {
	onlyTags := !slices.ContainsFunc(e.changes, func(c Change) bool { return !c.isTagEdit() })
	return onlyTags && e.isPlainChange() && tags[e.tags]
}

// isPlainChange reports whether a resource's changed settings say all that happens to it.
func (e *Entry) isPlainChange() bool {
	it := e.Item()
	inPlace := it.Action == action.Update && len(it.Why.Without(words.ChangesSettings, words.KnownLater)) == 0
	newRevision := it.Action == action.Replace && it.Superseded
	return e.Kind == OneResource && e.Class == Ordinary && e.Unreadable == 0 && (inPlace || newRevision)
}
