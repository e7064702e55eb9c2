package recovery

import (
	"slices"

	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
)

// A child without tags, such as an API's method, may take several calls, and its handler deletes nothing if a later
// call fails. The parent can have tags, and stands in for the child.

// findParent sets e.OwnParent if a record of the same stack proves that the parent of an untaggable child is ours.
func findParent(v record.View, e *Evidence) error {
	e.OwnParent = false
	isNamedChild := e.Schema != nil && e.Schema.Identity == resource.Named && !e.Schema.Taggable()
	if !isNamedChild || e.Record.Intent == nil || len(e.Record.Intent.Key) < 2 {
		return nil
	}
	records, _, err := v.Records(e.Record.Stack)
	e.OwnParent = slices.ContainsFunc(records, func(r record.Record) bool {
		return provesOwnership(&r) && isWithin(e.Record.Intent.Key, r.Key)
	})
	return err
}

// isWithin reports whether a child's key has all parts of a parent's key, and more.
func isWithin(child, parent resource.Key) bool {
	for part, text := range parent {
		if child[part] != text {
			return false
		}
	}
	return len(parent) > 0 && len(parent) < len(child)
}

// isOwnChild reports whether our failed create has left an object: the object is new, and is at our key inside a parent
// of ours. A request that met another object, or that is known to have left nothing, has made none.
func (q *inquiry) isOwnChild(o *object) bool {
	if !q.OwnParent || !q.answer.failed() {
		return false
	}
	metAnother := resource.ConflictOf(q.answer.Err) != "" || resource.Is(q.answer.Err, resource.Busy)
	isNew := q.absentBefore() && o.Key.Equal(q.intent.Key)
	mayHaveLeftIt := q.Record.Intent.MaybeExecuted() && q.intent.MaybeExecuted()
	return isNew && o.claim == nil && !metAnother && mayHaveLeftIt
}
