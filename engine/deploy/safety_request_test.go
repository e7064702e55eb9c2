package deploy

import (
	"context"
	"slices"
	"testing"
	"time"

	"reclaim/engine/decide"
	"reclaim/engine/enginetest/fakes"
	"reclaim/engine/model/action"
	"reclaim/engine/model/event"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/support/invariant"
	"reclaim/engine/words"
)

// scriptedRequests is a service that carries out requests later. The last of its states repeats.
type scriptedRequests struct {
	fakes.Provider
	resource.RequestTracker
	states *[]resource.RequestState
}

// pollThrottled stands for a poll that fails.
const pollThrottled resource.RequestState = "throttled"

func (r scriptedRequests) RequestStatus(context.Context, resource.AcceptedRequest) (resource.Request, error) {
	next := nextOf(r.states)
	if next == pollThrottled {
		return resource.Request{State: resource.RequestUnknown}, refusedAs(resource.Throttled)
	}
	return resource.Request{State: next}, nil
}

func ifRequestIs(states ...resource.RequestState) premise {
	return func(s *situation) {
		left := states
		s.service = func(p fakes.Provider) resource.Provider { return scriptedRequests{Provider: p, states: &left} }
	}
}

func ifDeleteSent(request string) premise {
	return ifRecorded("Orders", inStatus(record.Deleting), func(r *record.Record) {
		r.InFlight = &record.InFlight{Call: "Delete", DeleteRequest: request}
	})
}

// S88
func TestAnEarlierDeleteMustEndBeforeItsObjectIsJudged(t *testing.T) {
	const running = resource.RequestRunning
	when := safetyRule(t, func(s *situation) event.Result { return s.resolveEarlierDelete(s.ctx).result },
		ifDeleteSent("r-1"))
	when("it ends", goesOn, ifRequestIs(running, running, resource.RequestDone))
	when("it outlasts the timeout", event.Failed, ifRequestIs(running))
	when("its status cannot be read", event.Failed, ifRequestIs(pollThrottled))
	when("one poll fails, and it runs on", event.Failed, ifRequestIs(running, pollThrottled, running))
	when("one poll fails, and it ends", goesOn, ifRequestIs(running, pollThrottled, resource.RequestDone))

	tracked := ifRequestIs(resource.RequestUnknown)
	warns := safetyRule(t, func(s *situation) bool {
		s.resolveEarlierDelete(s.ctx)
		return slices.Contains(s.warnings, words.DeleteOutcomeUnknown.With().String())
	})
	warns("the service has forgotten it", true, ifDeleteSent("r-1"), tracked)
	warns("it got no answer", true, ifDeleteSent(""), tracked)
	warns("deletes of the type end at once", false, ifDeleteSent(""))
	warns("the object is deleted anyway", false, ifDeleteSent(""), tracked, ifPlanned(action.Delete))
	warns("it is created again", false, ifDeleteSent(""), tracked, ifPlanned(action.Create))
	warns("it is replaced", false, ifDeleteSent(""), tracked, ifPlanned(action.Replace))
	warns("the unanswered call was an update", false, tracked,
		ifRecorded("Orders", func(r *record.Record) { r.InFlight = &record.InFlight{Call: "Update"} }))
}

// S88. Label names the revision that Orders runs. The update has sent web:2 instead of web:1, and has reported success.
func TestADeploymentThatReturnsToItsOldRevisionHasFailed(t *testing.T) {
	const old = "arn:aws:ecs:::task/web:1"
	running := func(revision string) reading {
		return showing(func(o *resource.Observation) { o.Params["Label"] = value.Of(revision) })
	}
	type update struct {
		recorded, wanted value.Value
		sends            string
		remedy           decide.Remedy
	}
	confirm := func(u update) func(*situation) string {
		return func(s *situation) string {
			first := s.reads[0].object
			subject := invariant.Must(s.observe(t.Context()))
			subject.Look = decide.Look{Obs: first}
			subject.Record.Params = value.Map{"Label": u.recorded}
			subject.Desired = value.Map{"Label": u.wanted}
			prepared := preparedUpdate{accepted: true, remedy: u.remedy,
				sent: record.SentValues{}.With(subject.Desired, []string{u.sends}, "")}
			prepared.After = first
			switch end := s.confirmSwitch(s.ctx, subject, &prepared); {
			case !end.ended():
				return "deployed"
			case s.record().FailedUpdate == nil:
				return "unconfirmed"
			}
			return "failed"
		}
	}
	after := func(change func(*update)) func(string, string, ...premise) {
		u := update{recorded: value.Of(old), wanted: value.Of("web:2"), sends: "Label"}
		change(&u)
		return safetyRule(t, confirm(u), ifRecorded("Orders", justTouched), ifReads(running(old)),
			ifType(ordersType, func(s *resource.Schema) { s.Deployments = &resource.Deployments{RevisionParam: "Label"} }))
	}
	when := after(func(*update) {})
	when("it runs the new revision", "deployed", ifReads(running("web:2")))
	when("the new revision shows late", "deployed", ifReads(running(old), running(old), running("web:2")))
	when("it runs the old revision", "failed")
	when("later reads fail", "unconfirmed", ifReads(running(old), reading{fails: resource.AccessDenied}))
	when("the user interrupts the wait", "unconfirmed", ifCancelled)
	after(func(u *update) { u.remedy = decide.AcceptFailure })("the user has accepted an earlier failure", "failed")
	after(func(u *update) { u.wanted = value.Of("web") })("the template names only the family", "deployed")
	after(func(u *update) { u.wanted = value.Value{} })("the template names no revision", "deployed")
	after(func(u *update) { u.wanted = u.wanted.AsSensitive() })("the new revision is secret", "deployed")
	after(func(u *update) { u.recorded = u.recorded.AsSensitive() })("the old revision is secret", "deployed")
	after(func(u *update) { u.sends = "Size" })("the update has sent no revision", "deployed",
		ifReads(running(old), reading{fails: resource.AccessDenied}))
}

func TestOnlyAReadOfOurReadyObjectConfirmsAWrite(t *testing.T) {
	notReady := ifReads(showing(func(o *resource.Observation) { o.Ready = false }))
	otherNonce := ifReads(showing(tagShown(resource.TagNonce, "other")))
	when := safetyRule(t, func(s *situation) bool { return s.readyObject(s.ctx, s.record()).Obs != nil },
		ifRecorded("Orders"))
	when("it is ours", true)
	when("its tags show late", true, ifReads(showing(tagShown(resource.TagNonce, ""))))
	when("it has another ID", false, ifReads(showing(otherUniqueIDShown)))
	when("it has another nonce", false, otherNonce)
	when("it was taken over with that nonce", true, otherNonce, func(s *situation) { s.stored[0].Nonce = "" })
	when("it is still settling", false, notReady, ifType(ordersType, func(s *resource.Schema) { s.Settles = true }))
	when("its type never settles", true, notReady)
}

func TestAnInterruptEndsOnlyWaitsThatCanBeLeft(t *testing.T) {
	oldDeleted := ifSoFar(func(s *situation) { s.deletedGen = 1 })
	long := safetyRule(t, func(s *situation) bool { return s.sleep(s.ctx, time.Minute) }, ifInterrupted, ifActed)
	executed := ifSoFar(func(s *situation) { s.executed = true })
	long("no call is known to be executed", false)
	long("a call was executed", true, executed)
	long("the old object is being deleted first", true, executed, ifSoFar(func(s *situation) { s.deletesFirst = true }))
	long("the old object is gone, and the new one is missing", true, oldDeleted)

	short := safetyRule(t, func(s *situation) bool { return s.sleep(s.ctx, time.Second) }, ifInterrupted)
	short("nothing has begun", false)
	short("a call was sent", true, ifActed)
	short("the user interrupts again", false, ifActed, ifCancelled)

	starts := safetyRule(t, func(s *situation) event.Result { return s.mayContinue(s.ctx, 0).result },
		ifDraining(whyInterrupted), ifPlanned(action.Replace))
	starts("the old object still exists", event.Skipped)
	starts("the old object is gone", goesOn, oldDeleted)

	serial := ifType(ordersType, func(s *resource.Schema) { s.Serial.By = []string{"Name"} })
	sends := safetyRule(t, func(s *situation) event.Result {
		_, end := s.awaitTurn(s.record())
		return end.result
	}, ifRecorded("Orders"), ifDraining(whyInterrupted))
	sends("the call has waited in a queue", event.Skipped, serial)
	sends("it finishes a change", goesOn, serial, ifActed)
	sends("its type has no queue", goesOn)
}

// S10. The service has answered a new revision's create with "already exists".
func TestAnOldRevisionIsKeptOnlyIfItIsTheOneThatExists(t *testing.T) {
	when := safetyRule(t, func(s *situation) bool {
		refused := &record.Record{ID: "Orders", Intent: &record.Intent{Replaces: 2, Params: fakes.Params()}}
		return s.useNewestPublication(t.Context(), nil, refused, "orders") != proceed
	})
	when("it is the newest", true, ifRecorded("Orders"))
	when("there is none", false)
	when("a newer one exists, and the user has edited the version", false, ifRecorded("Orders", func(r *record.Record) { r.Physical = "older" }))
	when("the create replaces another", false, ifRecorded("Orders", func(r *record.Record) { r.Gen = 1 }))
	when("it has other properties", false, ifRecorded("Orders", func(r *record.Record) { r.Params = nil }))
}

// logGroups is a handler that works on the log group in the property Name, and creates it unless Size is 0.
type logGroups struct {
	resource.Handler
	s *situation
}

func (logGroups) Target(properties value.Map) (resource.Target, bool) {
	size, _ := properties["Size"].Int()
	return resource.Target{Name: properties.Text("Name"), Creates: size > 0}, true
}

func (h logGroups) Exists(context.Context, resource.Target) (bool, error) {
	object, err := h.s.nextRead(nil)
	return object != nil, err
}

// S25
func TestAThrowawayStackOwnsOnlyTheDataThatItsHandlerCreates(t *testing.T) {
	throwaway := func(r *record.Record) {
		r.Type = ordersType
		r.Origin = record.ByCreate
		r.Throwaway = true
		r.Custom = &record.Custom{}
	}
	elsewhere := func(r *record.Record) { r.Params["Name"] = value.Of("other") }
	sending := func(kind resource.RequestType, properties value.Map) func(string, bool, ...premise) {
		return safetyRule(t, func(s *situation) bool {
			step := &customStep{task: s.task, rec: s.record(), handler: logGroups{s: s}}
			step.readTarget(s.ctx, resource.CustomRequest{Type: kind, Properties: properties})
			return len(step.rec.Custom.Absent) > 0
		}, ifRecorded("Orders", throwaway, elsewhere))
	}
	missing := ifReads(reading{})
	when := sending(resource.UpdateRequest, fakes.Params())
	when("the target is missing", true, missing)
	when("it exists", false)
	when("it cannot be read", false, ifReads(reading{fails: resource.AccessDenied}))
	when("the stack is not throwaway", false, missing, func(s *situation) { s.stored[0].Throwaway = false })
	when("it existed at the first request", false, missing, func(s *situation) { s.stored[0].Params = fakes.Params() })
	sending(resource.DeleteRequest, fakes.Params())("the request is a Delete", false, missing)
	sending(resource.UpdateRequest, fakes.Params().Without("Size"))("the handler creates nothing", false, missing)

	madeIt := func(r *record.Record) { r.Custom.Absent = []string{resource.Target{Name: "orders"}.String()} }
	when("the resource has created it under its old name", true, ifRecorded("Old", throwaway, madeIt))
	when("the old resource has only used it", false, ifRecorded("Old", throwaway))
	when("the old resource has left it since", false, ifRecorded("Old", throwaway, madeIt, elsewhere))
	when("the old resource may have deleted it", false, ifRecorded("Old", throwaway, madeIt, inStatus(record.Deleting)))
	when("the old resource was taken over", false,
		ifRecorded("Old", throwaway, madeIt, func(r *record.Record) { r.Origin = record.ByAdopt }))
	when("a resource of another type has created it", false,
		ifRecorded("Old", throwaway, madeIt, func(r *record.Record) { r.Type = otherType }))
}
