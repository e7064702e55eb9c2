package deploy

import (
	"testing"
	"time"

	"reclaim/engine/decide"
	"reclaim/engine/diff"
	"reclaim/engine/enginetest/fakes"
	"reclaim/engine/model/action"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/plan"
)

func withNote(o *resource.Observation) { o.Params = o.Params.With("Note", value.Of("added")) }

// removalOfNote returns an update of Orders that drops a property for which the service may have a default.
func (s *situation) removalOfNote() *diff.Write {
	schema := s.provider.Schema()
	schema.Param("Note").Loose = true
	schema.Window = time.Minute
	before := showing(withNote).object
	in := diff.Input{Schema: schema, Sealer: s.env.Sealer, Deployed: true, Stored: true,
		Desired: fakes.Params(), Recorded: before.Params, Observed: before}
	return &diff.Write{Input: in, Fields: diff.Compare(in).Fields}
}

// S29
func TestADeployWaitsBrieflyBeforeItCallsADroppedValueKept(t *testing.T) {
	isKept := safetyRule(t, func(s *situation) bool {
		w := s.removalOfNote()
		s.readAfterWrite(s.ctx, s.record(), w)
		return len(w.Unmoved(diff.Kept)) > 0
	}, ifRecorded("Orders", justTouched))
	isKept("the first read is late", false, ifReads(showing(withNote), showing()))
	isKept("the value stays", true, ifReads(showing(withNote)))
}

// S24: a late read must not fail a rollback.
func TestARollbackWaitsForADroppedValueUnlessAWSIsKnownToKeepIt(t *testing.T) {
	var sticky value.Path
	ifSticky := func(path value.Path) premise { return func(*situation) { sticky = path } }
	waits := safetyRule(t, func(s *situation) bool {
		w := s.removalOfNote()
		w.Fields = append(w.Fields, diff.Field{Path: sticky, Fate: "sticky"})
		return s.mayYetLeave(w, "Note")
	}, ifVerb(plan.VerbRollback))
	waits("AWS keeps that value", false, ifSticky("Note"))
	waits("AWS keeps only another value", true, ifSticky("Policy"))
	waits("the run is a deploy", false, ifSticky("Policy"), ifVerb(plan.VerbDeploy))
}

// S24
func TestOnlyAReadShowsThatAValueIsGoneWhichWasExpectedToStay(t *testing.T) {
	expectsNote := func(it *plan.Item) { it.StaysLive = []value.Path{"Note"} }
	isGone := safetyRule(t, func(s *situation) bool {
		w := s.removalOfNote()
		w.After = s.reads[0].object
		caveats := s.reportKeptValues(&decide.Subject{}, w)
		return len(s.leftValues.Foreseen) == 0 && len(caveats) == 0
	}, ifVerb(plan.VerbRollback), ifRecorded("Orders"), ifPlanned(action.Update, expectsNote))
	isGone("the read lacks it", true, ifReads(showing()))
	isGone("the read has it", false, ifReads(showing(withNote)))
	isGone("no read has succeeded", false, ifReads(reading{}))
}

// S24: a deploy that left the value would report a template that AWS does not have.
func TestOnlyARollbackGoesOnWithoutARefusedRemoval(t *testing.T) {
	when := safetyRule(t, func(s *situation) string {
		s.refusedUndo.call = resource.Call{Name: "Update", Params: []string{"Note"}}
		u := &preparedUpdate{Write: *s.removalOfNote()}
		return s.story(s.leaveRefusedUndo(&decide.Subject{}, u, failed(refusedAs(resource.Rejected))))
	}, ifRecorded("Orders"))
	when("the run is a rollback", "decides again", ifVerb(plan.VerbRollback))
	when("the run is a deploy", "failed")
}
