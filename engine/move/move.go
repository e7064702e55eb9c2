// Package move detects and validates moves. A move gives a resource another logical ID or stack, and keeps the physical
// resource.
//
// Start at [Choose], which turns the user's request into moves and suggests others from the templates. It also finds
// dependents that would switch to a new resource and leave data behind. [Preview] shows the store as it will be after
// the moves, so that an ordinary plan does the rest. Package deploy commits the same changes, which [Record] and [Tombstone]
// compute. This package must not read the cloud or write the store.
package move

import (
	"slices"
	"strings"

	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// destination finds the move whose source is the given address.
func destination(moves []record.Move, from record.Address) (record.Move, bool) {
	i := slices.IndexFunc(moves, func(m record.Move) bool { return m.From == from })
	if i < 0 {
		return record.Move{}, false
	}
	return moves[i], true
}

// Record returns a record as it is after the moves, which happen all at once. by is the move of the record itself, or zero.
// changed is also set if only one of its dependencies moves.
func Record(r *record.Record, moves []record.Move, runID string) (after *record.Record, by record.Move, changed bool) {
	after = r.Clone()
	by, moved := destination(moves, r.Address())
	if moved {
		after.Stack.Name = by.To.Stack
		after.ID = by.To.ID
		after.Rev = 0
		after.Construct = ""
		after.TagsBehind = true
		departure := record.Departure{From: by.From, Gen: by.Gen, RunID: runID, Construct: r.Construct, Back: by.Back}
		after.MovedFrom = append(slices.Clone(r.MovedFrom), departure)
	}
	after.DependsOn = Refs(r.DependsOn, r.Stack.Name, after.Stack.Name, moves)
	return after, by, moved || !slices.Equal(after.DependsOn, r.DependsOn)
}

// Tombstone returns a tombstone as it is after the moves. Tombstones never change stacks, so only a move within the stack
// renames one.
func Tombstone(t record.Tombstone, all []record.Tombstone, moves []record.Move) (after record.Tombstone, changed bool) {
	after = t
	if by, moved := destination(moves, t.Address()); moved && !by.BetweenStacks() && !hasReusedID(t, all) {
		after.ID = by.To.ID
	}
	after.DependsOn = Refs(t.DependsOn, t.Stack.Name, t.Stack.Name, moves)
	return after, after.ID != t.ID || !slices.Equal(after.DependsOn, t.DependsOn)
}

// Refs rewrites the dependencies of a resource that is in fromStack before the moves and in toStack afterwards. It
// drops the dependencies that end up in a different stack.
func Refs(refs []record.Ref, fromStack, toStack string, moves []record.Move) []record.Ref {
	var after []record.Ref
	for _, ref := range refs {
		at := record.Address{Stack: fromStack, ID: ref.ID}
		if by, moved := destination(moves, at); moved {
			at = by.To
		}
		if at.Stack == toStack {
			after = append(after, record.Ref{ID: at.ID, Gen: ref.Gen})
		}
	}
	if !slices.Equal(after, refs) { // Sort by ID, as a template does. Another order would look like an edit.
		slices.SortStableFunc(after, func(a, b record.Ref) int { return strings.Compare(a.ID, b.ID) })
	}
	return after
}

// index maps each address to its generations, oldest first.
type index map[record.Address][]*record.Record

func (x index) add(records []record.Record) {
	for i := range records {
		r := &records[i]
		x[r.Address()] = append(x[r.Address()], r)
	}
}

// newest returns the newest generation of a resource, or nil.
func (x index) newest(at record.Address) *record.Record {
	if versions := x[at]; len(versions) > 0 {
		return versions[len(versions)-1]
	}
	return nil
}

// arrived reports whether m has been applied: the record at its target last moved there from its source.
func (x index) arrived(m record.Move) bool {
	r := x.newest(m.To)
	return r != nil && r.LastAddress() == m.From
}

// pinned returns a move that records the source's newest generation and physical ID, so that a later change is
// detected.
func (x index) pinned(from, to record.Address) record.Move {
	r := x.newest(from)
	return record.Move{From: from, To: to, Gen: r.Gen, Physical: r.Physical}
}

// check refuses moves that would lose track of an object. shown converts a move to the form used in error messages.
func (x index) check(moves []record.Move, shown func(record.Move) record.Move) error {
	for i, m := range moves {
		for _, other := range moves[:i] {
			if other.From == m.From || other.To == m.To {
				return words.MoveTwice.With(shown(other), shown(m))
			}
		}
		if slices.ContainsFunc(x[m.From], Unfinished) {
			return words.MoveUnfinished.With(shown(m), shown(m).From.ID).AsRefusal()
		}
		// Moves between stacks are applied first, one pair of stacks at a time, so they cannot wait for another move to
		// free their target.
		_, vacated := destination(moves, m.To)
		if x[m.To] != nil && (!vacated || m.BetweenStacks()) {
			return words.MoveOccupied.With(shown(m), shown(m).To.ID).AsRefusal()
		}
	}
	return nil
}

// Unfinished reports whether a record has a create or delete whose outcome is unknown. Such a record cannot move,
// because recovery searches for its object by the tags of the old address.
func Unfinished(r *record.Record) bool { return (r.Uncertain() && !r.Refused()) || r.DeleteBegun() }

// Pending returns the planned moves that no run has applied yet. It fails if their records have changed since planning.
func Pending(v record.View, scope resource.Scope, moves []record.Move) ([]record.Move, error) {
	records := index{}
	for _, stack := range Stacks(scope, moves) {
		list, _, err := v.Records(stack)
		if err != nil {
			return nil, err
		}
		records.add(list)
	}
	var pending []record.Move
	for _, m := range moves {
		switch r := records.newest(m.From); {
		case r != nil && r.Gen == m.Gen && r.Physical == m.Physical:
			pending = append(pending, m)
		case !records.arrived(m):
			return nil, words.MoveStale.With(m, m.From.ID).AsRefusal()
		}
	}
	return pending, records.check(pending, func(m record.Move) record.Move { return m })
}

// Stacks returns the source and target stacks of the moves, sorted by name.
func Stacks(scope resource.Scope, moves []record.Move) []record.StackID {
	var names []string
	for _, m := range moves {
		names = append(names, m.From.Stack, m.To.Stack)
	}
	slices.Sort(names)
	return lists.Map(slices.Compact(names), func(name string) record.StackID { return record.StackID{Name: name, Scope: scope} })
}

// ReverseMoves returns the moves that restore the logical IDs from before the undone runs. It does not reverse moves between
// stacks.
func ReverseMoves(records []record.Record, undone func(runID string) bool) []record.Move {
	all := index{}
	all.add(records)
	var moves []record.Move
	for i := range records {
		r := &records[i]
		was := r.Address()
		for _, d := range slices.Backward(r.MovedFrom) {
			if !undone(d.RunID) || d.From.Stack != r.Stack.Name {
				break
			}
			was = d.From
		}
		if was != r.Address() && r == all.newest(r.Address()) {
			m := all.pinned(r.Address(), was)
			m.Back = true
			moves = append(moves, m)
		}
	}
	return moves
}
