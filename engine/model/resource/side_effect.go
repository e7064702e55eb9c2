package resource

import (
	"context"

	"reclaim/engine/model/value"
)

// A SideEffecter is a Provider whose calls may change something beside their own resource, as a group's first outbound rule
// takes the place of its default rule. Every such call must be named here, because only then does a plan show it.
type SideEffecter interface {
	// SideEffects returns what a create, an update and a delete would also change. It only reads.
	// If a read fails, it returns the effects that the read could have ruled out.
	SideEffects(ctx context.Context, w Work) []SideEffect
}

// Work is a resource whose side effects are sought.
type Work struct {
	Desired  value.Map    // nil if the resource is to be removed; parts may be unknown
	Recorded value.Map    // nil if nothing is recorded
	Observed *Observation // nil if there is no object
	// Successor is as in Delete.
	Successor *Successor
}

// Occasion says with which of a resource's changes a side effect comes.
type Occasion int

const (
	WithCreate Occasion = iota
	WithUpdate
	WithDelete
)

// SideEffect is one change beside a resource's own.
type SideEffect struct {
	With  Occasion
	Param string // an update has the effect only if it writes this param; "" for any update
	Does  string // "revokes the default outbound rule of sg-1"
	// Stays is the sentence for what a rollback leaves of the effect. It is "" if a rollback undoes it.
	Stays string
	// Routine is set if the effect is what the type is for, so that a plan lists it only with the calls.
	Routine bool
	// AsDeclared are the params by which the resource itself would declare what the effect takes away. They may be nil.
	AsDeclared value.Map

	// The engine withholds an effect by the next two: see Create.Spare.

	On      *Host    // the object that it changes, if that is not the resource's own
	Removes []Object // what it takes away, where a template could declare that as a resource
}

// Host is another object that a side effect changes. The effect is withheld unless a record of the store has that object.
type Host struct {
	Object
	Within *Object // the object that it is a built-in part of, as a default group is of its VPC; whoever has that has the host
	// Unless names a param of the host. If its template sets that, it says itself what the host has, and the effect is withheld.
	Unless string
	// Otherwise takes the place of Does if the host is somebody else's, and says what that leaves: "leaves the default rule of sg-1".
	Otherwise string
}

// Object names one object of a type.
type Object struct {
	Type string
	Key  Key         // nil while it is not known
	Name value.Value // the param that names it, which says what an unknown key waits for
}
