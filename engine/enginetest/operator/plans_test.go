//go:build long

package operator

import (
	"slices"

	"reclaim/engine/enginetest/testtool"
	"reclaim/engine/words"
)

// The checks of this file compare a plan with what has really happened.

// checkMovesHold checks that a plan does not drop the source of a move that was asked for.
func (op *operator) checkMovesHold(p plan, given []move, source commit, records []record) {
	for _, m := range movesMeant(source, records) {
		drops := func(it item) bool { return it.address() == m.from && it.dropped() != "" }
		isAsked := slices.Contains(given, m) || source.lists(m)
		if isAsked && slices.ContainsFunc(p.items, drops) {
			fail("a move that was asked for has lapsed", "%s", m)
		}
	}
}

// checkWayBack checks a plan that returns to an earlier release.
// named is the release that the named run's stack returns to.
func (op *operator) checkWayBack(o order, named release, records []record) {
	p := o.shown
	if slices.Contains(p.notes, words.RollbackLosesManualFix) {
		fail("a rollback warns of a manual fix that nobody has made", "")
	}
	targets := map[string]release{}
	for stack, run := range p.asOf {
		if o.args.has("--release") && run != "" { // Each stack then returns to its own previous run.
			targets[stack] = op.releaseOf(stack, run)
		}
	}
	for _, it := range p.items {
		earlier, hasOwnTarget := targets[it.stack]
		if !hasOwnTarget {
			earlier = named
		}
		id := earlier.objects[it.address()]
		if !op.witness.now.keeps(earlier.after, id) {
			continue
		}
		if it.says(words.RollbackGone, words.RollbackOldOneGone) {
			fail("an existing object is called deleted", "%s is %s: %s", it.address(), id, it.Detail)
		}
		renamed := slices.ContainsFunc(records, func(r record) bool { return r.Physical == id && r.Stack.Name == it.stack && r.ID != it.ID })
		if renamed && !it.says(words.RollbackMoveUnfinished) && (it.Action == "create" || len(it.LooksMoved) > 0) {
			fail("going back does not reverse a move", "%s is %s: %s", it.address(), id, it.Detail)
		}
	}
}

func (op *operator) checkNothingIsCalledDeleted(p plan) {
	for _, it := range p.items {
		_, exists := op.witness.now[it.Physical]
		if exists && it.says(words.DeletedOutside, words.DeleteIsKept, words.DeletedByEarlierRun, words.DeletedSince) {
			fail("an existing object is called deleted", "%s is %s: %s", it.address(), it.Physical, it.Detail)
		}
	}
}

// says also reads the reason, which is all that a rollback gives if it has nothing to run.
func (it item) says(codes ...words.Code) bool {
	inReason := slices.ContainsFunc(codes, func(code words.Code) bool { return testtool.Says(it.Reason, code.With()) })
	return inReason || slices.ContainsFunc(it.Why, func(why struct{ Code words.Code }) bool { return slices.Contains(codes, why.Code) })
}
