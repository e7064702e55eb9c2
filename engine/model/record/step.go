package record

import (
	"fmt"
	"strings"
	"time"
)

// Step is one journal entry. Steps are never changed.
type Step struct {
	Seq    uint64    `json:"seq"`
	At     time.Time `json:"at"`
	RunID  string    `json:"execution"`
	Epoch  uint64    `json:"epoch"`
	Stack  StackID   `json:"stack"`
	ID     string    `json:"id,omitempty"`
	Gen    int       `json:"gen,omitempty"`
	Name   string    `json:"name"` // such as state:persist:<id>:creating:<gen>
	Detail string    `json:"detail,omitempty"`
	// ARNs has the ARNs of the object that the step deleted, so that a rollback can recognize references to it.
	ARNs []string `json:"arns,omitempty"`
}

// StepCreating names the step that records a create's intent, and each of its attempts.
func StepCreating(id string, gen int) string {
	return fmt.Sprintf("state:persist:%s:creating:%d", id, gen)
}

// StepPersist names the step that records a create's acknowledgement, or any later state of the current generation.
func StepPersist(id string) string { return "state:persist:" + id }

// StepDropped names the step that drops a record.
func StepDropped(id string) string { return StepPersist(id) + ":dropped" }

// StepRetired names the step that marks a generation as replaced.
func StepRetired(id string, gen int) string {
	return fmt.Sprintf("state:persist:%s:retired:%d", id, gen)
}

// StepForget names the step that forgets a generation or its tombstones. The step is their only remaining trace (S18).
func StepForget(id string, gen int) string { return fmt.Sprintf("state:forget:%s:%d", id, gen) }

// StepLeave names the step that notes in a tombstone that its object was let go.
func StepLeave(id string, gen int) string { return fmt.Sprintf("state:leave:%s:%d", id, gen) }

// StepRestore names the step that turns a tombstone back into a record.
func StepRestore(id string, gen int) string { return fmt.Sprintf("state:restore:%s:%d", id, gen) }

// StepSettle names the step of the n-th wait for an object to become ready.
func StepSettle(id string, n int) string { return fmt.Sprintf("state:persist:%s:settle:%d", id, n) }

// StepCall names the step before or after a mutating call other than a create.
func StepCall(id, call, when string) string { return fmt.Sprintf("call:%s:%s:%s", id, call, when) }

// StepConfirmed names the step that removes a tombstone once a read has confirmed the delete.
func StepConfirmed(id string) string { return StepPersist(id) + ":confirmed" }

// StepExport names a step that records the progress of an export to CloudFormation, for a run that resumes it.
func StepExport(name, what string) string { return "export:" + name + ":" + what }

// StepAssetList names the step before a request that changes the stack's asset list in CloudFormation.
func StepAssetList(operation string) string { return "asset-list:" + operation }

// IsCreate reports whether the step is a StepCreating.
func (s Step) IsCreate() bool { return s.Name == StepCreating(s.ID, s.Gen) }

// IsCall reports whether the step is a StepCall.
func (s Step) IsCall() bool { return strings.HasPrefix(s.Name, "call:") }

// CallRejected ends the name of a StepCall that AWS has refused, and so has not executed.
const CallRejected = "rejected"

// IsRejectedCall reports whether the step is a StepCall that AWS has refused.
func (s Step) IsRejectedCall() bool { return s.IsCall() && strings.HasSuffix(s.Name, ":"+CallRejected) }

// IsSettle reports whether the step is a StepSettle.
func (s Step) IsSettle() bool { return strings.HasPrefix(s.Name, StepPersist(s.ID)+":settle:") }

// Deletes reports whether the step drops a record because the run has deleted its object. In the stored format, the
// Detail of such a step starts with WhyDeleted. Any text after that prefix is only for display.
func (s Step) Deletes() bool {
	return s.Name == StepDropped(s.ID) && strings.HasPrefix(s.Detail, string(WhyDeleted))
}
