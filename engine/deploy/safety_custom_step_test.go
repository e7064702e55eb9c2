package deploy

import (
	"context"
	"testing"
	"time"

	"reclaim/engine/decide"
	"reclaim/engine/enginetest/fakes"
	"reclaim/engine/model/action"
	"reclaim/engine/model/event"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/plan"
)

func (s *situation) stepOfOrders() *customStep {
	rec := s.record()
	return &customStep{task: s.task, rec: rec, s: &decide.Subject{Record: rec}}
}

// S63
func TestAnUnapprovedDeleteBlocksACustomResourceThatWasNotReplaced(t *testing.T) {
	when := safetyRule(t, func(s *situation) event.Result { return s.stepOfOrders().approved(s.ctx, &s.decided).result },
		ifRecorded("Orders", handledByFunction), ifPlanned(action.Delete),
		ifDecided(action.Delete, needing(plan.ApprovalDelete)))
	when("the handler has set its ID", event.Blocked)
	when("it has the default ID", event.Blocked, func(s *situation) { s.stored[0].Custom.DefaultID = true })
	when("the delete is approved", goesOn, ifGranted(plan.ApprovalDelete), ifPlanned(action.Delete, needing(plan.ApprovalDelete)))
}

// S63
func TestOnlyItsOwnRollbackExcusesTheChangedRecordOfACustomResource(t *testing.T) {
	changedByRun := func(isRolledBack bool) premise {
		return func(s *situation) { s.stored[0].RolledBack = isRolledBack }
	}
	when := safetyRule(t, func(s *situation) event.Result { return s.stepOfOrders().approved(s.ctx, &s.decided).result },
		ifRecorded("Orders", handledByFunction), ifPlanned(action.Delete), ifDecided(action.Delete, func(it *plan.Item) { it.Rev++ }))
	when("the run has restored its predecessor", goesOn, changedByRun(true))
	when("the record has changed otherwise", event.Stale, changedByRun(false))
}

func TestACustomDeleteIsSkippedOnlyForASuccessorThatStays(t *testing.T) {
	sameTarget := func(r *record.Record) {
		r.Type = ordersType
		r.Physical = "orders"
	}
	when := safetyRule(t, func(s *situation) string { return s.stepOfOrders().successor() },
		ifRecorded("Orders", handledByReclaim), ifRecorded("Renamed", handledByReclaim, sameTarget))
	when("the other resource is deployed", "Renamed",
		ifSoFar(func(s *situation) { s.known.Set("Renamed", s.provider.Schema(), nil, nil) }))
	when("it is removed too", "")
}

func TestAHandlerWaitsForThePermissionsOfEveryRecordedDependency(t *testing.T) {
	dependingOn := func(ids ...string) recordOption {
		return func(r *record.Record) {
			for _, id := range ids {
				r.DependsOn = append(r.DependsOn, record.Ref{ID: id, Gen: 2})
			}
		}
	}
	waits := safetyRule(t, func(s *situation) bool {
		return s.stepOfOrders().awaitPolicies(s.ctx) && s.now().Equal(fakes.Now.Add(time.Minute))
	}, ifRecorded("Orders", dependingOn("Function", "Role")), ifRecorded("Role", justTouched),
		ifType(otherType, func(s *resource.Schema) { s.PermissionDelay = time.Minute }))
	waits("another dependency has no record", true)
	waits("its type is unsupported", true, ifRecorded("Function", ofUnsupportedType))
	waits("the records depend on each other", true, ifRecorded("Function", dependingOn("Orders")))
}

// S47: a request that is recorded as accepted is awaited, and never sent.
func TestACustomRequestThatIsNotSentIsNotRecordedAsAccepted(t *testing.T) {
	s := newSituation(t, []premise{ifRecorded("Orders", handledByReclaim), ifLockLost})
	step := s.stepOfOrders()
	step.secrets = decide.NewSecrets(nil, s.env.Sealer)
	_, end, err := step.sendOnce(s.ctx, &record.Request{ID: "q-1", Type: resource.UpdateRequest})
	if open := s.record().OpenRequest(); err != nil || end.result != event.Skipped || open != nil {
		t.Errorf("got %q and %v, with the open request %v", end.result, err, open)
	}
}

// freeingContext ends another request's turn as soon as a task waits for it. Its Done never fires, so the turn wins
// even against a cancellation.
type freeingContext struct {
	context.Context
	taken turn
}

func (c freeingContext) Done() <-chan struct{} {
	c.taken.release()
	return nil
}

// S39
func TestAQueuedCustomRequestIsNotSentOnceTheRunStops(t *testing.T) {
	when := safetyRule(t, func(s *situation) event.Result {
		taken := make(turn, 1)
		taken <- struct{}{}
		return s.stepOfOrders().awaitTarget(freeingContext{s.ctx, taken}, taken).result
	})
	when("the run goes on", goesOn)
	when("another resource has failed", event.Skipped, ifDraining(whyFailed))
	when("it finishes a change", goesOn, ifDraining(whyFailed), ifActed)
	when("the run is cancelled", event.Skipped, ifCancelled, ifActed)
}
