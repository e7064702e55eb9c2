package resource

import (
	"strconv"

	"reclaim/engine/model/value"
)

// A KeptLimit is a limit on traffic, such as a throttle, that stays in force if an update leaves it out.
type KeptLimit struct {
	// In is the path of the object that has the limit, or of a collection of such objects. It is "" for a top-level param.
	In   value.Path
	Name string
	// Entries returns the objects of a collection by what identifies them. The limit of a removed object goes with it.
	// Entries is nil if In is no collection.
	Entries func(collection value.Value) value.Map
	// Default is the limit of an object that never had one.
	Default int
}

// Path returns where the limit is, without the keys of a collection.
func (l KeptLimit) Path() value.Path { return l.In.Child(l.Name) }

// IsDropped reports whether the desired params leave out a deployed limit that is in force, and is not the default.
func (l KeptLimit) IsDropped(desired, deployed, live value.Map) bool {
	wasSet := l.holdersIn(deployed)
	inForce := l.holdersIn(live)
	for key, holder := range l.holdersIn(desired) {
		isLeftOut := holder.Kind() != value.Unknown && holder.Get(l.Name).IsNil() && !wasSet[key].Get(l.Name).IsNil()
		limit, err := strconv.ParseFloat(inForce[key].Get(l.Name).Reveal(), 64)
		if isLeftOut && err == nil && limit != float64(l.Default) {
			return true
		}
	}
	return false
}

// holdersIn returns the objects that may have the limit.
func (l KeptLimit) holdersIn(params value.Map) value.Map {
	at := value.OfMap(params).At(l.In)
	if l.Entries == nil {
		return value.Map{"": at}
	}
	return l.Entries(at)
}
