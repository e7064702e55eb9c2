package operator

import (
	"slices"

	"reclaim/engine/support/lists"
	"reclaim/engine/words"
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
func (op *operator) movesToGive(w wish, records []record) []move {
	return lists.Filter(movesMeant(w.source, records), func(m move) bool {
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

// suspectsMove reports whether a plan waits to hear that nothing else has moved.
func (p plan) suspectsMove() bool {
	return slices.ContainsFunc(p.items, func(it item) bool {
		return it.Action == "blocked" && len(it.LooksMoved) > 0 && !it.says(words.BackMoveUnfinished)
	})
}

// isMeant reports whether the operator means what an item loses. An update or a replacement follows from an edit, and so does the removal
// of a replaced version. Any other removal is meant only if the source no longer has the resource, at any address.
func (it item) isMeant(source commit) bool {
	r := source.find(numberIn(it.ID))
	return it.dropped() == "" || r == nil || r.address() == it.address()
}

// approvalFlags has the flag for each approval that the operator gives. It takes over nothing, and overwrites nothing.
var approvalFlags = map[string]string{
	"delete":       "--allow-delete",
	"replace":      "--allow-replace",
	"delete-first": "--allow-replace",
	"data-loss":    "--allow-data-loss",
}

// approve adds the approvals that the plan asks for, except those for a loss that the operator does not mean.
func (o *order) approve(inApp bool) {
	var refused []address
	for _, it := range o.shown.items {
		if it.needs("data-loss") && !it.isMeant(o.source) {
			refused = append(refused, it.address())
		}
	}
	for _, it := range o.shown.items {
		if slices.Contains(refused, it.address()) {
			continue
		}
		if it.needs("data-loss") {
			o.losses = append(o.losses, it)
		}
		for _, need := range it.Needs {
			name := it.ID
			if inApp {
				name = it.address().String()
			}
			if need == "delete-first" {
				name += "=delete-first"
			}
			if flag := approvalFlags[need]; flag != "" {
				o.args = append(o.args, flag, name)
			}
		}
	}
}
