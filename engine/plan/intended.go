package plan

import (
	"reclaim/engine/model/action"
	"reclaim/engine/model/record"
)

// Intended returns the item's action, or the one that the template asks for if the item is blocked.
func (i *Item) Intended() action.Kind {
	retained := i.PolicyDelete == record.PolicyRetain || i.PolicyDelete == record.PolicyRetainOnCreate
	switch {
	case i.Action != action.Blocked:
		return i.Action
	case i.Removal && retained:
		return action.Retain
	case i.Removal:
		return action.Delete
	case i.Order != "" || len(i.Cause) > 0:
		return action.Replace
	case i.Status == "" || i.Status == record.Creating:
		return action.Create
	}
	return action.Update
}
