package deploy

import (
	"context"
	"errors"
	"strings"
	"testing"
	"time"

	"reclaim/engine/decide"
	"reclaim/engine/enginetest/fakes"
	"reclaim/engine/model/action"
	"reclaim/engine/model/event"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/plan"
)

func updatingSize(r *record.Record) {
	r.InFlight = &record.InFlight{Call: "Update", Request: "r-1",
		Sent: record.SentValues{}.With(fakes.Params(), []string{"Size"}, "")}
}

// S17, S88
func TestARunRepeatsOnlyTheEarlierUpdateThatItsPlanShowed(t *testing.T) {
	when := safetyRule(t, func(s *situation) string {
		s.expectEarlierUpdate()
		return strings.Join(s.earlierRequest.params, ", ")
	}, ifRecorded("Orders", updatingSize))
	when("the plan has seen the record", "Size")
	when("the update came after the plan", "", func(s *situation) { s.stored[0].Rev++ })
}

// S88
func TestAnEarlierUpdateIsResolvedOnlyBeforeItsOwnProviderChangesTheObject(t *testing.T) {
	deletesFirst := func(it *plan.Item) { it.Order = plan.DeleteFirst }
	withCall := func(it *plan.Item) { it.Calls = []string{"Create"} }
	when := safetyRule(t, func(s *situation) string {
		return s.story(s.resolveEarlierUpdate(s.ctx, &decide.Subject{Record: s.record()}, &s.decided))
	}, ifRecorded("Orders", updatingSize), ifRequestIs(resource.RequestDone), ifDecided(action.Delete))
	when("the type is the same", "decides again")
	when("the template names another type", "goes on", func(s *situation) { s.stored[0].Type = otherType })
	when("the object is updated", "decides again", ifDecided(action.Update))
	when("its replacement deletes it first", "decides again", ifDecided(action.Replace, deletesFirst))
	when("its replacement creates first", "goes on", ifDecided(action.Replace, withCall))
	when("a replacement that would delete first is blocked", "goes on", ifDecided(action.Blocked, deletesFirst))
	when("the object is retained", "goes on", ifDecided(action.Retain))
	when("only its record is dropped", "goes on", ifDecided(action.Delete, sendingNothing))
}

// S88
func TestAnEarlierRequestIsReportedAsUnknownOnlyIfItsOutcomeMatters(t *testing.T) {
	ofCreate := safetyRule(t, func(s *situation) int {
		s.resolveRunningCreate(s.ctx)
		return len(s.warnings)
	}, ifRecorded("Orders", func(r *record.Record) { r.Running = "r-1" }))
	ofCreate("the object stays", 1)
	ofCreate("it is deleted anyway", 0, ifPlanned(action.Delete))

	ofDelete := safetyRule(t, func(s *situation) int {
		s.resolveEarlierDelete(s.ctx)
		return len(s.warnings)
	}, ifRequestIs(resource.RequestUnknown))
	ofDelete("the delete got no answer", 1, ifDeleteSent(""))
	ofDelete("the request is an accepted update", 0, ifRecorded("Orders", inStatus(record.Deleting), updatingSize))
}

// S32
func TestTheFailureOfAnEarlierUpdateDoesNotQuoteTheSecretThatItReplaces(t *testing.T) {
	rec := &record.Record{Params: value.Map{"Note": fakes.Sealer().Seal(value.Of("hunter2").AsSensitive())},
		Pending: value.Map{"Note": value.Of("plain")}}
	failure := &resource.Error{Kind: resource.Rejected, Err: errors.New("cannot change hunter2")}
	if got := withoutSecrets(rec, failure).Error(); strings.Contains(got, "hunter2") {
		t.Errorf("got %q", got)
	}
}

// S88
func TestOnlyAnApprovedItemCancelsARunningCreate(t *testing.T) {
	when := safetyRule(t, func(s *situation) bool {
		return s.mayCancelCreate(&decide.Subject{Record: s.record(), Provider: s.provider}, &s.decided)
	}, ifRecorded("Orders", func(r *record.Record) { r.Running = "r-1" }),
		ifType(ordersType, func(s *resource.Schema) { s.Deployments = &resource.Deployments{} }),
		ifPlanned(action.Delete), ifDecided(action.Delete, needing(plan.ApprovalDelete)))
	when("the delete is approved", true, ifGranted(plan.ApprovalDelete))
	when("it is not approved", false)
	when("the plan showed it as blocked", false, ifGranted(plan.ApprovalDelete), ifPlanned(action.Blocked))
}

// S88
func TestTheTimeoutOfARunningCreateCountsFromItsCallOnlyInTheSameRun(t *testing.T) {
	sentBy := func(run string) premise {
		return func(s *situation) {
			s.stored[0].Intent.Attempts = []record.Attempt{{RunID: run, SentAt: fakes.Now.Add(-24 * time.Hour)}}
		}
	}
	when := safetyRule(t, func(s *situation) string { return s.story(s.awaitCreate(s.ctx, s.record(), "r-1", false)) },
		ifRecorded("Orders"), ifCreateIs(resource.RequestRunning, resource.RequestDone))
	when("this run has sent it long ago", "uncertain", sentBy(currentRun))
	when("an earlier run has", "goes on", sentBy("run-1"))
	when("the record has no attempt", "goes on")
}

// scriptedCreates is a service that carries out creates later. The last of its states repeats.
type scriptedCreates struct {
	fakes.Provider
	states *[]resource.RequestState
}

func (c scriptedCreates) Request(context.Context, string) (resource.Request, error) {
	return resource.Request{State: nextOf(c.states)}, nil
}

func ifCreateIs(states ...resource.RequestState) premise {
	return func(s *situation) {
		left := states
		s.service = func(p fakes.Provider) resource.Provider { return scriptedCreates{Provider: p, states: &left} }
	}
}

// S22
func TestARefusedUpdateLeadsToAtMostOneReplacement(t *testing.T) {
	refused := resource.Call{Name: "Update", Params: []string{"Size"},
		Run: func(context.Context) error { return refusedAs(resource.NeedsReplacement) }}
	fails := safetyRule(t, func(s *situation) bool {
		return s.runCalls(s.ctx, s.record(), []resource.Call{refused}).result == event.Failed
	}, ifRecorded("Orders"))
	fails("it is the first refusal", false)
	fails("the service has refused before", true, ifRefusedInPlace)
	fails("the object is the replacement", true, ifSoFar(func(s *situation) { s.replaced = true }))
}
