package deploy

import (
	"slices"
	"testing"

	"reclaim/engine/decide"
	"reclaim/engine/enginetest/fakes"
	"reclaim/engine/model/event"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/recovery"
	"reclaim/engine/support/invariant"
)

var ifOutputsAreFixed = ifType(ordersType, func(s *resource.Schema) { s.Outputs = []resource.Output{{Name: "Arn"}} })

func TestAWaitForReadinessOutlastsReadsThatShowNoObject(t *testing.T) {
	missing := reading{fails: resource.NotFound}
	when := safetyRule(t, func(s *situation) event.Result {
		_, end := s.pollUntilReady(s.ctx, s.record(), &readyPoll{})
		return end.result
	}, ifRecorded("Orders"))
	when("the object shows late", goesOn, ifReads(missing, showing()))
	when("it never shows", event.Failed, ifReads(missing))
	when("it cannot be read", event.Failed, ifReads(reading{fails: resource.AccessDenied}))
}

// The read before the update has shown the output Hash as h1. Every later read shows h2.
func TestAnUpdatePublishesOutputsFromAfterItsChange(t *testing.T) {
	after := func(u preparedUpdate) func(string, string, ...premise) {
		return safetyRule(t, func(s *situation) string {
			subject := &decide.Subject{Record: s.record()}
			subject.Look.Obs = s.reads[0].object
			s.reads = []reading{showing(func(o *resource.Observation) { o.Output["Hash"] = value.Of("h2") })}
			output, _ := s.awaitResult(s.ctx, subject, new(u))
			return output.Text("Hash")
		}, ifRecorded("Orders"), ifReads(showing()), ifType(ordersType, func(s *resource.Schema) { s.Local = true }))
	}
	notReady := ifReads(showing(func(o *resource.Observation) { o.Ready = false }))
	settles := ifType(ordersType, func(s *resource.Schema) { s.Settles = true })
	noCall := after(preparedUpdate{})
	noCall("nothing was sent", "h1")
	noCall("the object is still settling", "h2", notReady, settles)
	noCall("its type never settles", "h1", notReady)
	after(preparedUpdate{work: decide.Work{Next: &resource.FollowUp{}}})("only a rollout follows", "h2")

	oneCall := after(preparedUpdate{calls: []resource.Call{{Name: "Update"}}})
	oneCall("a call was sent", "h2")
	oneCall("no update can change an output", "h1", ifOutputsAreFixed)
	oneCall("such an object must still settle", "h2", ifOutputsAreFixed, settles)
}

// S45. Without such a read, the result has a caveat that the object was not awaited.
func TestWithoutWaitingOnlyAReadyObjectThatGotNoCallIsConfirmed(t *testing.T) {
	after := func(calls ...resource.Call) func(string, bool, ...premise) {
		return safetyRule(t, func(s *situation) bool {
			subject := &decide.Subject{Record: s.record()}
			subject.Look.Obs = s.reads[0].object
			u := preparedUpdate{calls: calls}
			s.awaitResult(s.deployment.withWaitOptions(s.ctx, s.planned), subject, &u)
			return u.After != nil
		}, ifRecorded("Orders"), ifReads(showing()), ifType(ordersType, func(s *resource.Schema) { s.Settles = true }),
			func(s *situation) {
				s.request.NoWait = func(string) bool { return true }
				s.request.Waits = func(string) resource.Wait { return resource.Wait{} }
			})
	}
	after()("it is ready", true)
	after()("it is still settling", false, ifReads(showing(func(o *resource.Observation) { o.Ready = false })))
	after(resource.Call{Name: "Update"})("a call was sent", false)
}

// S45
func TestDependentsStartBeforeTheEchoOnlyIfTheNewObjectIsUsable(t *testing.T) {
	with := func(work decide.Work) func(string, bool, ...premise) {
		return safetyRule(t, func(s *situation) bool {
			s.release = func() {}
			subject := &decide.Subject{Record: s.record()}
			subject.Look.Obs = fakes.Observation()
			s.releaseBeforeEcho(s.ctx, subject, &preparedUpdate{work: work})
			return s.known.Has("Orders")
		}, ifOutputsAreFixed, ifRecorded("Orders", func(r *record.Record) {
			r.CreatedBy = currentRun
			r.Origin = record.ByCreate
		}))
	}
	when := with(decide.Work{})
	when("its last call has succeeded", true)
	when("its create has failed halfway", false, func(s *situation) { s.stored[0].Incomplete = "quota exceeded" })
	when("only a read confirms a write of its type", false,
		ifType(ordersType, func(s *resource.Schema) { s.Serial.ReadBack = true }))
	with(decide.Work{Next: &resource.FollowUp{}})("a rollout must still succeed", false)
}

func TestAStoppedWaitIsUncertainIfSomethingMayHaveChanged(t *testing.T) {
	with := func(finding *recovery.Finding) func(string, event.Result, ...premise) {
		return safetyRule(t, func(s *situation) event.Result {
			var subject decide.Subject
			subject.Finding = finding
			return s.wait(s.ctx, &subject, s.planned).result
		}, ifCancelled)
	}
	with(nil)("nothing was sent", event.Skipped)
	with(nil)("this run has sent a call", event.Uncertain, ifActed)
	with(&recovery.Finding{})("an earlier create is in doubt", event.Uncertain)
}

// S88. An accepted update was to switch Orders from the replaced Group to its successor.
func TestAnUpdateFailsIfItsObjectStillUsesWhatTheRunDeletes(t *testing.T) {
	using := func(name string) premise {
		return ifReads(showing(func(o *resource.Observation) { o.Params["Label"] = value.Of(name) }))
	}
	with := func(remedy decide.Remedy, desired value.Map) func(string, event.Result, ...premise) {
		return safetyRule(t, func(s *situation) event.Result {
			subject := invariant.Must(s.observe(s.ctx))
			subject.Desired = desired
			sent := record.SentValues{}.With(desired, []string{"Label"}, "")
			return s.confirmSwitch(s.ctx, subject, &preparedUpdate{accepted: true, remedy: remedy, sent: sent}).result
		}, using("group"), ifRecorded("Group", asReplaced),
			ifRecorded("Orders", func(r *record.Record) { r.DependsOn = []record.Ref{{ID: "Group", Gen: 1}} }))
	}
	successor := value.Map{"Label": value.Of("successor")}
	when := with(decide.NoRemedy, successor)
	when("it has switched", goesOn, using("successor"))
	when("it has not", event.Failed)
	with(decide.AcceptFailure, successor)("the user has accepted that", goesOn)
	with(decide.NoRemedy, successor.With("Note", value.Of("group")))("the template still names the old object", goesOn)
	with(decide.NoRemedy, value.Map{"Label": value.Of("successor").AsSensitive()})("the new value is secret", goesOn)
}

func TestACallThatWaitsForABusyObjectEndsIfTheObjectFailsOrGoes(t *testing.T) {
	when := safetyRule(t, func(s *situation) event.Result {
		return (&retrier{t: s.task, rec: s.record(), changed: fakes.Now}).await(s.ctx, refusedAs(resource.Busy)).result
	}, ifType(ordersType, func(s *resource.Schema) { s.Settles = true }), ifReads(showing(func(o *resource.Observation) {
		o.Ready = false
		o.Failed = true
	})))
	when("the call is an update", event.Failed, ifRecorded("Orders"))
	when("it is a delete", goesOn, ifRecorded("Orders", inStatus(record.Deleting)))

	gone := ifReads(reading{fails: resource.NotFound})
	when("the object of an update is gone", event.Failed, ifRecorded("Orders"), gone)
	when("the object of a delete is gone", goesOn, ifRecorded("Orders", inStatus(record.Deleting)), gone)
	when("another object has taken its name", event.Failed, ifRecorded("Orders", inStatus(record.Deleting)),
		ifReads(showing(otherUniqueIDShown)))
}

// S44
func TestAReadThatKeepsLackingPartsOfItsObjectIsGivenUp(t *testing.T) {
	partial := reading{fails: resource.NotReady}
	when := safetyRule(t, func(s *situation) bool { return invariant.Must(s.observe(s.ctx)).Look.Obs != nil },
		ifStoreIsCanned, ifRecorded("Orders"))
	when("the parts show soon", true, ifReads(partial, showing()))
	when("they outlast the visibility delay", false, ifReads(append(slices.Repeat([]reading{partial}, 1000), showing())...))
}
