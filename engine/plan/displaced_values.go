package plan

import (
	"reclaim/engine/model/value"
	"reclaim/engine/words"
)

// Displacement has the fields of an Item about the properties that a release adds. AWS often keeps such a value when an
// update removes the property again, so going back sends what AWS showed before (S24).
type Displacement struct {
	// Displaces has, by path, what AWS showed where the update adds a property. It is null if there is nothing to send back.
	Displaces value.Map `json:"displaces,omitempty"`
	// Reinstates has the values from an undone release's Displaces that the item puts back. The record does not get them.
	Reinstates value.Map `json:"reinstates,omitempty"`
	// RestoredBy is set if the item only removes a property, while the rollback of this run would reinstate its earlier value.
	RestoredBy string `json:"restoredBy,omitempty"`
	// StaysLive has the paths at which a rollback is known in advance to leave the release's value.
	StaysLive []value.Path `json:"staysLive,omitempty"`
}

// LeavesValues reports whether the item is of a rollback that cannot take back a property of the release.
func (i *Item) LeavesValues() bool { return len(i.StaysLive) > 0 }

// WhyValuesStay returns the note about the item's StaysLive.
func (i *Item) WhyValuesStay() words.Message {
	return words.RollbackPropertyStays.With(i.ID, JoinPaths(i.StaysLive))
}
