package deploy

import (
	"slices"
	"testing"

	"reclaim/engine/decide"
	"reclaim/engine/enginetest/fakes"
	"reclaim/engine/model/action"
	"reclaim/engine/model/event"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/verdict"
	"reclaim/engine/recovery"
	"reclaim/engine/words"
)

// S15
func TestADecisionChoosesExactlyOneObjectThatWasRead(t *testing.T) {
	choosing := func(physical string) func(string, event.Result, ...premise) {
		return safetyRule(t, func(s *situation) event.Result {
			return s.choose(&recovery.Finding{Candidates: []recovery.Candidate{
				{Physical: "first", Observation: fakes.Observation()},
				{Physical: "unread"},
			}}, physical).result
		})
	}
	choosing("first")("it names one", goesOn)
	choosing("")("it names none of two", event.Blocked)
	choosing("unread")("its object was not read", event.Blocked)
	if got := chosen(&recovery.Finding{Candidates: []recovery.Candidate{{Physical: "unread"}}}); got != nil {
		t.Errorf("%s counts as chosen", got.Physical)
	}
}

// S17
func TestAVoidDecisionNamesOnlyTheReadsThatHaveChanged(t *testing.T) {
	decided := &record.Decision{Looks: []record.Look{
		{Call: "Get", Result: "absent"}, {Call: "List", Result: "none"}, {Call: "Status", Result: "running"},
	}}
	now := &recovery.Finding{Looks: []record.Look{{Call: "Get", Result: "found"}, {Call: "List", Result: "none"}}}
	want := []string{words.RunReadMoved.With("Get", "absent", "found").String()}
	if got := changesSince(decided, now); !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}

// S18
func TestAnUnchosenCandidateBecomesAnOrphanOnlyWithOurMark(t *testing.T) {
	found := func(owner resource.Tags, object *resource.Observation) func(string, int, ...premise) {
		finding := &recovery.Finding{Candidates: []recovery.Candidate{{Owner: owner, Observation: object}}}
		return safetyRule(t, func(s *situation) int {
			return len(s.markedCandidates(&decide.Subject{Record: s.record(), Observed: decide.Observed{Finding: finding}}))
		}, ifRecorded("Orders", func(r *record.Record) { r.Intent.Nonce = fakes.Nonce }))
	}
	found(resource.Tags{resource.TagNonce: fakes.Nonce}, fakes.Observation())("it has only our nonce", 1)
	found(resource.Tags{resource.TagNonce: "other"}, fakes.Observation())("it has another nonce", 0)
	found(resource.Tags{resource.TagStore: fakes.Store}, nil)("it was not read", 0)

	safetyRule(t, func(s *situation) event.Result {
		s.decision = &record.Decision{Choice: action.Reclaim, Physical: "orders", Verdict: verdict.Ambiguous}
		return s.keepUnchosen(s.ctx).result
	})("another run has finished the create", goesOn, ifRecorded("Orders"))
}
