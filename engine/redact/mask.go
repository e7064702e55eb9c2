// Package redact keeps private values out of public text: pull request comments and the logs of CI jobs (S32).
//
// A value is shown only if all of its words are known to be public, because no list of secrets could include a password
// that somebody typed in the console. Free text, such as an error, cannot be checked by word. It is searched for the
// private parameters and the hidden values instead.
//
// A command has one [Mask], which learns from the store, from plans and from a run's reads. Pages pass their data
// through [Apply] before they format it. Start with rule.go, and see sources.go and templates.go for where public words
// come from.
package redact

import (
	"sync"

	"reclaim/engine/model/resource"
)

// Hidden is printed in place of a value that is not known to be public.
const Hidden = "(hidden)"

// Schemas returns the schema of a resource type.
type Schemas func(typ string) (*resource.Schema, bool)

// Mask knows the public words and the private values of some stacks. One mask serves all stacks of a command, since
// they pass values to each other. It is safe for concurrent use. A nil Mask learns nothing and hides nothing.
type Mask struct {
	schemas Schemas
	public  vocabulary
	added   sync.Map // see isFirst
	types   sync.Map // the results of addType, by type

	mu          sync.Mutex
	parameters  map[string]*needle // the private parameters of plans, by value
	suspects    map[string]*needle // values that are masked in text, unless their words turn out to be public
	names       map[string]*needle // the names of stacks, which stay intact so that suggested commands work
	assignments map[string]bool    // NAME=VALUE of each private parameter
}

// New returns a mask that knows no stack yet. schemas may be nil.
func New(schemas Schemas) *Mask {
	m := &Mask{
		schemas:     schemas,
		parameters:  map[string]*needle{},
		suspects:    map[string]*needle{},
		names:       map[string]*needle{},
		assignments: map[string]bool{},
	}
	m.public.add(alwaysPublic)
	return m
}

// isFirst reports whether this is the first call for a stack or a run.
func (m *Mask) isFirst(key any) bool {
	_, wasAdded := m.added.LoadOrStore(key, true)
	return !wasAdded
}
