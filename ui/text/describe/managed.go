package describe

import (
	"reclaim/engine/diff"
	"reclaim/engine/model/action"
	"reclaim/engine/plan"
	"reclaim/engine/support/lists"
)

// Managed lists the template's settings that something else has moved, and that a deploy leaves alone.
func Managed(fields []diff.Field) []*diff.Field {
	return lists.Where(fields, func(f *diff.Field) bool {
		moved := IsSet(f.Observed) && Value(f.Observed) != Value(f.Desired)
		return f.ManagedBy != "" && !f.Folded && moved && !f.IsKept()
	})
}

// LeftAlone is Managed for an item. A replacement leaves nothing alone, since the new object starts with the template's values.
func LeftAlone(it *plan.Item) []*diff.Field {
	if it.Action == action.Replace {
		return nil
	}
	return Managed(it.Fields)
}

// ManagedBy says what moves a field, and to what if that is short: "managed by auto scaling: 12 now, 1 in the template".
func ManagedBy(f *diff.Field) string {
	text := "managed by " + f.ManagedBy
	now := Value(f.Observed)
	template := Value(f.Desired)
	if !isShort(now) || !isShort(template) {
		return text
	}
	return text + ": " + now + " now, " + template + " in the template"
}
