package deploy

import (
	"testing"

	"reclaim/engine/decide"
	"reclaim/engine/diff"
	"reclaim/engine/enginetest/fakes"
	"reclaim/engine/model/action"
	"reclaim/engine/model/event"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/plan"
	"reclaim/engine/words"
)

func withCode(code string) func(*resource.Observation) {
	return func(o *resource.Observation) { o.Params = o.Params.With("Note", value.Of(code)) }
}

func returnsCode(it *plan.Item) { it.Marks.Remains.Code = plan.CodeReturns }

// returnOfCode returns an update of Orders from the code "bad" to "good". The code is in Note.
func (s *situation) returnOfCode() *diff.Write {
	schema := s.provider.Schema()
	schema.Code = []string{"Note"}
	before := showing(withCode("bad")).object
	in := diff.Input{Schema: schema, Sealer: s.env.Sealer, Deployed: true, Stored: true,
		Desired: fakes.Params().With("Note", value.Of("good")), Recorded: before.Params, Observed: before}
	return &diff.Write{Input: in, Fields: diff.Compare(in).Fields}
}

// S24
func TestOnlyAReadShowsThatTheSentCodeIsLive(t *testing.T) {
	isLive := safetyRule(t, func(s *situation) resource.Tri {
		w := s.returnOfCode()
		w.After = s.reads[0].object
		s.noteSentCode(resource.Call{Params: []string{"Note"}})
		s.confirmCode(w)
		return s.codeAfter(event.Done)
	}, ifVerb(plan.VerbRollback), ifRecorded("Orders"), ifPlanned(action.Update, returnsCode))
	isLive("the read has the earlier code", resource.Yes, ifReads(showing(withCode("good"))))
	isLive("the read has the release's code", resource.Perhaps, ifReads(showing(withCode("bad"))))
	isLive("no read has succeeded", resource.Perhaps, ifReads(reading{}))
}

// S24
func TestWithoutACallForTheCodeTheResultSaysWhetherItIsLive(t *testing.T) {
	after := func(result event.Result, left ...value.Path) func(string, resource.Tri, ...premise) {
		return safetyRule(t, func(s *situation) resource.Tri {
			s.returnOfCode()
			s.refusedUndo.left = map[string]leftUndo{"Update": {paths: left}}
			return s.codeAfter(result)
		}, ifVerb(plan.VerbRollback), ifRecorded("Orders"), ifPlanned(action.Update, returnsCode))
	}
	after(event.Done)("the step is done", resource.Yes)
	after(event.Done, "Size")("it has left a setting", resource.Yes)
	after(event.Done, "Note")("it has left the code", resource.No)
	after(event.Uncertain)("it is uncertain", resource.Perhaps)
	after(event.Failed)("it has failed", resource.No)
}

// S24
func TestOnlyAReadOfTheSentCodeShowsThatItsSourceWasOverwritten(t *testing.T) {
	expectsHash := func(it *plan.Item) { it.Marks.Remains.CodeHash = value.Of("h-good") }
	showingCode := func(code, hash string) reading {
		return showing(withCode(code), func(o *resource.Observation) { o.Output = value.Map{"Hash": value.Of(hash)} })
	}
	isOther := safetyRule(t, func(s *situation) bool {
		w := s.returnOfCode()
		w.Schema.Witness = resource.Witness{Name: "Hash", Sources: []string{"Note"}}
		w.After = s.reads[0].object
		if caveats := s.reportKeptValues(&decide.Subject{}, w); len(caveats) > 0 {
			t.Errorf("other code is a caveat too: %v", caveats)
		}
		return s.leftValues.HasOtherCode
	}, ifVerb(plan.VerbRollback), ifRecorded("Orders"), ifPlanned(action.Update, expectsHash))
	isOther("the hash is the earlier one", false, ifReads(showingCode("good", "h-good")))
	isOther("the hash is another", true, ifReads(showingCode("good", "h-bad")))
	isOther("the read is late", false, ifReads(showingCode("bad", "h-bad")))
	isOther("no read has succeeded", false, ifReads(reading{}))
	isOther("an earlier try has found that", true, ifReads(reading{}),
		ifPlanned(action.Update, func(it *plan.Item) { it.Marks.Remains.Code = plan.CodeIsLost }))
}

// S24
func TestARollbackSaysWhereTheEarlierCodeIsLiveIfItChangesCodeOrFails(t *testing.T) {
	after := func(isLive resource.Tri, exits ...int) func(string, string, ...premise) {
		return safetyRule(t, func(s *situation) string {
			o := Outcome{Exits: exits, Items: []ItemResult{{ID: "Orders", HasEarlierCode: isLive}}}
			o.noteEarlierCode(s.request.Plan)
			return o.EarlierCode.Sentences().String()
		}, ifVerb(plan.VerbRollback))
	}
	live := words.EarlierCodeIsLive.With("Orders").String()
	notLive := words.EarlierCodeIsNotLive.With("Orders").String()
	inDoubt := words.EarlierCodeIsInDoubt.With("Orders").String()
	isBack := ifPlanned(action.Noop, func(it *plan.Item) { it.Marks.Remains.Code = plan.CodeIsBack })
	returns := ifPlanned(action.Update, returnsCode)
	hasMovingTag := func(s *situation) { s.items[0].Marks.Remains.HasMovingTag = true }

	after("")("it succeeds, and the code was back before", "", isBack)
	after("", ExitError)("it fails, and the code was back before", live, isBack)
	after(resource.Yes)("it has restored the code", live, returns)
	after(resource.Yes)("it has restored an image whose tag can move", inDoubt, returns, hasMovingTag)
	after(resource.No, ExitError)("it has failed to restore that image", notLive, returns, hasMovingTag)
	after(resource.Perhaps, ExitError)("no read has shown the sent code", inDoubt, returns)
}
