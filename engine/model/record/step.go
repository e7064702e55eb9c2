package record

import (
	"fmt"
	"strings"
	"time"
)

// Step is one journal entry. Steps are never changed.
type Step struct {
	Seq       uint64    `json:"seq"`
	At        time.Time `json:"at"`
	Execution string    `json:"execution"`
	Epoch     uint64    `json:"epoch"`
	Stack     StackID   `json:"stack"`
	ID        string    `json:"id,omitempty"`
	Gen       int       `json:"gen,omitempty"`
	Name      string    `json:"name"` // state:persist:<id>:creating:<gen> and the like
	Detail    string    `json:"detail,omitempty"`
	// ARNs are those of the object that the step has deleted, so that a rollback can recognize a reference to it.
	ARNs []string `json:"arns,omitempty"`
}

// StepCreating is the step that records a create, and each attempt of it.
func StepCreating(id string, gen int) string {
	return fmt.Sprintf("state:persist:%s:creating:%d", id, gen)
}

// StepPersist is the acknowledgement and every later state of the current generation.
func StepPersist(id string) string { return "state:persist:" + id }

// StepDropped is the step that drops a record.
func StepDropped(id string) string { return StepPersist(id) + ":dropped" }

// StepRetired is the step that retires a generation.
func StepRetired(id string, gen int) string {
	return fmt.Sprintf("state:persist:%s:retired:%d", id, gen)
}

// StepForget is the step that forgets a generation, or its tombstones; nothing else is left of them (S18).
func StepForget(id string, gen int) string { return fmt.Sprintf("state:forget:%s:%d", id, gen) }

// StepRestore is the step that turns a tombstone back into a record.
func StepRestore(id string, gen int) string { return fmt.Sprintf("state:restore:%s:%d", id, gen) }

// StepSettle is the n-th wait for readiness.
func StepSettle(id string, n int) string { return fmt.Sprintf("state:persist:%s:settle:%d", id, n) }

// StepCall is a changing call other than a create, before and after.
func StepCall(id, call, when string) string { return fmt.Sprintf("call:%s:%s:%s", id, call, when) }

// StepConfirmed is the step that removes the tombstone of a deleted object.
func StepConfirmed(id string) string { return StepPersist(id) + ":confirmed" }

// StepExport notes what the later runs of an export must know.
func StepExport(name, what string) string { return "export:" + name + ":" + what }

// IsCreate reports whether the step is a StepCreating.
func (s Step) IsCreate() bool { return s.Name == StepCreating(s.ID, s.Gen) }

// IsCall reports whether the step is a StepCall.
func (s Step) IsCall() bool { return strings.HasPrefix(s.Name, "call:") }

// IsSettle reports whether the step is a StepSettle.
func (s Step) IsSettle() bool { return strings.HasPrefix(s.Name, StepPersist(s.ID)+":settle:") }

// Deletes reports whether the step drops a record because the run has deleted its object. In the stored format, the
// Detail of such a step starts with WhyDeleted. Any text after that prefix is only for display.
func (s Step) Deletes() bool {
	return s.Name == StepDropped(s.ID) && strings.HasPrefix(s.Detail, string(WhyDeleted))
}
