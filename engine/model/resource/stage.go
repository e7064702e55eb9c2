package resource

import "reclaim/engine/model/value"

// A Stage describes the object that a revision's create also creates, or points to the new revision. For example, a
// REST API's deployment does that to the stage in its StageName. The stage is usually no resource of the template, and several
// revisions, also of different stacks, may name the same stage.
//
// The stage's key consists of the revision's RevisionOf and Param. Its Serves param has the ID of the revision in
// service.
type Stage struct {
	Type   string
	Param  string // the revision's param that has the stage's name
	Serves string // also the part of the revision's key that has its ID
	Canary string // the revision's param with which it gets only a share of an existing stage's traffic
	// DeleteCommand returns the arguments of an AWS CLI command that deletes a stage.
	DeleteCommand func(Key) []string
}

// IsCanary reports whether a revision with these params leaves its stage with the revision that the stage already serves.
func (s *Stage) IsCanary(params value.Map) bool { return !params[s.Canary].IsNil() }

// A Successor is the revision that gets the stage of a revision which is being deleted.
type Successor struct {
	Key Key // empty until the successor is created
	// HasOwnStage is set if the stage is a resource of the revision's stack.
	HasOwnStage bool
}

// A StagePointer is a Provider that can give a revision's Stage to its successor without deleting the revision.
type StagePointer interface {
	// PointStage returns the calls that point the stage to an existing successor, if the stage still serves the revision
	// with this key and these recorded params.
	PointStage(key Key, recorded value.Map, successor Successor) []Call
}
