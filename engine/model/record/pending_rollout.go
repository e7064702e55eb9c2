package record

import (
	"slices"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
)

// PendingRollout is work that is owed after a write, such as a shift of traffic (S79). It is committed before that write.
// Its values are sealed, and it is never changed in place.
type PendingRollout struct {
	// Job is the latest try. Once that has failed or was stopped, only its FollowUp stays, so that a later deploy starts afresh.
	resource.Job
	// Target has the values of the triggers that the work brings out.
	Target value.Map `json:"target,omitempty"`
	// New is set if the work belongs to the object's create; see resource.Policy.
	New bool `json:"new,omitempty"`
	// Execution is the run that sent the start.
	Execution string `json:"execution,omitempty"`
	// Policy is the UpdatePolicy that called for the work. Records of earlier versions lack it.
	Policy value.Map `json:"policy,omitempty"`
}

// RolledOut says that a run's work has reached an object, wholly or in part. A rollback of that run needs its policy, since the earlier
// template may have none. It is never changed in place.
type RolledOut struct {
	Run    string    `json:"run"`
	Policy value.Map `json:"policy"` // as in Follow
}

// Started reports whether a start may have been sent, and no run has recorded the end of that work. f may be nil.
func (f *PendingRollout) Started() bool { return f != nil && f.Call != "" && !f.SentAt.IsZero() }

// Owed returns the work without its try.
func (f *PendingRollout) Owed() *PendingRollout {
	return &PendingRollout{Job: resource.Job{FollowUp: f.FollowUp}, Target: f.Target, New: f.New, Policy: f.Policy}
}

// Changes returns the params that the service changes while it works. f may be nil.
func (f *PendingRollout) Changes() []string {
	if f == nil {
		return nil
	}
	return slices.Concat(f.Carries, f.Moves)
}

// StepFollow is the step that records how far the work after a write is.
func StepFollow(id string) string { return StepPersist(id) + ":follow" }

// IsFollow reports whether the step is a StepFollow.
func (s Step) IsFollow() bool { return s.Name == StepFollow(s.ID) }

// AwaitsSuccessor reports whether a replaced version may still be the one in service. That is so until the work of its
// successor has succeeded, and so have the requests that switch its dependents away from it.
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
