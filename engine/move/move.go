// Package move finds and checks moves: a resource gets another logical ID or another stack, and its object stays.
//
// [Choose] turns what the user asked for into moves, and says which others the templates suggest. [Preview] shows the store as it will be
// after them, so that an ordinary plan does the rest. Package deploy commits the same changes, which [Record] and [Note] compute.
// Nothing here may read the cloud or write the store. Start with Choose in choose.go. standing.go has the rules for reclaim.yaml,
// detect.go finds the suggestions, and users.go finds the data that its users would leave behind.
package move

import (
	"slices"
	"strings"

	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// destination returns the move that takes a resource from its address.
func destination(moves []record.Move, from record.Address) (record.Move, bool) {
	i := slices.IndexFunc(moves, func(m record.Move) bool { return m.From == from })
	if i < 0 {
		return record.Move{}, false
	}
	return moves[i], true
}

// Record returns a record as it is after the moves, which happen all at once. by is the move of the record itself, or zero.
// changed is also set if only one of its dependencies moves.
func Record(r *record.Record, moves []record.Move, execution string) (after *record.Record, by record.Move, changed bool) {
	after = r.Clone()
	by, moved := destination(moves, r.Address())
	if moved {
		after.Stack.Name = by.To.Stack
		after.ID = by.To.ID
		after.Rev = 0
		after.Construct = ""
		after.TagsBehind = true
		departure := record.Departure{From: by.From, Gen: by.Gen, Execution: execution, Construct: r.Construct, Back: by.Back}
		after.MovedFrom = append(slices.Clone(r.MovedFrom), departure)
	}
	after.DependsOn = Refs(r.DependsOn, r.Stack.Name, after.Stack.Name, moves)
	return after, by, moved || !slices.Equal(after.DependsOn, r.DependsOn)
}

// Note is Record for one of a stack's notes. Notes stay in their stack, so only a move within it changes them.
func Note(t record.Tombstone, all []record.Tombstone, moves []record.Move) (after record.Tombstone, changed bool) {
	after = t
	if by, moved := destination(moves, t.Address()); moved && !by.BetweenStacks() && !hasReusedID(t, all) {
		after.ID = by.To.ID
	}
	after.DependsOn = Refs(t.DependsOn, t.Stack.Name, t.Stack.Name, moves)
	return after, after.ID != t.ID || !slices.Equal(after.DependsOn, t.DependsOn)
}

// Refs returns the references of something that goes from one stack to another, or stays. Those that would cross stacks are dropped.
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
	if !slices.Equal(after, refs) { // a template lists them by ID, and another order would count as a change
		slices.SortStableFunc(after, func(a, b record.Ref) int { return strings.Compare(a.ID, b.ID) })
	}
	return after
}

// index has the versions of each resource, oldest first.
type index map[record.Address][]*record.Record

func (x index) add(records []record.Record) {
	for i := range records {
		r := &records[i]
		x[r.Address()] = append(x[r.Address()], r)
	}
}

// newest returns the newest version of a resource, or nil.
func (x index) newest(at record.Address) *record.Record {
	if versions := x[at]; len(versions) > 0 {
		return versions[len(versions)-1]
	}
	return nil
}

// arrived reports whether a resource's last move was this one.
func (x index) arrived(m record.Move) bool {
	r := x.newest(m.To)
	return r != nil && r.LastAddress() == m.From
}

// pinned returns the move of the version that is the newest now.
func (x index) pinned(from, to record.Address) record.Move {
	r := x.newest(from)
	return record.Move{From: from, To: to, Gen: r.Gen, Physical: r.Physical}
}

// check refuses moves that would lose track of an object. shown returns a move as the refusal names it.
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
		// Moves between stacks come first and one pair of stacks at a time, so they cannot wait for another move.
		_, vacated := destination(moves, m.To)
		if x[m.To] != nil && (!vacated || m.BetweenStacks()) {
			return words.MoveOccupied.With(shown(m), shown(m).To.ID).AsRefusal()
		}
	}
	return nil
}

// Unfinished reports whether nobody knows yet if a record has an object. It cannot move, because a recovery searches for that object
// by the tags of the old address.
func Unfinished(r *record.Record) bool { return (r.Uncertain() && !r.Refused()) || r.DeleteBegun() }

// Pending returns those of a plan's moves that no run has carried out yet. It refuses them if their records have changed since.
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

// Stacks returns the stacks that moves change, by name.
func Stacks(scope resource.Scope, moves []record.Move) []record.StackID {
	var names []string
	for _, m := range moves {
		names = append(names, m.From.Stack, m.To.Stack)
	}
	slices.Sort(names)
	return lists.Map(slices.Compact(names), func(name string) record.StackID { return record.StackID{Name: name, Scope: scope} })
}

// Back returns the moves that take a stack's resources back to where they were before some runs. What came from another stack stays.
func Back(records []record.Record, undone func(execution string) bool) []record.Move {
	all := index{}
	all.add(records)
	var moves []record.Move
	for i := range records {
		r := &records[i]
		was := r.Address()
		for _, d := range slices.Backward(r.MovedFrom) {
			if !undone(d.Execution) || d.From.Stack != r.Stack.Name {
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
