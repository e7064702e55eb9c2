//go:build long

package explore_test

import (
	"errors"
	"time"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
)

// With -pessimistic, the fake cloud treats new objects as a pessimistic awssim does, and the fake providers report that
// as the native ones do. Objects of typeNamed then have a status. Those of typeUpsert stand for types without one.

// newFor is how long an object refuses calls after its create.
const newFor = 3 * time.Second

func (x *run) isNew(o *object) bool { return *pessimistic && x.clock.now.Before(o.made.Add(newFor)) }

func (x *run) isChanging(o *object) bool { return o.typ == typeNamed && x.isNew(o) }

// refuseIfNew returns the error with which a new object refuses a call, or nil.
func (x *run) refuseIfNew(o *object, op string) error {
	switch {
	case x.isChanging(o):
		return x.failure(resource.Busy, op, errors.New("it is being made"))
	case o.typ == typeUpsert && x.isNew(o):
		refusal := x.failure(resource.Rejected, op, errors.New("not valid"))
		refusal.Code = "UnheardOf"
		return refusal
	}
	return nil
}

// hideParts takes the tags and the note out of the read of a changing object. The read of any other new object fails.
func (x *run) hideParts(o *object, obs *resource.Observation) error {
	if !x.isChanging(o) {
		return x.refuseIfNew(o, "a read of")
	}
	obs.Ready = false
	obs.NotReady = "being made"
	obs.Partial = true
	obs.Owner = nil
	obs.Params = obs.Params.Without("Note")
	obs.Gaps = map[value.Path]resource.Gap{"Note": {Kind: resource.GapNotReturned}}
	return nil
}
