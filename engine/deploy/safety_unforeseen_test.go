package deploy

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"testing"
	"time"

	"reclaim/engine/decide"
	"reclaim/engine/enginetest/fakes"
	"reclaim/engine/model/action"
	"reclaim/engine/model/event"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/plan"
	"reclaim/engine/support/invariant"
	"reclaim/engine/support/schedule"
	"reclaim/engine/words"
)

// S20. The service has answered a delete with "not found", but a read shows an object at the key.
func TestADeleteThatMissedIsRepeatedOnlyOnOurObject(t *testing.T) {
	answering := func(refusal resource.Kind) func(string, string, ...premise) {
		return safetyRule(t, func(s *situation) string {
			subject := invariant.Must(s.observe(s.ctx))
			sent := &sentDelete{notFound: refusedAs(resource.NotFound)}
			sent.call = resource.Call{Name: "Delete", Run: func(context.Context) error {
				s.sent = append(s.sent, "Delete")
				if refusal == "" {
					sent.notFound = nil
				}
				return refusedAs(refusal)
			}}
			return s.story(s.confirmGone(s.ctx, subject, sent, fakes.Now))
		}, ifStoreIsCanned, ifPlanned(action.Delete), ifRecorded("Orders", inStatus(record.Deleting)))
	}
	gone := reading{fails: resource.NotFound}
	strangers := showing(noUniqueIDShown, tagShown(resource.TagStore, "store-9"), tagShown(resource.TagNonce, "other"))
	answering("")("it is ours", "Delete, goes on", ifReads(showing(), showing(), gone))
	answering("")("it is somebody else's", "goes on", ifReads(showing(), strangers, gone))
	answering(resource.Rejected)("the second delete is refused", "Delete, failed")
}

// S15
func TestASuccessorTakesTheClaimOnlyOfAnObjectThatIsCertainlyGone(t *testing.T) {
	claiming := func(r *record.Record) { r.Claim = "orders" }
	when := safetyRule(t, func(s *situation) int { return len(s.oldClaimants("orders", s.record())) }, ifRecorded("Orders"))
	when("the old object was replaced", 1, ifRecorded("Orders", claiming, asReplaced))
	when("a rolled back create may still arrive", 0,
		ifRecorded("Orders", claiming, inStatus(record.Creating), func(r *record.Record) {
			r.Gen = 3
			r.RolledBack = true
		}))
}

// S81. Orders leaves the template, and Sales has the same object.
func TestOnlyACertainSharerInheritsAClaim(t *testing.T) {
	sharer := func(status record.Status) premise {
		return ifRecorded("Sales", inStatus(status), func(r *record.Record) { r.Type = ordersType })
	}
	when := safetyRule(t, func(s *situation) string {
		subject := invariant.Must(s.observe(s.ctx))
		s.leaveToSharers(s.ctx, subject)
		return s.records.Current("Sales").Claim
	}, ifPlanned(action.Delete), ifRecorded("Orders", func(r *record.Record) { r.Claim = "orders" }), ifStoreIsCanned,
		ifType(ordersType, func(s *resource.Schema) { s.Sharing = &resource.Sharing{} }))
	when("it is deployed", "orders", sharer(record.Created))
	when("its take-over is unfinished", "", sharer(record.Adopting))
}

// refusingWriter is a service that notes each create and delete, and refuses it.
type refusingWriter struct {
	fakes.Provider
	s       *situation
	refusal resource.Kind
}

func (w refusingWriter) Create(context.Context, resource.Create) (resource.Created, error) {
	w.s.sent = append(w.s.sent, "Create")
	return resource.Created{}, refusedAs(w.refusal)
}

func (w refusingWriter) Delete(context.Context, resource.Delete) error {
	w.s.sent = append(w.s.sent, "Delete")
	return refusedAs(w.refusal)
}

func ifWritesAreRefusedAs(refusal resource.Kind) premise {
	return func(s *situation) {
		s.service = func(p fakes.Provider) resource.Provider { return refusingWriter{p, s, refusal} }
	}
}

// Only a superseded revision may stay without failing the run.
func TestADeleteThatReplicasPreventFailsForAnOrdinaryObject(t *testing.T) {
	safetyRule(t, func(s *situation) string {
		subject := invariant.Must(s.observe(s.ctx))
		return s.story(s.deleteAndDrop(s.ctx, subject, nil, record.WhyDeleted))
	}, ifStoreIsCanned, ifPlanned(action.Delete), ifRecorded("Orders"))("it has replicas", "Delete, failed",
		ifWritesAreRefusedAs(resource.Replicated))
}

// S22. Old must be deleted before Orders can be created. The plan has found no Orders.
func TestAnObjectInTheWayIsDeletedOnlyIfTheChangeCanFollow(t *testing.T) {
	missing := reading{fails: resource.NotFound}
	old := record.Ref{ID: "Old", Gen: 2}
	deletesFirst := func(it *plan.Item) { it.DeletesFirst = []record.Ref{old} }
	named := func(s *situation) {
		s.template = "Resources: {Orders: {Type: " + ordersType + ", Properties: {Name: orders}}}"
	}
	when := safetyRule(t, func(s *situation) bool {
		*s.planned = decide.Decide(invariant.Must(s.observe(s.ctx)))
		s.round(s.ctx, 1)
		return s.deployment.wentFirst(old)
	}, ifStoreIsCanned, ifGranted(plan.ApprovalChange), named, ifPlanned(action.Create, deletesFirst),
		ifRecorded("Old"), ifAlsoPlanned("Old", action.Delete))
	when("the name is still free", true, ifReads(missing))
	when("the name cannot be read", false, ifReads(missing, reading{fails: resource.AccessDenied}))
	when("a read cannot tell yet whether Orders exists", false, ifReads(missing), ifRecorded("Orders", justTouched))
}

// S24
func TestARecoveryDoesNotRetryACreateThatWasRolledBack(t *testing.T) {
	when := safetyRule(t, func(s *situation) bool {
		invariant.Must(Recover(s.ctx, s.onBareStore(t).env, RecoverRequest{Stack: fakes.Stack, Auto: true}))
		return slices.Contains(s.sent, "Create")
	}, ifWritesAreRefusedAs(resource.Rejected), ifReads(reading{fails: resource.NotFound}),
		ifRecorded("Orders", inStatus(record.Creating), func(r *record.Record) {
			r.Intent = &record.Intent{Nonce: fakes.Nonce, Key: r.Key, Params: r.Params, At: r.TouchedAt}
		}))
	when("the create was never sent", true)
	when("it was rolled back since", false, func(s *situation) { s.stored[0].RolledBack = true })
}

// S23
func TestARollbackRestoresOnlyAnOldObjectThatItHasFound(t *testing.T) {
	when := safetyRule(t, func(s *situation) bool { return s.mustRestore(&s.decided) },
		ifPlanned(action.Update, func(it *plan.Item) { it.Restores = 1 }),
		ifRecorded("Orders", asReplaced), ifRecorded("Orders"))
	when("it exists", true, ifDecided(action.Noop))
	when("it is gone", false, ifDecided(action.Create))
	when("it cannot be read", false, ifDecided(action.Blocked))
}

// S79
func TestOnlyARunningRolloutOfACurrentObjectIsAttendedTo(t *testing.T) {
	rolledBack := func(s *situation) { s.stored[0].RolledBack = true }
	stopped := safetyRule(t, func(s *situation) int { return len(s.deployment.startedWork()) }, ifRollingOut)
	stopped("its object is current", 1)
	stopped("its object awaits deletion", 0, rolledBack)

	recovered := safetyRule(t, func(s *situation) int { return len((&recoveryRun{activeRun: s.activeRun}).inDoubt()) },
		ifRollingOut)
	recovered("its object is current", 1)
	recovered("its object awaits deletion", 0, rolledBack)

	reported := safetyRule(t, func(s *situation) event.Result {
		return (&recoveryRun{activeRun: s.activeRun}).resolve(s.ctx, s.record()).Result
	})
	reported("an ordinary recovery finds it running", event.Done, ifRollingOut, ifRolloutShows(rolloutRunning))
	reported("a run that cancels rollouts finds it running", event.Failed, ifRollingOut, ifRolloutsCancelled,
		ifRolloutShows(rolloutRunning, rolloutFailed))
	reported("such a run finds a record without one", event.Done, ifRecorded("Orders"), ifRolloutsCancelled, ifStoreIsCanned)

	with := func(id string) func(string, string, ...premise) {
		return safetyRule(t, func(s *situation) string {
			request := StopRequest{Stack: fakes.Stack, IDs: []string{id}, Why: errors.New("an alarm is ringing")}
			o := invariant.Must(StopWork(s.ctx, s.onBareStore(t).env, request))
			return fmt.Sprint(len(o.Items), s.sent)
		}, ifRollingOut)
	}
	with("Orders")("a deploy that cannot begin names it", "1 [Stop]")
	with("Logs")("that deploy names another resource", "0 []")
	with("Orders")("its object awaits deletion", "0 []", rolledBack)
	with("Orders")("it has ended", "0 []", func(s *situation) { s.stored[0].PendingRollout = nil })
}

func TestARunActsOnWhatItLearnsAfterThePlan(t *testing.T) {
	followed := safetyRule(t, func(s *situation) bool {
		s.deployment.noteMove(s.task, ItemResult{ID: "Orders", Gen: s.planned.Gen})
		return s.deployment.followsMove(&s.deployment.part.Items[1])
	}, ifAlsoPlanned("User", action.Noop, runningAfter("Orders")), ifDependencyReplaced)
	followed("an unforeseen replacement has changed the dependency", true, ifActed)
	followed("it has not changed it", false)

	readAgain := safetyRule(t, func(s *situation) bool { return s.deployment.mustReadAgain(s.planned) },
		ifPlanned(action.Noop, keepingDrift, sizeKeptAt(9)))
	readAgain("a version would copy its kept drift", true, ifAVersionCopiesIt)
	readAgain("nothing copies it", false)

	starts := safetyRule(t, func(s *situation) event.Result { return s.deployment.ownObstacle(s.task).result },
		ifAlsoPlanned("Group", action.Update), ifSoFar(func(s *situation) {
			s.deployment.waiting = map[*plan.Item]string{s.planned: "Group"}
		}))
	starts("the item that holds it back was not approved", event.Skipped, ifEnded("Group", event.Blocked))
	starts("that item has needed no approval after all", goesOn, ifEnded("Group", event.Done))

	guarded := safetyRule(t, func(s *situation) int { return len(s.guardsOfStep(&s.decided)) },
		ifRecorded("Orders"), ifDecided(action.Update, sizeEdited))
	guarded("the recorded object is updated", 1)
	guarded("it was gone, and its successor is completed", 0, ifSoFar(func(s *situation) { s.firstAction = action.Create }))
}

// S12. Orders adds its name to an attribute of Group.
func TestAFilledInAttributeIsNotUsedOrReadTooEarly(t *testing.T) {
	fills := ifSoFar(func(s *situation) {
		s.deployment.fillable = map[string]*fillable{"Group": {fillers: []string{ordersType}}}
	})
	items := []premise{ifPlanned(action.Create, runningAfter("Group")), ifAlsoPlanned("Group", action.Create),
		ifAlsoPlanned("Logs", action.Create), fills}
	holdsDependents := func(item int) func(string, bool, ...premise) {
		return safetyRule(t, func(s *situation) bool { return s.deployment.takesPartInFill(&s.items[item]) }, items...)
	}
	holdsDependents(0)("it fills the attribute in", true)
	holdsDependents(1)("it has the attribute", true)
	holdsDependents(2)("it is unrelated", false)

	published := ifSoFar(func(s *situation) { s.publish(fakes.Params(), fakes.Observation().Output) })
	mayBeRead := safetyRule(t, func(s *situation) bool { return s.deployment.hasEnded("Orders") })
	mayBeRead("its task has succeeded", true, published, ifEnded("Orders", event.Done))
	mayBeRead("its task has only let its dependents start", false, published)
	mayBeRead("its task has failed", false, ifEnded("Orders", event.Failed))
}

// S22. An order with a cycle would leave deletes undone.
func TestTheOrderOfDeletesSeesIndirectWaits(t *testing.T) {
	byName := map[string]*node{}
	waits := map[string][]string{"Vpc": {"Subnet"}, "Subnet": {"Kept", "Group"}, "Group": {"Subnet", "Instance"}}
	for name, after := range waits {
		byName[name] = &node{Node: schedule.Node{Name: name, After: after}}
	}
	for other, want := range map[string]bool{"Subnet": true, "Instance": true, "Gateway": false} {
		if got := waitsForNode(byName, "Vpc", other, map[string]bool{}); got != want {
			t.Errorf("Vpc waits for %s: got %t, want %t", other, got, want)
		}
	}
}

// S33. A resumed run has the same ID as the run whose lock it takes.
func TestARunNoticesThatItsOwnResumeHasTakenTheLock(t *testing.T) {
	b := newBareStore(t)
	lock := b.lock("shop", record.VerbDeploy, "me")
	run, err := begin(t.Context(), b.env, lock, nil, 1)
	b.must(err)
	b.must(run.journal.checkLock(t.Context()))

	_, err = b.env.Store.Take(t.Context(), lock.RunID, lock)
	b.must(err)
	if err := run.journal.checkLock(t.Context()); !errors.Is(err, record.ErrStale) {
		t.Errorf("got %v, want %v", err, record.ErrStale)
	}
}

// S41
func TestAFailureCountsAsShownOnlyIfThePlanHadIt(t *testing.T) {
	isShown := safetyRule(t, func(s *situation) bool { return s.runState().ShownAsFailed })
	showedFailure := ifPlanned(action.Update, func(it *plan.Item) { it.Incomplete = "the image is missing" })
	isShown("the plan has shown the failure", true, showedFailure)
	isShown("the run has changed the object since", false, showedFailure, ifActed)
	isShown("the plan has shown a working object", false)
}

func TestAMissingAttributeIsBlamedOnAWSOnlyIfItsResourceHasFinished(t *testing.T) {
	when := safetyRule(t, func(s *situation) words.Code { return s.whyMissing([]string{"Api.Url"}).Code })
	when("the resource is deployed", words.AttributeNotReturned, ifRecorded("Api"))
	when("it has no record", words.RunMissingValue)
}

// S14
func TestOnlyADoubtfulRefusalShortensAPause(t *testing.T) {
	pauseAfter := func(refusal error) time.Duration {
		retries := &retrier{t: newSituation(t, nil).task, due: fakes.Now}
		return retries.fitToBriefLimit(refusal, time.Hour)
	}
	if got := pauseAfter(refusedAs(resource.NotReady)); got != briefLimit {
		t.Errorf("after a doubtful refusal: got %s, want %s", got, briefLimit)
	}
	if got := pauseAfter(errors.New("the connection is closed")); got != time.Hour {
		t.Errorf("after an error that is not the service's: got %s", got)
	}
}

func TestASkippedResourceNamesWhatItWaitsFor(t *testing.T) {
	when := safetyRule(t, func(s *situation) string { return s.deployment.withOwnRow("Version", s.planned) })
	when("that resource has a row", "Version", ifAlsoPlanned("Version", action.Create))
	when("it is shown under a function's edit", "Api",
		ifAlsoPlanned("Version", action.Create, needing(plan.ApprovalChange), func(it *plan.Item) { it.Marks.ShownUnder = "Api" }))
}
