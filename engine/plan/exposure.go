package plan

import (
	"slices"

	"reclaim/engine/model/exposure"
)

// OpensAccess reports whether the item is known to open access or to switch a protection off. False proves nothing.
func (i *Item) OpensAccess() bool { return slices.ContainsFunc(i.Access, exposure.Change.Opens) }
