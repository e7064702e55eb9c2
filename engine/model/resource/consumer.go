package resource

import (
	"slices"

	"reclaim/engine/model/value"
)

// Consumer describes a type whose objects are needed to process the messages of a queue, topic, stream or bus.
type Consumer struct {
	// Source is the param that identifies where the messages come from. It is "" for a type that is no consumer.
	Source string
	// When reports whether an object with these params is a consumer. It is nil if every object of the type is one.
	When func(params value.Map) bool
	// Starts has the paths that say where a new object starts to read. An object that sets one has a position in a stream.
	Starts []value.Path
}

// Always reports whether every object of the type is a consumer.
func (c Consumer) Always() bool { return c.Source != "" && c.When == nil }

// Applies reports whether an object with these params is a consumer.
func (c Consumer) Applies(params value.Map) bool {
	return c.Always() || (c.When != nil && c.When(params))
}

// HasPosition reports whether an object with these params remembers how far it has read a stream.
func (c Consumer) HasPosition(params value.Map) bool {
	return slices.ContainsFunc(c.Starts, func(path value.Path) bool { return !value.OfMap(params).At(path).IsNil() })
}
