package resource

import (
	"context"

	"reclaim/engine/model/value"
)

// A SideEffecter is a Provider whose calls may also change other objects. For example, a security group's first egress
// rule replaces the default rule. A provider must report every such effect, or plans will not show it.
type SideEffecter interface {
	// SideEffects returns what a create, an update and a delete would also change. It only reads.
	// If a read fails, it returns the effects that the read could have ruled out.
	SideEffects(ctx context.Context, w Work) []SideEffect
}

// Work is the input of SideEffects: a resource's desired, recorded and live state.
type Work struct {
	Desired  value.Map    // nil if the resource is to be removed; parts may be unknown
	Recorded value.Map    // nil if nothing is recorded
	Observed *Observation // nil if there is no object
	// Successor is as in Delete.
	Successor *Successor
	// Owes reports whether any resource still owes a side effect to the object with a physical ID; see
	// SideEffect.MayFollow. It may be nil.
	Owes func(physical string) bool
	// Restore is what SideEffect.Revokes has taken away, if the update or the delete is to bring it back.
	Restore []string
}

// IsOwed reports whether an unfinished write still owes a side effect to an object.
func (w Work) IsOwed(physical string) bool { return w.Owes != nil && w.Owes(physical) }

// Occasion says whether a create, an update or a delete causes a side effect.
type Occasion int

const (
	WithCreate Occasion = iota
	WithUpdate
	WithDelete
)

// SideEffect is a change that a resource's call makes in addition to the declared change.
type SideEffect struct {
	With  Occasion
	Param string // an update has the effect only if it writes this param; "" for any update
	Does  string // "revokes the default outbound rule of sg-1"
	// Stays describes what remains of the effect after a rollback. It is "" if a rollback undoes the effect.
	Stays string
	// Revokes has the address ranges of the default rules that the effect revokes; see Work.Restore.
	Revokes []string
	// Routine is set if the effect is the purpose of the type. A plan then lists the effect only among the calls.
	Routine bool
	// AsDeclared has the params with which the resource could itself declare what the effect removes. It may be nil.
	AsDeclared value.Map
	// Restores has the params that would declare each thing which the effect brings back; see Work.Restore.
	Restores []value.Map
	// MayFollow is the physical ID of the affected object, if the effect should follow the declared change. The engine
	// then records that the effect is owed, and sets Create.Owed or Change.Owed until a write has finished.
	MayFollow string

	// The engine uses On and Removes to decide whether to suppress the effect; see Create.Spare.

	On      *Host    // the object that it changes, if that is not the resource's own
	Removes []Object // the removed objects that a template could declare as resources
}

// Host is another object that a side effect changes. The effect is suppressed unless the store has a record of the host.
type Host struct {
	Object
	Within *Object // the host's container, such as a default group's VPC; its owner also owns the host
	// Unless is a param of the host. If the host's template sets that param, the effect is suppressed.
	Unless string
	// Otherwise replaces SideEffect.Does if the store does not own the host, as in "leaves the default rule of sg-1".
	Otherwise string
	// Defeats is set if a read has shown that the declared change achieves nothing without the effect.
	Defeats bool
}

// Object names one object of a type.
type Object struct {
	Type string
	Key  Key         // nil while it is not known
	Name value.Value // the value that refers to the object; it shows what an unknown key depends on
}
