package move

import (
	"context"
	"slices"

	"reclaim/engine/model/record"
	"reclaim/engine/support/lists"
	"reclaim/engine/support/optional"
)

// This file matches new resources with retained objects. A retained object has no record and cannot move, but the user
// must be told if a new, empty resource is about to take its place (S74).

// OrphanMatch lists the objects, retained under other addresses, that a new resource may be meant to use.
type OrphanMatch struct {
	Tombstones []*record.Tombstone
	// Certain is set if exactly one object matches, and it would move to the new resource if it still had a record.
	Certain bool
}

// MatchOrphans returns the retained objects that match each new resource of stacks[0], by logical ID. The stacks'
// records must already reflect the moves.
func MatchOrphans(ctx context.Context, env Env, r Request, stacks []Stack, retained []*record.Tombstone) map[string]OrphanMatch {
	own := stacks[0]
	revived, tombstones := withOrphans(env, stacks, retained)
	c := newChooser(revived, r)
	for place, p := range r.Pairs {
		if p.FromProject {
			optional.Step(c.add(p, place)) // An entry that fails just produces no match.
		}
	}
	found := map[string]OrphanMatch{}
	for _, m := range c.moves {
		if tombstones[m.From] != nil && m.To.Stack == own.ID.Name {
			found[m.To.ID] = OrphanMatch{Tombstones: []*record.Tombstone{tombstones[m.From]}, Certain: true}
		}
	}
	isStillMeant := func(at record.Address) bool { return tombstones[at] != nil && c.isFreshFromTrial(tombstones[at]) }
	if r.None || !slices.ContainsFunc(retained, func(tombstone *record.Tombstone) bool { return isStillMeant(tombstone.Address()) }) {
		return found
	}
	d := newDetector(env, c.stacksAfterMoves())
	matches := d.detect(ctx)
	for _, m := range append(matches, d.matchByType(own, matches)...) {
		meant := lists.Map(lists.Filter(m.Old, isStillMeant), func(at record.Address) *record.Tombstone { return tombstones[at] })
		for _, at := range m.New {
			if len(meant) > 0 && at.Stack == own.ID.Name {
				found[at.ID] = OrphanMatch{Tombstones: meant, Certain: m.Certain() && m.Evidence != SameType}
			}
		}
	}
	return found
}

// withOrphans returns copies of the stacks with a synthetic record for the newest retained object at each free address.
// It also returns the tombstones of those objects.
func withOrphans(env Env, stacks []Stack, retained []*record.Tombstone) ([]Stack, map[record.Address]*record.Tombstone) {
	stacks = slices.Clone(stacks)
	tombstones := map[record.Address]*record.Tombstone{}
	for i := range stacks {
		s := &stacks[i]
		s.Records = slices.Clip(s.Records)
		for _, tombstone := range slices.Backward(retained) {
			p, known := env.Cloud.Provider(tombstone.Type)
			isMovable := known && tombstone.Stack == s.ID && KeepsItsObject(p.Schema())
			if !isMovable || slices.ContainsFunc(s.Records, func(r record.Record) bool { return r.ID == tombstone.ID }) {
				continue
			}
			r := record.Record{Stack: tombstone.Stack, ID: tombstone.ID, Type: tombstone.Type, Gen: tombstone.Gen, Status: record.Created,
				Params: tombstone.Params, Construct: tombstone.Construct}
			r.SetKey(p.Schema(), tombstone.Key)
			r.Inherit(tombstone)
			s.Records = append(s.Records, r)
			tombstones[tombstone.Address()] = tombstone
		}
	}
	return stacks, tombstones
}

// isFreshFromTrial reports whether an object was retained when a trial ended, and the planned stack has had no complete
// deploy since. Such a deploy shows that the stack does not need the object, and further guessing would hold up every
// new resource of that type.
func (c *chooser) isFreshFromTrial(tombstone *record.Tombstone) bool {
	deployedSince := slices.ContainsFunc(c.own().Runs, func(run record.Run) bool { return run.Began.After(tombstone.At) && run.DeploysAll() })
	return !deployedSince && record.EndsTrial(c.stack(tombstone.Stack.Name).Runs, tombstone.DroppedBy())
}

// matchByType matches a stack's remaining new and removed resources by type alone.
func (d *detector) matchByType(s Stack, others []Match) (matches []Match) {
	explained := endsOf(others)
	for _, r := range s.Graph.Resources {
		at := s.address(r.ID)
		if d.current[at] != nil || explained[at] {
			continue
		}
		match := Match{New: []record.Address{at}, Evidence: SameType}
		for _, old := range d.left {
			if old.Stack == s.ID && old.Type == r.Type && !explained[old.Address()] {
				match.Old = append(match.Old, old.Address())
			}
		}
		if len(match.Old) > 0 {
			matches = append(matches, match)
		}
	}
	return matches
}
