package decide_test

import (
	"testing"

	"reclaim/engine/decide"
	"reclaim/engine/diff"
	"reclaim/engine/model/value"
)

// S24
func TestOnlyTheServicesOwnValueIsStoredAsDisplaced(t *testing.T) {
	displaced := func(o outcome) any { return o.Displaced(&o.item)["Note"].Reveal() }
	isLoose := func(w *world) { w.schema.Param("Note").Loose = true }
	addsUnknown := all(with("Build", resized), declares("Note: {Fn::GetAtt: Build.Hash}"))
	s := given(t, isLoose, live("Note: default"), echoed)
	s.when("the template adds the property", declares("Note: ours")).has(displaced, "default")
	s.when("its value is not known yet", addsUnknown).has(displaced, "default")
	s.when("somebody has set it by hand", live("Note: theirs"), declares("Note: ours")).has(displaced, "")
	s.when("the unknown value may be theirs", live("Note: theirs"), addsUnknown).has(displaced, "")
}

// S24
func TestAnEarlierListItemIsRecognizedAtAnyPosition(t *testing.T) {
	isAsBefore := func(path value.Path, live string) func(outcome) any {
		return func(o outcome) any { return o.IsAsBeforeRelease(path, value.Of(live)) }
	}
	hadStep := func(w *world) { w.goal.Reinstates = value.Map{"Steps[0]": value.Of("build")} }
	given(t, rollingBack, hadStep).when("AWS had shown a step before the release").
		has(isAsBefore("Steps[1]", "build"), true).
		has(isAsBefore("Steps[1]", "test"), false).
		has(isAsBefore("Members[0]", "build"), false)
}

// S24
func TestARefusedUndoLeavesTheValueOfTheRelease(t *testing.T) {
	isRefused := running(decide.RunState{LeftLive: []value.Path{"Note"}})
	s := given(t, deployed("Note: good"), rollingBack, isRefused)
	s.when("the release was finished", had("Note: bad")).has(desired("Note"), "bad")
	s.when("its update is unfinished", updating("Note: bad"), live("Note: bad")).has(desired("Note"), "bad")
	s.when("an earlier rollback's update is unfinished", had("Note: bad"), updating("Note: good")).has(desired("Note"), "bad")
	s.when("the release has left the record as it was", live("Note: theirs")).has(desired("Note"), "good")
}

// S24: an earlier update has dropped Note, and AWS has kept the value.
func TestAValueThatAWSHasKeptIsReportedUntilSomethingWritesIt(t *testing.T) {
	staying := func(o outcome) any { return joined(o.ValuesThatStay(&o.item)) }
	keptByAWS := func(w *world) {
		w.schema.Param("Note").Loose = true
		had("Note: release")(w)
		in := diff.Input{Schema: w.schema, Desired: w.template, Recorded: w.record.Params, Observed: &w.object,
			Sealer: w.env.Sealer, Deployed: true}
		w.record.Echo = diff.Write{Input: in, Fields: diff.Compare(in).Fields, After: &w.object}.Echo(w.template)
		recorded("Note: null")(w)
	}
	s := given(t, keptByAWS)
	s.when("nothing changes").plans("noop").has(staying, "Note")
	s.when("another value changes", resized).plans("update").has(staying, "Note")
	s.when("the template sets the value", declares("Note: earlier")).has(staying, "")
	s.when("the object is replaced", renamed).has(staying, "")
}
