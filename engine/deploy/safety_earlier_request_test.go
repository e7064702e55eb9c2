package deploy

import (
	"context"
	"errors"
	"strings"
	"testing"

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
func TestAnEarlierUpdateIsResolvedOnlyByTheProviderOfItsType(t *testing.T) {
	when := safetyRule(t, func(s *situation) string {
		return s.story(s.resolveEarlierUpdate(s.ctx, &decide.Subject{Record: s.record()}, &s.decided))
	}, ifRecorded("Orders", updatingSize), ifRequestIs(resource.RequestDone), ifDecided(action.Delete))
	when("the type is the same", "decides again")
	when("the template names another type", "goes on", func(s *situation) { s.stored[0].Type = otherType })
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
		ifPlanned(action.Delete), ifDecided(action.Delete, needing(plan.GrantDelete)))
	when("the delete is approved", true, ifGranted(plan.GrantDelete))
	when("it is not approved", false)
	when("the plan showed it as blocked", false, ifGranted(plan.GrantDelete), ifPlanned(action.Blocked))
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
