//go:build long

package operator

import (
	"reflect"
	"slices"
	"strings"

	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// runJobTwice gives the fixed command of a pipeline, and gives it again whatever it has suggested. If that rolls back after a failure, its
// second try fails too. Then the operator finishes the release.
func (op *operator) runJobTwice(s step) (settled bool) {
	w := op.deploying("", manner{hasty: true, flag: s.flag, mishap: s.mishap})
	c := op.newCourse(w, nil)
	job := suggestion{line: c.own, isOwn: true}
	looksMoved := lists.Filter(planIn(op.read(job.preview())).items, func(it item) bool { return it.Removal && len(it.LooksMoved) > 0 })
	before := op.witness.now
	if op.carryOut(c, job) == done {
		return true
	}
	withheld := lists.Filter(looksMoved, func(it item) bool { return op.witness.now.keeps(before, it.Physical) })

	op.note("  the job runs again")
	c.mishap = mishap{}
	if s.flag == rollBackUpdates {
		c.mishap = mishap{kind: refused}
	}
	op.carryOut(c, job)
	for _, it := range withheld {
		if !op.witness.now.keeps(before, it.Physical) {
			fail("a job that runs again deletes what its first try has withheld", "%s", it.address())
		}
	}
	onlyUpdates := !slices.ContainsFunc(s.edits, func(e edit) bool { return e.kind != change })
	if op.settled && onlyUpdates && s.flag == rollBackUpdates {
		checkUndoesEarlierTry(c.last)
	}
	op.settled = false
	return op.deployApp(step{})
}

// checkUndoesEarlierTry checks that no automatic rollback has left an update of a table or a secret to a person. A topic may wait for a
// new layer that the first try has published.
func checkUndoesEarlierTry(r reply) {
	for _, one := range r.byStack() {
		for _, it := range resultOf[struct{ Rollback struct{ Items []item } }](one).Rollback.Items {
			standsAlone := strings.HasPrefix(it.ID, string(table)) || strings.HasPrefix(it.ID, string(secret))
			if standsAlone && it.Action == "update" && it.says(words.RollbackChangedEarlier) {
				fail("an automatic rollback leaves the update of an earlier try", "%s", it.ID)
			}
		}
	}
}

// earlierTries returns the items of the latest commands, as far back as they have deployed the same commit.
func (op *operator) earlierTries(source commit) (items []item) {
	for _, earlier := range slices.Backward(op.releases) {
		if !reflect.DeepEqual(earlier.source, source) {
			break
		}
		items = append(items, earlier.shown.items...)
	}
	return items
}
