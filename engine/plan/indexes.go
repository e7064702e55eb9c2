package plan

import (
	"slices"

	"reclaim/engine/diff"
	"reclaim/engine/model/action"
	"reclaim/engine/model/resource"
	"reclaim/engine/support/lists"
)

// IndexEdits returns the names of the indexes that an item adds to an existing table, and of those that it drops.
func (i *Item) IndexEdits() (added, dropped []string) {
	if i.Intended() != action.Update && i.Action != action.Wait {
		return nil, nil
	}
	var live, desired []string
	for _, f := range lists.Filter(i.Fields, diff.Field.Changes) {
		if f.Path.Top() == resource.IndexesParam {
			live = append(live, resource.IndexNames(f.Observed)...)
			desired = append(desired, resource.IndexNames(f.Desired)...)
		}
	}
	added = lists.Filter(desired, func(name string) bool { return !slices.Contains(live, name) })
	dropped = lists.Filter(live, func(name string) bool { return !slices.Contains(desired, name) })
	return added, dropped
}

// DropsIndex reports whether an item removes an index from a table that stays.
func (i *Item) DropsIndex() bool {
	_, dropped := i.IndexEdits()
	return len(dropped) > 0
}
