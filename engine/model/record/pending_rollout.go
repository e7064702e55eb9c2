package record

import (
	"slices"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
)

// PendingRollout is a rollout, such as a traffic shift, that must succeed before a write counts as deployed (S79). A run
// commits it before the write. Its values are sealed, and it is immutable.
type PendingRollout struct {
	// Job is the latest attempt. After a failure or a stop only its FollowUp remains, so the next deploy starts again.
	resource.Job
	// Target has the values of the params that triggered the rollout.
	Target value.Map `json:"target,omitempty"`
	// New is set if the rollout is part of the object's create; see resource.Policy.
	New bool `json:"new,omitempty"`
	// RunID names the run that started the rollout.
	RunID string `json:"execution,omitempty"`
	// Policy is the UpdatePolicy that required the rollout. Earlier releases did not store it.
	Policy value.Map `json:"policy,omitempty"`
}

// RolledOut records that a run's rollout has changed an object, at least partly. A rollback of that run needs the
// rollout's UpdatePolicy, because the earlier template may have none. A RolledOut is immutable.
type RolledOut struct {
	Run    string    `json:"run"`
	Policy value.Map `json:"policy"` // see PendingRollout.Policy
}

// Started reports whether the rollout may have started, and no run has recorded its end. f may be nil.
func (f *PendingRollout) Started() bool { return f != nil && f.Call != "" && !f.SentAt.IsZero() }

// Owed returns a copy of the rollout that has not been attempted yet.
func (f *PendingRollout) Owed() *PendingRollout {
	return &PendingRollout{Job: resource.Job{FollowUp: f.FollowUp}, Target: f.Target, New: f.New, Policy: f.Policy}
}

// Changes returns the params that the service changes during the rollout. f may be nil.
func (f *PendingRollout) Changes() []string {
	if f == nil {
		return nil
	}
	return slices.Concat(f.Carries, f.Moves)
}

// StepFollow names the step that records a rollout's progress.
func StepFollow(id string) string { return StepPersist(id) + ":follow" }

// IsFollow reports whether the step is a StepFollow.
func (s Step) IsFollow() bool { return s.Name == StepFollow(s.ID) }

// AwaitsSuccessor reports whether a replaced generation may still be in service. It may be until its successor's request
// and rollout have succeeded, and so have the updates that switch its dependents to the successor.
func AwaitsSuccessor(records []Record, old Ref) bool {
	return slices.ContainsFunc(records, func(r Record) bool {
		isSuccessor := r.ID == old.ID && r.Gen > old.Gen && r.Current()
		if isSuccessor {
			return r.PendingRollout != nil || r.AwaitsSuccess()
		}
		isSwitching := r.Current() && (r.FailedUpdate != nil || r.InFlight.Accepted())
		return isSwitching && slices.Contains(r.DependsOn, old)
	})
}
