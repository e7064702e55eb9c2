//go:build long

package operator

import (
	"slices"
	"time"

	"reclaim/engine/enginetest/testtool"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// roundTrip hands the app to CloudFormation and takes it on trial. It tries a release there, finishes the import, and finishes the release.
// The step's mishap strikes in each hand-over.
func (op *operator) roundTrip(s step) (settled bool) {
	export := line{"export", "--to-cloudformation"}.with(op.target("")...)
	if !op.settled || !op.reclaim(shop, export.with("--dry-run"), mishap{}).succeeded() {
		return op.settled
	}
	managed := op.ownRecords()
	op.wasImported = true
	op.handOver(export, s.mishap, nil)

	finish := line{"import", "--from-cloudformation"}.with(op.target("")...).with("--out", op.path(shop, "imported"))
	if s.quits {
		op.handOver(finish.with("--keep-stack"), mishap{}, managed)
		op.handOver(line{"destroy"}.with(op.target("")...), s.mishap, nil)
	}
	op.handOver(finish.with("--keep-stack"), s.mishap, managed)
	op.checkNothingIsLeft(op.deploying("", manner{}))

	parameterAtExport := op.parameterValue()
	op.releaseOnTrial(s.edits, managed)
	if op.parameterValue() != parameterAtExport {
		op.restoreParameter(finish, parameterAtExport)
	}
	op.handOver(finish, s.mishap, op.ownRecords())
	op.settled = false
	return op.deployApp(step{})
}

// handOver gives a command that only changes who manages the app, and gives it again after a mishap. want are the records afterwards.
func (op *operator) handOver(l line, m mishap, want []record) {
	began := time.Now()
	r := op.change(shop, l.with("--parallel", "1"), m)
	if r.killed {
		op.recover()
	}
	if !r.succeeded() && !op.change(shop, l, mishap{}).succeeded() {
		fail("a hand-over does not get through", "%s", l)
	}
	op.witness.observeHandover()
	if got := op.ownRecords(); !slices.Equal(got, want) {
		fail("a hand-over has left other records", "%v\nwant %v", got, want)
	}
	objects := map[address]string{}
	for _, rec := range want {
		objects[rec.address()] = rec.Physical
	}
	op.releases = append(op.releases, release{began: began, source: op.repo.head(), after: op.witness.now, objects: objects})
}

// releaseOnTrial deploys once. The trial may block any of that, and must keep all that CloudFormation counts on.
func (op *operator) releaseOnTrial(edits []edit, imported []record) {
	before := op.witness.now
	op.commit(edits)
	c := op.newCourse(op.deploying("", manner{}), nil)
	op.carryOut(c, suggestion{line: c.own, isOwn: true})
	lost := lists.Filter(imported, func(rec record) bool { return !op.witness.now.keeps(before, rec.Physical) })
	if len(lost) > 0 {
		fail("a trial has deleted an imported object", "%v", lost)
	}
}

// restoreParameter checks that an import does not finish after the trial has changed an SSM parameter that a stack reads,
// because CloudFormation would update the reader. The simulated CloudFormation cannot update a resource, so the operator
// then restores the parameter by hand.
func (op *operator) restoreParameter(finish line, value string) {
	refusal := op.change(shop, finish, mishap{})
	explains := func(p problem) bool { return testtool.Says(p.Message, words.LetGoWouldChange.With("*")) }
	if !slices.ContainsFunc(refusal.problems(), explains) {
		fail("an import lets CloudFormation update a resource", "%s", finish)
	}
	op.note("  the operator restores %s", parameterName)
	check(op.cloud.SetProperties(parameterType, parameterName, tree{"Value": value}))
	op.witness.observeHandover()
}

func (op *operator) ownRecords() []record {
	return lists.Filter(op.records(), func(rec record) bool { return slices.Contains(stacks, rec.Stack.Name) })
}
