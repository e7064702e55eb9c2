package pass

import (
	"fmt"
	"slices"

	"reclaim/engine/model/names"
	"reclaim/engine/model/record"
	"reclaim/engine/state"
)

// StackGuards holds one stack's guards during planning. Stored comes from earlier runs, and Given from the
// configuration. Wanted is the result of applying Given to Stored, and Lifted lists the stored guards that this
// removes.
type StackGuards struct {
	Stored, Wanted, Lifted record.Guards
	Given                  record.Guards
	Unwatched              *record.Run // see record.Unwatched
	// Records are the stack's records before the plan's moves.
	Records []record.Record
}

// ReadGuards loads a stack's stored guards, and compares them with the configured ones.
func (d *Draft) ReadGuards(stack *state.Stack) (*StackGuards, error) {
	runs, err := stack.Runs()
	if err != nil {
		return nil, fmt.Errorf("read the guards of %s: %w", stack.ID, err)
	}
	var given record.GivenGuards
	if d.Env.Guards != nil {
		given, err = d.Env.Guards(stack.ID)
	}
	g := &StackGuards{Stored: record.StoredGuards(runs), Given: given.Guards, Unwatched: record.Unwatched(runs), Records: stack.Records()}
	g.Wanted, g.Lifted = given.Apply(g.Stored)
	return g, err
}

// Never looks up the guards under never: that match a resource. It returns those that remain configured, and those that
// were removed from reclaim.yaml but are still in force.
type Never func(id, typ string, keys ...record.GuardKey) (staying, lifted record.Guards)

// Never returns the lookup for this stack's never guards. It also matches the recorded names, because a new construct
// path would otherwise escape a pattern.
func (g *StackGuards) Never(more ...*names.Table) Never {
	patterns := g.Wanted.And(g.Lifted...).Under(record.NeverUpdate, record.NeverReplace, record.NeverDelete)
	fitting := patterns.Fitting(append(more, record.Names(g.Records))...)
	return func(id, typ string, keys ...record.GuardKey) (staying, lifted record.Guards) {
		all := fitting(id, typ).Under(keys...)
		staying = all.Without(g.Lifted)
		return staying, all.Without(staying)
	}
}

// ForbidAnything reports whether any never guard is in force.
func (g *StackGuards) ForbidAnything() bool {
	return len(slices.Concat(g.Wanted, g.Lifted).Under(record.NeverUpdate, record.NeverReplace, record.NeverDelete)) > 0
}
