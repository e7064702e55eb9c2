package resource

import "reclaim/engine/model/value"

// Consumer describes a type whose objects are needed to process the messages of a queue, topic, stream or bus.
type Consumer struct {
	// Source is the param that identifies where the messages come from. It is "" for a type that is no consumer.
	Source string
	// When reports whether an object with these params is a consumer. It is nil if every object of the type is one.
	When func(params value.Map) bool
}

// Always reports whether every object of the type is a consumer.
func (c Consumer) Always() bool { return c.Source != "" && c.When == nil }

// Applies reports whether an object with these params is a consumer.
func (c Consumer) Applies(params value.Map) bool {
	return c.Always() || (c.When != nil && c.When(params))
}
