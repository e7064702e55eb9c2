package describe

import (
	"cmp"
	"fmt"
	"maps"
	"slices"

	"reclaim/engine/model/action"
	"reclaim/engine/model/value"
	"reclaim/engine/plan"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// Class sorts a plan's items by how much they can hurt.
type Class int

// The classes, in the order in which they are shown.
const (
	LosesData Class = iota
	Deletes         // or replaces
	Blocked
	TakesOver // needs any other approval of its own
	UndoesDrift
	Wider
	Ordinary
	Unchanged
)

// Title is the heading of the class.
func (c Class) Title() string {
	return [...]string{
		"LOSES DATA", "DELETES OR REPLACES", "BLOCKED", "TAKES OVER",
		"UNDOES WHAT SOMEBODY CHANGED", "WIDER PERMISSIONS", "ORDINARY", "DOES NOT CHANGE",
	}[c]
}

// ClassOf is the first class that fits the item. From UndoesDrift on, --yes approves it.
func ClassOf(it *plan.Item) Class { return classOf(it, rowChanges(it)) }

func classOf(it *plan.Item, changes []Change) Class {
	switch {
	case it.Action == action.Noop:
		return Unchanged
	case it.Action == action.Blocked:
		return Blocked
	case slices.Contains(it.Needs, plan.GrantDataLoss):
		return LosesData
	case it.Action == action.Replace || slices.Contains(it.Needs, plan.GrantReplace) || slices.Contains(it.Needs, plan.GrantDelete):
		return Deletes
	case slices.ContainsFunc(it.Needs, func(g plan.Grant) bool { return g != plan.GrantChange }):
		return TakesOver
	case it.Why.Has(words.DeletedOutside) || slices.ContainsFunc(changes, func(c Change) bool { return c.Drift }):
		return UndoesDrift
	case slices.ContainsFunc(changes, func(c Change) bool { return c.Wider != "" }):
		return Wider
	}
	return Ordinary
}

// Group is one row of a plan: one item, or several with the same change.
type Group struct {
	Class Class
	Items []*plan.Item
	Sign  string
	Name  string // the logical ID, or "4 roles"
	Noun  string
	Row   string
}

// IDs returns the logical IDs of the group.
func (g Group) IDs() []string { return lists.Map(g.Items, func(it *plan.Item) string { return it.ID }) }

// Members returns one row for each item of the group.
func (g Group) Members() (rows []Group) {
	for _, it := range g.Items {
		rows = append(rows, Group{g.Class, []*plan.Item{it}, g.Sign, it.ID, g.Noun, Row(it)})
	}
	return rows
}

// minGroup is how many equal items of an action make one row. A few creates are easier to read by name.
var minGroup = map[action.Kind]int{action.Update: 2, action.Create: 4}

// Groups returns a plan's rows by class, each class in plan order. An item that needs its own approval always has its own row.
func Groups(items []plan.Item) []Group {
	rows, keys := make([]Group, len(items)), make([]string, len(items))
	equal := map[string][]*plan.Item{}
	for i := range items {
		it := &items[i]
		changes := rowChanges(it)
		rows[i] = Group{classOf(it, changes), []*plan.Item{it}, Sign(it), it.ID, words.Noun(it.Type), row(it, changes)}
		if rows[i].Class >= UndoesDrift && minGroup[it.Action] > 0 && !it.MayBeReplaced() {
			keys[i] = groupKey(it, changes)
			equal[keys[i]] = append(equal[keys[i]], it)
		}
	}
	var byClass [Unchanged + 1][]Group
	for i, g := range rows {
		if it, same := g.Items[0], equal[keys[i]]; len(same) > 0 && len(same) >= minGroup[it.Action] {
			if same[0] != it {
				continue
			}
			g.Items, g.Name = same, words.Nouns(len(same), it.Type)
			if it.Action == action.Create {
				g.Row = cmp.Or(words.Join(": ", it.Why.Row(), changesRow(rowChanges(it))), "new, equal but for the name")
			}
		}
		byClass[g.Class] = append(byClass[g.Class], g)
	}
	return slices.Concat(byClass[:]...)
}

// groupKey hashes whole values, since two rows can read the same and hide different changes.
func groupKey(it *plan.Item, changes []Change) string {
	key := fmt.Appendf(nil, "%s %s %q", it.Type, it.Action, it.Why.String())
	if it.Action == action.Create {
		settings := maps.Clone(it.Desired)
		maps.DeleteFunc(settings, func(name string, _ value.Value) bool {
			text := it.Desired.Text(name)
			return text != "" && (text == it.Physical || text == it.Name)
		})
		return string(fmt.Appendf(key, "%x", value.DigestMap(settings)))
	}
	for _, c := range slices.Concat(changes, BlockedFields(it.Fields)) {
		old, new := sides(c.Field)
		key = fmt.Appendf(key, "%q %t %x %x", c.Field.Path, c.Drift, value.Digest(old), value.Digest(new))
	}
	return string(key)
}
