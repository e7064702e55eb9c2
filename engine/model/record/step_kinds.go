package record

import "strings"

// StepConfirmed is the step that ends the note of an unconfirmed delete.
func StepConfirmed(id string) string { return StepPersist(id) + ":confirmed" }

// IsCreate reports whether the step is a StepCreating.
func (s Step) IsCreate() bool { return s.Name == StepCreating(s.ID, s.Gen) }

// IsCall reports whether the step is a StepCall.
func (s Step) IsCall() bool { return strings.HasPrefix(s.Name, "call:") }

// IsSettle reports whether the step is a StepSettle.
func (s Step) IsSettle() bool { return strings.HasPrefix(s.Name, StepPersist(s.ID)+":settle:") }
