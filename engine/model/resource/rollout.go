package resource

import (
	"context"
	"time"

	"reclaim/engine/model/value"
)

// A RolloutProvider is a Provider whose writes may need a rollout: work that the service does afterwards, such as a
// traffic shift. The engine records the pending rollout, starts it once, and waits until it ends (S79).
//
// The engine calls FollowUp, Prepare, the calls of Sync, Prepare again, Start, and then Poll repeatedly. After a kill,
// the engine continues with Poll, or with Prepare if Start was not sent. A rollout that only waits begins again.
type RolloutProvider interface {
	// FollowUp returns the rollout that a change requires, or nil. It makes no API call.
	//
	// c.Write also lists the triggers of a pending rollout and, in a plan, the params whose values are still unknown.
	// Before a create, c has no key and c.Observed has the desired params. An error means that the rollout is impossible;
	// the change then needs an approval, and is written without a rollout (S78).
	FollowUp(c Change) (*FollowUp, error)
	// Prepare checks, without changing anything, whether the rollout can start now. An error fails the resource, before
	// its write if possible. If FollowUp.Call is "", Prepare is called only after the write.
	Prepare(ctx context.Context, f FollowUp) (Prepared, error)
	// Start makes one mutating call, without retries, and returns the rollout's ID. A Busy error that was not executed
	// means that another rollout is running. Start is skipped if FollowUp.Call is "".
	Start(ctx context.Context, j Job) (id string, err error)
	// Poll reads the rollout's progress. If j.ID is "", the response to Start was lost, and Poll searches for the
	// rollout.
	Poll(ctx context.Context, j Job) (Progress, error)
	// Stop asks the service to cancel a rollout, and succeeds if it has already ended. The engine calls Stop only for a
	// rollout that has an ID and is certainly its own, and then polls until the rollout ends.
	Stop(ctx context.Context, j Job) error
}

// Policy has the CreationPolicy and UpdatePolicy that apply to a change, without the keys that are switched off.
type Policy struct {
	Creation, Update value.Map // CreationPolicy and UpdatePolicy
	// New is set until a newly created object has satisfied its CreationPolicy. The calls that complete a create are not
	// an update, so Change.Write then lists only the params that the template has edited since.
	New bool
	// Replaces is set with New if the new object is a replacement, and with Back if an undone run created it as one.
	Replaces bool
	// Back is set in a rollback, whose rollout must not prolong an outage. Update then comes from the earlier template,
	// or from the undone runs if that template requires no rollout.
	Back bool
}

// FollowUp describes the rollout that follows a write. Records store it, so its JSON must not change.
type FollowUp struct {
	Kind Rollout `json:"kind"`
	Key  Key     `json:"key"`
	// Request has the template's settings for the rollout, with secrets stored as hashes. A later deploy stops a running
	// rollout if it edits a trigger again, but not if only Request differs.
	Request value.Map `json:"request,omitempty"`
	// Call is the operation that starts the rollout, or "" if the rollout only waits, such as for healthy instances.
	Call string `json:"call,omitempty"`
	// Cancel is the operation that stops the rollout.
	Cancel string `json:"cancel,omitempty"`
	// Triggers are the params of Change.Write that require the rollout.
	Triggers []string `json:"triggers,omitempty"`
	// Carries are the params that the rollout sets instead of the write. The record gets them only after success.
	Carries []string `json:"carries,omitempty"`
	// Moves are other params that the service changes during the rollout. They are not drift while it is pending.
	Moves []string `json:"moves,omitempty"`
	// Settings is how a plan describes the request: "90 to 100% healthy, 300 s of warm-up".
	Settings string `json:"settings,omitempty"`
}

// Prepared is the result of RolloutProvider.Prepare.
type Prepared struct {
	// Busy describes another rollout that must end first, or is "". The engine waits, and never stops that rollout.
	Busy string
	// Before is the state that Start and Poll need later, such as the newest rollout's ID. It is committed before Start.
	Before value.Map
}

// Job is one attempt at a FollowUp. Records store it, so its JSON must not change.
type Job struct {
	FollowUp
	Nonce  string    `json:"nonce"`            // marks the rollout as ours, if the service can store it
	Before value.Map `json:"before,omitempty"` // see Prepared
	// SentAt is the local time when Start may have been sent, or zero. If Call is "", it is when the wait began.
	SentAt time.Time `json:"sentAt,omitzero"`
	ID     string    `json:"id,omitempty"` // the service's ID of the rollout, once known
	// Presumed is set if the rollout with this ID is only probably ours. The engine waits for it, but never stops it.
	Presumed bool `json:"presumed,omitempty"`
}

// JobState is the status of a Job.
type JobState string

const (
	JobAbsent    JobState = "absent" // the rollout does not exist; once that is certain, the engine starts it again
	JobBusy      JobState = "busy"   // like JobAbsent, but another rollout is running
	JobRunning   JobState = "running"
	JobSucceeded JobState = "succeeded"
	JobFailed    JobState = "failed" // failed or stopped, and the service's own rollback has ended
)

// Progress is the result of RolloutProvider.Poll.
type Progress struct {
	State JobState
	// ID and Presumed are as in Job. They are only needed if the poll has searched for the work.
	ID       string
	Presumed bool
	// Detail describes the progress, the failure, or the other rollout that is running. Each new text causes an event and
	// a commit, so Detail must not include the elapsed time.
	Detail string
}
