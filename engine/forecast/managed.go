package forecast

import (
	"slices"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/words"
)

// checkManaged finds an edit of a property that only a deployment controller or a cluster may change. The property must be managed
// both before and after the update, because the same update may switch a service to another controller.
func (f *forecaster) checkManaged(r *row) {
	if r.schema == nil {
		return
	}
	for _, managed := range r.schema.ManagedProperties {
		if managed.RejectsEdits == "" {
			continue
		}
		before := managed.Paths(f.paramsBefore(r), nil)
		after := managed.Paths(f.paramsAfter(r), nil)
		for _, e := range r.edits {
			isManaged := slices.Contains(before, value.Path(e.name)) && slices.Contains(after, value.Path(e.name))
			isRemoved := !e.after.IsSet()
			switch {
			case !e.isProperty || !isManaged:
			case e.sure && managed.RejectsEdits == resource.Yes:
				r.fail(words.FailsManaged.With(e.name, managed.To))
			case !isRemoved: // Removing the property is the fix that the message suggests.
				r.mayFail(words.ForecastManaged.With(e.name, managed.To))
			}
		}
	}
}
