//go:build long

package operator

import (
	"fmt"
	"slices"
	"time"

	"reclaim/engine/enginetest/testtool"
	"reclaim/engine/words"
)

// badRelease draws a release of several edits, which the operator then rolls back as a whole.
func (d dice) badRelease(hasService bool) step {
	s := step{action: rollBackRelease, target: d.Int()}
	for range 2 + d.IntN(2) {
		s.edits = append(s.edits, d.edit(choose([]editKind{change, change, change, addTable, addTopic, rename, replace}, d.Int())))
	}
	if hasService {
		s.edits = append(s.edits, edit{kind: changeCode}, edit{kind: changeMode})
	}
	s.quits = d.oneIn(3)
	s.flag = choose([]string{"", rollBackUpdates}, d.Int())
	s.mishap = choose([]mishap{{}, {refused, d.IntN(6)}, {killed, d.IntN(24)}}, d.Int())
	return s
}

// rollBackRelease deploys the head, in as many attempts as that takes, and rolls the release back from one of its runs. The rollback
// has the same mishap as the deploy. before is the commit that the app had.
func (op *operator) rollBackRelease(s step, before commit) {
	wasSettled := op.settled
	served := op.served()
	began := time.Now()
	op.deployApp(s)
	op.settled = false
	wishes := op.releaseRollbacksSince(began, manner{mishap: s.mishap})
	if len(wishes) == 0 {
		return
	}
	w := choose(wishes, s.target)
	rollbackBegan := time.Now()
	isBack := op.pursue(w)
	mayHaveDeleted := slices.ContainsFunc(s.edits, func(e edit) bool { return e.kind == replace })
	switch {
	case !wasSettled, mayHaveDeleted && !isBack:
		return
	case !isBack:
		fail("the rollback of an ordinary release does not get through", "")
	case op.served() != served:
		fail("the rollback of a release does not restore the service", "%s, and before the release %s", op.served(), served)
	case !op.change(shop, w.run, mishap{}).succeeded():
		fail("a finished rollback of a release cannot be repeated", "")
	}
	op.write(shop, op.project.files(before))
	// After an automatic rollback has retained a new table, the retry takes that table over. A rollback never removes a
	// resource that was taken over (S24), so the earlier commit still has to drop the table's record.
	takenOver := op.takenOverBetween(began, rollbackBegan)
	isUnexpected := func(it item) bool {
		dropsTakenOver := it.Action == "retain" && takenOver[it.address()]
		return it.changes() && !dropsTakenOver
	}
	if slices.ContainsFunc(planIn(op.read(op.deploying("", manner{}).run.preview())).items, isUnexpected) {
		fail("the earlier commit has changes after the rollback of a release", "")
	}
}

// releaseRollbacksSince returns a rollback with --release for each deploy run since a time.
func (op *operator) releaseRollbacksSince(began time.Time, m manner) (wishes []wish) {
	for _, stack := range stacks {
		for _, r := range op.deploysSince(stack, began) {
			wishes = append(wishes, wish{run: line{"rollback", r.ID, "--release"}, stack: stack, manner: m})
		}
	}
	return wishes
}

// takenOverBetween returns the existing resources that the deploys of a period planned to reclaim or take over.
func (op *operator) takenOverBetween(from, until time.Time) map[address]bool {
	found := map[address]bool{}
	for _, r := range op.releases {
		if r.began.Before(from) || !r.began.Before(until) {
			continue
		}
		for _, it := range r.shown.items {
			if it.Action == "reclaim" || it.Action == "adopt" {
				found[it.address()] = true
			}
		}
	}
	return found
}

// mustRevertRelease reports whether the rollback of a release says that only a deploy of the earlier templates can undo the release,
// because the release has deleted a resource, moved one to another stack, or followed an unfinished rollback.
func (op *operator) mustRevertRelease(c *course) bool {
	if !c.run.has("--release") {
		return false
	}
	reasons := []words.Code{
		words.RollbackDeployApp, words.ExportStaysGone, words.RollbackOutputDeleted, words.ImporterStuck, words.ReleaseMoved,
		words.SourceUndone,
	}
	r := op.read(c.preview())
	givesReason := func(p problem) bool {
		return slices.ContainsFunc(reasons, func(code words.Code) bool { return testtool.Says(p.Message, code.With()) })
	}
	gone := []words.Code{words.RollbackDeployApp, words.RollbackGone, words.RollbackOldOneGone, words.RollbackWouldReplace}
	isGone := func(it item) bool { return it.says(gone...) }
	return slices.ContainsFunc(r.problems(), givesReason) || slices.ContainsFunc(planIn(r).items, isGone)
}

// served describes the code that the service's alias serves. It is "" without a service.
func (w *world) served() string {
	state := w.cloud.State()
	for _, alias := range state.Resources {
		if version := state.ServedBy(alias); version != nil {
			return fmt.Sprint(version.Frozen["codeSha256"])
		}
	}
	return ""
}
