package deploy

import (
	"testing"

	"reclaim/engine/diff"
	"reclaim/engine/model/action"
	"reclaim/engine/model/event"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/plan"
)

func keepingDrift(it *plan.Item) {
	it.Managed = []resource.Managed{{Path: resource.AnyDrift, By: "drift: keep"}}
}

// sizeKeptAt is an outside change of Size that stays.
func sizeKeptAt(observed int) itemOption {
	return havingField(diff.Field{Path: "Size", Verdict: diff.Match, Fate: "kept", Observed: value.Of(observed)})
}

var ifAVersionCopiesIt = ifSoFar(func(s *situation) { s.deployment.published["Orders"] = resource.Copies{} })

// S66
func TestARunLosesOrPublishesOnlyTheDriftThatItsPlanShowed(t *testing.T) {
	when := safetyRule(t, func(s *situation) event.Result { return s.permitDrift(&s.decided).result },
		ifPlanned(action.Update, keepingDrift, sizeKeptAt(9)))
	overwrites := ifDecided(action.Update, sizeDrifted)
	when("the value stays", goesOn, ifDecided(action.Update, sizeKeptAt(9)), ifAVersionCopiesIt)
	when("the run would overwrite it", event.Stale, overwrites)
	when("the run would replace the object", event.Stale, ifDecided(action.Replace, sizeKeptAt(9)))
	when("the run only finishes its change", goesOn, overwrites, ifActed)
	when("the resource is blocked", goesOn, ifDecided(action.Blocked, sizeDrifted))
	when("the run must wait first", goesOn, ifDecided(action.Wait, sizeDrifted))

	changedAgain := ifDecided(action.Update, sizeKeptAt(10))
	when("the value has changed again", goesOn, changedAgain)
	when("a version would copy the new value", event.Stale, changedAgain, ifAVersionCopiesIt)
	when("the object was not compared", goesOn, ifDecided(action.Reclaim), ifAVersionCopiesIt)
	when("a version copies the object's successor", goesOn, ifDecided(action.Replace, sizeKeptAt(10)), ifAVersionCopiesIt,
		ifPlanned(action.Update, keepingDrift, sizeKeptAt(9), possiblyReplacing))

	readsAgain := safetyRule(t, func(s *situation) bool { return s.deployment.publishesKeptDrift(s.planned) },
		ifPlanned(action.Noop, sizeKeptAt(9)))
	readsAgain("a version copies a kept value", true, ifAVersionCopiesIt)
	readsAgain("no version does", false)
	readsAgain("no value is kept", false, ifAVersionCopiesIt, ifPlanned(action.Noop))

	differing := func(fate diff.Fate) premise {
		return ifPlanned(action.Update, havingField(diff.Field{Path: "Size", Verdict: diff.Differs, Fate: fate}))
	}
	mayOverwrite := safetyRule(t, func(s *situation) bool { return len(s.runState().Overwrites) > 0 })
	mayOverwrite("the plan has shown the write", true, ifPlanned(action.Update, sizeEdited))
	mayOverwrite("the plan has shown no difference", false, ifPlanned(action.Update, sizeUnchanged))
	mayOverwrite("the plan has said that the value may stay", false, differing("may-be-kept"))
	mayOverwrite("only a replacement was to lose it", false, differing("lost-with-old"))
}

// S66. A difference at an unconfirmed path may be our own failed write, so it is never kept as drift.
func TestAWriteStaysUnconfirmedUntilAReadHasShownIt(t *testing.T) {
	unconfirmed := ifRecorded("Orders", func(r *record.Record) { r.Unconfirmed = []value.Path{"Size"} })
	when := safetyRule(t, func(s *situation) bool {
		s.deployment.confirmAsPlanned(s.ctx, s.planned)
		return len(s.record().Unconfirmed) > 0
	}, unconfirmed, ifPlanned(action.Noop))
	when("the plan has found no difference", false)
	when("the plan has found one", true, ifPlanned(action.Update))
	when("the plan has not read the object", true, ifPlanned(action.Noop, func(it *plan.Item) { it.Unread = true }))
	when("the write is newer than the plan", true, func(s *situation) { s.stored[0].Rev++ })
	when("the plan is a rollback", true, ifVerb(plan.VerbRollback))

	afterUpdate := func(calls int, unwritten ...string) func(string, bool, ...premise) {
		return safetyRule(t, func(s *situation) bool {
			u := preparedUpdate{calls: make([]resource.Call, calls)}
			u.After, _ = s.nextRead(nil)
			return len(stillUnconfirmed(s.record(), u, unwritten)) > 0
		}, unconfirmed)
	}
	afterUpdate(1)("a read follows the write", false)
	afterUpdate(1)("no read shows the object", true, ifReads(reading{}))
	afterUpdate(1)("the request still runs", true,
		func(s *situation) { s.stored[0].InFlight = &record.InFlight{Request: "r-1"} })
	afterUpdate(1, "Size")("the service has ignored the value", true)
	afterUpdate(0)("the value was in place already", false, ifReads(reading{}))
}
