//go:build long

package operator

import (
	"slices"

	"reclaim/engine/support/lists"
)

// movesMeant returns a move for each recorded resource that a source has at another address, unless that address has a record too.
func movesMeant(source commit, records []record) (moves []move) {
	taken := lists.Map(records, record.address)
	for _, rec := range records {
		r := source.find(numberIn(rec.ID))
		if r != nil && !slices.Contains(taken, r.address()) {
			moves = append(moves, move{rec.address(), r.address()})
			taken = append(taken, r.address())
		}
	}
	return moves
}

// movesToGive returns the values of --move. A hasty operator gives only those that nobody else could know of.
func (op *operator) movesToGive(w wish) []move {
	if w.goesBack() {
		return nil
	}
	return lists.Filter(movesMeant(w.source, op.records()), func(m move) bool {
		concernsStack := w.stack == "" || w.stack == m.from.stack || w.stack == m.to.stack
		forgotten := w.hasty && !w.blind && op.canBeNoticed(m, w.source)
		return concernsStack && !forgotten && !w.source.lists(m)
	})
}

// canBeNoticed reports whether the program has the facts to stop a deploy that lacks a move. It has none if a table goes to another stack
// and is edited, or if its users get new addresses too: that is one table that leaves with its users, and another that comes with its own.
func (op *operator) canBeNoticed(m move, source commit) bool {
	r := *source.find(numberIn(m.to.id))
	deployed := op.releases[len(op.releases)-1].source
	was := deployed.find(r.number)
	switch {
	case r.kind == topic || r.kind == layer:
		return true
	case !op.settled || was == nil:
		return false
	case r.kind == secret:
		return was.setting == r.setting
	case m.crossesStacks():
		looksAlike := encode(tableProperties(*was)) == encode(tableProperties(r))
		return looksAlike || op.hasBeenAt(m.to)
	}
	return slices.ContainsFunc(source.usersOf(r.number), func(user resource) bool {
		earlier := deployed.find(user.number)
		return earlier != nil && earlier.address() == user.address()
	})
}

// hasBeenAt reports whether the object that a resource has now was at an address before.
func (op *operator) hasBeenAt(a address) bool {
	return slices.ContainsFunc(op.releases, func(r release) bool {
		return op.witness.now.keeps(r.after, r.objects[a]) && op.witness.now.uses(r.objects[a])
	})
}

func moveFlags(moves []move) (flags []string) {
	for _, m := range moves {
		flags = append(flags, "--move", m.String())
	}
	return flags
}

// canAnswer reports whether a course has stopped at a question about moves, which only the operator can answer: it has not typed
// a move that it means, or something seems moved that is not.
func (op *operator) canAnswer(c *course) bool {
	if c.isRollback() {
		return false
	}
	careful := c.wish
	careful.hasty = false
	hasForgotten := slices.ContainsFunc(op.movesToGive(careful), func(m move) bool { return !slices.Contains(c.moves, m) })
	lastRead := planIn(op.latest)
	again := planIn(op.read(c.preview())) // The result of a run has no suggestions.
	seemsMoved := slices.ContainsFunc(slices.Concat(planIn(c.last).items, lastRead.items, again.items), func(it item) bool {
		return len(it.LooksMoved) > 0
	})
	namesMove := slices.ContainsFunc(c.last.advice().suggestions(), func(s suggestion) bool { return len(s.moves(c.stack)) > len(c.moves) })
	return hasForgotten || seemsMoved || namesMove
}

// isMeant reports whether the operator means what an item loses. An update or a replacement follows from an edit, and so does the removal
// of a replaced version. Any other removal is meant only if the source no longer has the resource, at any address.
// A layer under a new ID is a new version, unless a move says otherwise.
func (it item) isMeant(source commit) bool {
	r := source.find(numberIn(it.ID))
	return it.dropped() == "" || r == nil || r.address() == it.address() || (r.kind == layer && it.Action == "delete")
}
