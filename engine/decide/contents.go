package decide

import (
	"context"

	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
)

// A clean-up deletes an object that is proven empty without an approval for data (S25). For example, a destroy has
// retained the table Carts, and the plan of its delete finds no item. Somebody then writes one. The run counts again,
// finds that the delete now loses data, and stops.
//
// Only a clean-up counts. A stack that is in service may write to its table at any moment, so no count would hold.

// countData sets s.Holds, if the decision may depend on it.
func (s *Subject) countData(ctx context.Context) {
	if !s.needsCount() {
		return
	}
	switch obs := s.ownObject(); {
	case obs == nil:
	case obs.Deleting && s.Record.Status == record.Deleting: // AWS has accepted our delete, so waiting for it loses nothing more.
		s.Contents = resource.DataCount{State: resource.ContainsNothing}
	default:
		s.Contents = resource.Count(ctx, s.shared.env.Cloud, s.Record.Type, obs.Key)
	}
}

// ownObject returns the read of the record's object, or nil if there is none or it is somebody else's.
func (s *Subject) ownObject() *resource.Observation {
	switch {
	case s.Finding != nil:
		return s.Finding.Object()
	case s.Look.Obs == nil || s.isStranger(s.Look.Obs):
		return nil
	}
	return s.Look.Obs
}

func (s *Subject) needsCount() bool {
	switch {
	case s.Wanted || s.Record == nil:
		return false
	case s.run != nil:
		return s.run.ShownAsEmpty
	}
	isCleanUp := len(s.shared.atStart.Removes) > 0
	return isCleanUp || (s.shared.env.AbandonsStack && !s.Disposable())
}
