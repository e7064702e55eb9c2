package resource

import (
	"context"
	"time"

	"reclaim/engine/model/value"
)

// A RolloutProvider is a Provider whose objects may need work after a write, such as a shift of traffic. The service does that work.
// The engine records that it is owed, starts it once, and waits for its end (S79). It calls the methods in this order:
//
//	FollowUp, Prepare, the calls of Sync, Prepare, Start, and Poll until the work has ended
//
// After a kill it continues with Poll, or with Prepare if no start was sent. Work without a start begins afresh.
type RolloutProvider interface {
	// FollowUp returns the work that a change calls for, or nil. It calls nothing.
	//
	// Beside what is to be written, c.Write names the triggers of work that is still owed. In a plan it also names the params that are
	// not known yet, and any value may be unknown. Before a create, c has no key, and its Observed is as desired.
	// An error says why the work cannot be carried out: the change then waits for consent, and is written without it (S78).
	FollowUp(c Change) (*FollowUp, error)
	// Prepare only reads. It says whether the work could start now. An error fails the resource, before its write if possible.
	// For work without a start it is only called after the write.
	Prepare(ctx context.Context, f FollowUp) (Prepared, error)
	// Start makes exactly one changing call, which is never retried, and returns the service's ID of the work.
	// An error of kind Busy that was not executed means that other work is in the way. It is not called if FollowUp.Call is "".
	Start(ctx context.Context, j Job) (id string, err error)
	// Poll only reads. If j.ID is "", the answer of Start was lost, and Poll searches for the work.
	Poll(ctx context.Context, j Job) (Progress, error)
	// Stop asks the service to cancel the work, and the engine then polls until it has ended. Work that has ended already is no error.
	// It is only called for work that is surely ours, and has an ID.
	Stop(ctx context.Context, j Job) error
}

// Policy is what a template asks of a change beside its properties. Keys that are switched off are left out.
type Policy struct {
	Creation, Update value.Map // CreationPolicy and UpdatePolicy
	// New is set until an object that we have created has passed the work of its CreationPolicy. The calls that complete a create
	// are no update, so Change.Write then names only what the template has edited since.
	New bool
	// Replaces is set with New if that object takes the place of another. With Back, it is set for such an object of the undone runs.
	Replaces bool
	// Back is set in a rollback, whose work must not prolong an outage. Update is then that of the earlier template,
	// or that of the undone runs if the former calls for no work.
	Back bool
}

// FollowUp is work that follows a write. A record keeps it, so its JSON must not change.
type FollowUp struct {
	Kind Rollout `json:"kind"`
	Key  Key     `json:"key"`
	// Request is all that the follower needs to know of the template. Work that runs is stopped if a later deploy has another edit
	// of a trigger, but not if only its Request differs. A record keeps only the hash of a secret in it.
	Request value.Map `json:"request,omitempty"`
	// Call names the operation that starts the work. It is "" for work that only waits, such as for healthy machines.
	Call string `json:"call,omitempty"`
	// Cancel names the operation that stops it.
	Cancel string `json:"cancel,omitempty"`
	// Triggers are the params of Change.Write that call for the work.
	Triggers []string `json:"triggers,omitempty"`
	// Carries are the params that the work itself sets. The write leaves them out, and the record gets them only after success.
	Carries []string `json:"carries,omitempty"`
	// Moves are further params that the service changes while it works. They are no drift while the work is owed.
	Moves []string `json:"moves,omitempty"`
	// Settings is how a plan describes the request: "90 to 100% healthy, 300 s of warm-up".
	Settings string `json:"settings,omitempty"`
}

// Prepared is what a read before the start has shown.
type Prepared struct {
	// Busy describes other work that must end first, or is "". The engine waits for that, and never stops it.
	Busy string
	// Before is what Start and Poll must know of this moment, such as the newest ID that the service had. It is committed before Start.
	Before value.Map
}

// Job is one try of a FollowUp. A record keeps it, so its JSON must not change.
type Job struct {
	FollowUp
	Nonce  string    `json:"nonce"`            // for the service to keep, where it can
	Before value.Map `json:"before,omitempty"` // see Prepared
	// SentAt is by the local clock, and zero until the start may have been sent. Work without a start has the time when its wait began.
	SentAt time.Time `json:"sentAt,omitzero"`
	ID     string    `json:"id,omitempty"` // the service's, once it is known
	// Presumed is set if the work with that ID is only probably ours. It is awaited, but never stopped.
	Presumed bool `json:"presumed,omitempty"`
}

// JobState says how a Job stands.
type JobState string

const (
	JobAbsent    JobState = "absent" // the service has no such work; once that is certain, the engine starts it again
	JobBusy      JobState = "busy"   // as JobAbsent, but other work is running
	JobRunning   JobState = "running"
	JobSucceeded JobState = "succeeded"
	JobFailed    JobState = "failed" // also if it was stopped; what the service undoes by itself has ended too
)

// Progress is what a poll has shown.
type Progress struct {
	State JobState
	// ID and Presumed are as in Job. They are only needed if the poll has searched for the work.
	ID       string
	Presumed bool
	// Detail says how far running work is, why it has failed and what that leaves, or what other work is running.
	// Each new text is an event and a commit, so it must not change with the time alone.
	Detail string
}
