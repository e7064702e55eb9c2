package deploy

import (
	"context"

	"reclaim/engine/model/event"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/words"
)

// A handler that chooses no physical ID gets a "default ID" from cfn-response: the name of its log stream. That name
// changes with most updates, so an ordinary Update looks like a replacement, and CloudFormation would send a Delete for
// the old ID. That Delete may remove what the resource still uses. Without an approval, Reclaim therefore sends none,
// and lists the old ID as an orphan that the user can delete later.

// orphanDefaultID turns a replaced generation whose physical ID is a log stream's name into a tombstone, without
// sending a Delete. Most updates replace such an ID, so a record that waited for approval would block every later
// deploy (S48). The tombstone keeps the properties for a later Delete, unless they contain secrets.
func (c *customStep) orphanDefaultID(ctx context.Context) ending {
	tomb := c.tombstone(c.rec, record.WhyOldDefaultID, "")
	if !value.OfMap(c.rec.Params).HasSensitive() {
		tomb.Params = c.rec.Params
	}
	why := words.CustomDefaultIDOrphaned.With(c.rec.Physical, c.line("orphans", "--stack", c.stack.String()))
	return c.drop(ctx, tomb, ends(event.Kept, why))
}

// restoreDefaultID rebuilds the retired record from such a tombstone, so that a plan can send its Delete. The resource
// must still have the same handler, and must not have returned to the old ID (S48).
func (s *activeRun) restoreDefaultID(tomb *record.Tombstone) (*record.Record, ending) {
	physical := tomb.Key[resource.PhysicalID]
	current := s.records.Current(tomb.ID)
	hasSuccessor := current != nil && current.Type == tomb.Type && current.Gen > tomb.Gen && current.Physical != physical
	sameHandler := hasSuccessor && value.Equal(current.Params[resource.ServiceToken], tomb.Params[resource.ServiceToken])
	if !sameHandler {
		return nil, ends(event.Blocked, words.CustomDefaultIDUndeletable.With(physical))
	}
	rec := &record.Record{Stack: s.stack, ID: tomb.ID, Type: tomb.Type, Gen: tomb.Gen, Status: record.Retired,
		Origin: current.Origin, CreatedBy: s.lock.RunID, Construct: tomb.Construct, Params: tomb.Params,
		DependsOn: current.DependsOn, Custom: &record.Custom{StackID: current.Custom.StackID, DefaultID: true},
		TouchedAt: tomb.At, UpdatedAt: s.now().UTC()}
	setPhysical(rec, physical, nil)
	return rec, proceed
}
