//go:build long

package operator

import (
	"fmt"
	"slices"
	"strings"
	"time"
)

// An incident is a series of releases, most of which are rolled back. The operator is in a hurry, and approves no loss
// of data, so the rollbacks leave new tables behind. After each step, the cloud must have the values of the release that
// should be live. That expectation comes from the story alone, never from the program's history.

// A liveRelease is the release that should be in service.
type liveRelease struct {
	commit
	served string // see world.served
}

// incidentActions undo their own release, so they do not change which release should be live.
var incidentActions = []action{releaseAndUndo, failAndUndo, releaseAndRevert}

// incident draws a bad release that adds a table, and one to three further releases.
func (d dice) incident(hasService bool) []step {
	draw := func(a action) step {
		s := step{action: a, target: d.Int(), edits: []edit{d.edit(change), d.edit(change)}}
		if hasService && d.oneIn(2) {
			s.edits = append(s.edits, edit{kind: changeCode}, edit{kind: changeMode})
		}
		if a == failAndUndo {
			s.mishap = mishap{refused, d.IntN(5)}
		}
		return s
	}
	steps := []step{draw(choose([]action{releaseAndUndo, releaseAndUndo, releaseAndRevert}, d.Int()))}
	steps[0].edits = append(steps[0].edits, d.edit(addTable))
	for range 1 + d.IntN(3) {
		steps = append(steps, draw(choose([]action{releaseAndUndo, releaseAndUndo, failAndUndo, failAndUndo, deployApp}, d.Int())))
	}
	return steps
}

// releaseAndUndo deploys the head, or lets that deploy fail, and rolls the release back. It does nothing unless the
// story knows which release is live.
func (op *operator) releaseAndUndo(s step) {
	if op.live == nil {
		return
	}
	began := time.Now()
	if s.action == failAndUndo {
		op.failRelease(s)
	} else if !op.deployApp(s) {
		fail("a release after a rollback does not get through", "")
	}
	op.settled = false
	wishes := op.releaseRollbacksSince(began, manner{quits: true})
	if len(wishes) > 0 {
		op.pursue(op.approvingReplacements(choose(wishes, s.target)))
	}
	op.checkLive("a rollback does not restore the release that was live", stacks...)
}

// releaseAndRevert deploys the head, and then the commit that was live. It does nothing unless the story knows that
// commit.
func (op *operator) releaseAndRevert(s step) {
	if op.live == nil {
		return
	}
	if !op.deployApp(s) {
		fail("a release does not get through", "")
	}
	op.settled = false
	op.note("  commit %d: revert the release", len(op.repo.commits))
	op.repo.commits = append(op.repo.commits, op.live.commit)
	op.commit(nil)
	reverting := op.deploying("", manner{hasty: true, quits: true}, "--allow-revisions", "--allow-delete", "*")
	op.pursue(op.approvingReplacements(reverting))
	op.checkLive("a revert does not restore the release that was live", stacks...)
}

// approvingReplacements adds to a command the approvals that it needs to return to a retained layer.
func (op *operator) approvingReplacements(w wish) wish {
	for _, it := range planIn(op.read(w.run.preview())).items {
		if it.needs("replace") {
			w.run = w.run.with("--allow-replace", op.project.nameOf(it.stack)+":"+it.ID)
		}
	}
	return w
}

// failRelease deploys the head once, and checks each stack whose automatic rollback has finished.
func (op *operator) failRelease(s step) {
	c := op.newCourse(op.deploying("", manner{hasty: true, flag: rollBackUpdates, mishap: s.mishap}), nil)
	op.carryOut(c, suggestion{line: c.own, isOwn: true})
	for _, one := range c.last.byStack() {
		back := resultOf[struct{ Rollback *struct{ Exit int } }](one).Rollback
		if back != nil && back.Exit == 0 {
			op.checkLive("an automatic rollback does not restore the release that was live", stackName(one.Stack))
		}
	}
}

// checkLive compares some stacks in the cloud with the release that should be live.
func (op *operator) checkLive(check string, in ...string) {
	physical := map[address]string{}
	for _, rec := range op.records() {
		physical[rec.address()] = rec.Physical
	}
	for _, r := range op.live.resources {
		id := physical[r.address()]
		if r.kind == layer { // The revision in service is the one that the layer's dependent has.
			id = op.witness.now.usedBy(op.live.usersOf(r.number)[0].number)[0]
		}
		if has := op.witness.now[id].settings; slices.Contains(in, r.stack) && !strings.Contains(has, r.settingInCloud()) {
			fail(check, "%s lacks %s: %s", r.address(), r.settingInCloud(), has)
		}
	}
	if slices.Contains(in, functionStack) && op.served() != op.live.served {
		fail(check, "the alias serves %s instead of %s", op.served(), op.live.served)
	}
	hasMode := strings.HasPrefix(op.parameterValue(), fmt.Sprintf("mode %d ", op.live.mode))
	if op.project.hasService && slices.Contains(in, writerStack) && !hasMode {
		fail(check, "the parameter is %q instead of mode %d", op.parameterValue(), op.live.mode)
	}
}

// settingInCloud returns the part of object.settings that shows the resource's setting.
func (r resource) settingInCloud() string {
	switch {
	case r.kind == table:
		return fmt.Sprintf(`"setting":"%d"`, r.setting)
	case r.kind == layer:
		return fmt.Sprintf(`"%d.zip"`, r.setting)
	case r.uses != 0:
		return fmt.Sprintf(`"%d %d `, r.number, r.setting)
	}
	return fmt.Sprintf(`setting %d"`, r.setting)
}
