package describe

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"reclaim/engine/model/action"
	"reclaim/engine/model/value"
	"reclaim/engine/plan"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// newFold makes an entry of several. It has the class of the most dangerous one.
func newFold(kind EntryKind, key string, parts []*Entry) *Entry {
	fold := &Entry{Kind: kind, Key: key, Class: Unchanged, Sign: parts[0].Sign, Entries: parts}
	for _, e := range parts {
		fold.Class = min(fold.Class, e.Class)
		fold.Items = append(fold.Items, e.Items...)
		fold.Unverified += e.Unverified
		fold.Unreadable += e.Unreadable
	}
	return fold
}

// standsAlone reports whether an entry has something to say that a fold's row would hide.
func (e *Entry) standsAlone() bool {
	inChain := e.Followers != nil || len(e.Causes) > 0
	return e.Kind != OneResource || inChain || e.Items[0].MayBeReplaced() || len(sideEffects(e.Items[0])) > 0
}

// replaceByFolds puts each fold in the place of the first of its resources, and drops the others.
func replaceByFolds(entries, folds []*Entry) (out []*Entry) {
	if len(folds) == 0 {
		return entries
	}
	foldOf := map[*Entry]*Entry{}
	for _, fold := range folds {
		for _, e := range fold.Resources() {
			foldOf[e] = fold
		}
	}
	placed := map[*Entry]bool{}
	for _, e := range entries {
		if shown := cmp.Or(foldOf[e], e); !placed[shown] {
			placed[shown] = true
			out = append(out, shown)
		}
	}
	return out
}

// foldConstructs folds the creates of each construct, and its deletes. What loses data or is blocked keeps its own row.
func (r *Review) foldConstructs(entries []*Entry) []*Entry {
	isCreate := func(e *Entry) bool {
		return e.Items[0].Action == action.Create && e.Class != UndoesDrift && e.Items[0].NeedsOnlyYes()
	}
	isDelete := func(e *Entry) bool {
		it := e.Items[0]
		harmless := it.Loss == "" && slices.Equal(it.Needs, []plan.Grant{plan.GrantDelete})
		return e.Class == Deletes && it.Action == action.Delete && harmless
	}
	var folds []*Entry
	for _, matches := range []func(*Entry) bool{isCreate, isDelete} {
		alike := lists.Filter(entries, func(e *Entry) bool { return matches(e) && !e.standsAlone() })
		for _, c := range Constructs(alike, func(e *Entry) string { return r.Names.Path(e.Items[0].ID) }) {
			if len(c.Parts) > 0 {
				folds = append(folds, r.constructEntry(c))
			}
		}
	}
	return replaceByFolds(entries, folds)
}

func (r *Review) constructEntry(c Construct[*Entry]) *Entry {
	e := c.Things[0]
	if len(c.Parts) > 0 {
		e = newFold(OneConstruct, e.Sign+" "+c.Path, lists.Map(c.Parts, r.constructEntry))
		e.Name = c.Path
		e.Noun = words.Count(len(e.Items), "resource")
		e.Change = r.constructSummary(e.Resources())
	}
	e.Label = c.Label
	return e
}

// constructSummary says what a construct opens, what its main settings are, and what it has.
func (r *Review) constructSummary(parts []*Entry) string {
	var opened, main string
	for _, e := range parts {
		if opened == "" {
			opened = AccessRow(e.Items[0], r.Names.Of)
		}
		if main == "" {
			main = gist(e.Items[0], mainParams)
		}
	}
	byType := lists.GroupBy(parts, func(e *Entry) string { return e.Noun })
	// The construct's own resource says best what it is. After it come the types of which it has most.
	others := byType
	if parts[0].Label == itself {
		others = byType[1:]
	}
	slices.SortStableFunc(others, func(a, b []*Entry) int { return cmp.Compare(len(b), len(a)) })
	counts := lists.Map(byType, func(same []*Entry) string {
		return strings.TrimPrefix(Nouns(len(same), same[0].Items[0].Type), "1 ")
	})
	return words.Join("; ", opened, main, strings.Join(counts, ", "))
}

// minEqual is how many equal items of an action make one row. A few creates are easier to read by name.
var minEqual = map[action.Kind]int{action.Update: 2, action.Create: 4}

// foldEqual folds the resources that have the same change. One that needs its own approval always has its own row.
func (r *Review) foldEqual(entries []*Entry) []*Entry {
	candidates := lists.Filter(entries, func(e *Entry) bool {
		return !e.standsAlone() && e.Items[0].NeedsOnlyYes() && minEqual[e.Items[0].Action] > 0
	})
	var folds []*Entry
	for _, same := range lists.GroupBy(candidates, changeKey) {
		first := same[0]
		it := first.Items[0]
		if len(same) < minEqual[it.Action] {
			continue
		}
		fold := newFold(SameChange, "like "+first.Key, same)
		fold.Name = Nouns(len(same), it.Type)
		fold.Label = fold.Name
		fold.Noun = first.Noun
		fold.Change = first.Change
		if it.Action == action.Create {
			fold.Change = cmp.Or(words.Join(": ", it.Why.Row(), AccessRow(it, r.Names.Of)), "new, equal but for the name")
		}
		folds = append(folds, fold)
	}
	return replaceByFolds(entries, folds)
}

// sameChange is what the resources of one fold have in common.
type sameChange struct {
	typ    string
	action action.Kind
	class  Class
	why    string
	values string // a hash of whole values, since two rows can read the same and hide different changes
}

func changeKey(e *Entry) sameChange {
	it := e.Items[0]
	key := sameChange{typ: it.Type, action: it.Action, class: e.Class, why: it.Why.String()}
	if it.Action == action.Create {
		digest := value.DigestMap(withoutOwnName(it))
		key.values = string(digest[:])
		return key
	}
	var values []byte
	for _, c := range slices.Concat(e.changes, BlockedFields(it.Fields)) {
		old, new := sides(c.Field)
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
		if isName := text != "" && (text == it.Physical || text == it.Name); !isName {
			settings[name] = v
		}
	}
	return settings
}
