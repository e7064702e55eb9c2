package resource

import (
	"context"

	"reclaim/engine/model/value"
)

// A Setting describes a type whose object is the one value that its parent or its Region has, although the service
// assigns an ID. A create overwrites that value, whoever has set it, so the engine reads the value first (S5).
type Setting struct {
	// Value is the param that has the value. The setting is unset if a read lacks that param.
	Value string
	// Parent is the param with the parent's ID, which is also the ID under which the setting can be read. It is "" for
	// a setting of the Region, which can be read under any ID.
	Parent string

	// These are set only for a setting of the Region.

	// Target returns the object that a value refers to. A value whose target is deleted may be overwritten.
	Target func(value string) Object
	// SetCommand returns the arguments of an AWS CLI command that sets a value.
	SetCommand func(value string) []string
}

// OfRegion reports whether a type has a setting of the Region. s may be nil.
func (s *Setting) OfRegion() bool { return s != nil && s.Parent == "" }

// OfParent reports whether a type has a setting of a parent. s may be nil.
func (s *Setting) OfParent() bool { return s != nil && s.Parent != "" }

// A Slot describes a type of which a parent or a Region has only one object, as a load balancer has one web ACL. A create
// silently displaces that object, and unlike a Setting, Cloud Control cannot say whether there is one (S5).
type Slot struct {
	// Parent is the param with the parent's ID or ARN. It is "" for a slot of the Region.
	Parent string
	// IsAssociation is set if another value is another object, so that it can only be removed, and not taken over.
	IsAssociation bool
}

// A SlotReader is a Provider that can ask the service what is in a Slot.
type SlotReader interface {
	// Occupant returns the key of the object in the slot that params ask for. It is nil if the slot is empty, or has the
	// service's default.
	Occupant(ctx context.Context, params value.Map) (Key, error)
}
