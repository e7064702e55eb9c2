package deploy

import (
	"testing"
	"time"

	"reclaim/engine/decide"
	"reclaim/engine/diff"
	"reclaim/engine/enginetest/fakes"
	"reclaim/engine/model/action"
	"reclaim/engine/model/event"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/model/verdict"
	"reclaim/engine/plan"
	"reclaim/engine/words"
)

// S22, S45
func TestNoWaitStillWaitsForWhatOthersCountOn(t *testing.T) {
	waits := func(s *situation) bool {
		object, _ := s.nextRead(nil)
		return !withoutWaiting(s.deployment.withWaitOptions(s.ctx, s.planned), object)
	}
	typesWait := func(how resource.Wait) premise {
		return func(s *situation) { s.request.Waits = func(string) resource.Wait { return how } }
	}
	skippable := func(typ string) premise {
		return func(s *situation) { s.request.NoWait = func(other string) bool { return other == typ } }
	}
	declares := func(attributes, sections string) premise {
		return func(s *situation) {
			s.template = "Resources: {Orders: {Type: " + ordersType + attributes + "}}\n" + sections
		}
	}
	changes := func(v diff.Verdict) premise {
		return ifPlanned(action.Update, havingField(diff.Field{Path: "Note", Verdict: v}))
	}
	creates := ifPlanned(action.Create)
	when := safetyRule(t, waits, skippable(ordersType), typesWait(resource.Wait{}))
	when("an object is created", false, creates)
	when("a readable value is updated", false, changes(diff.Differs))
	when("the type is always awaited", true, skippable(otherType))
	when("the object has failed", true, ifReads(showing(func(o *resource.Observation) { o.Failed = true })))
	when("an object is replaced", true, ifPlanned(action.Replace))
	when("an object may be replaced", true, ifPlanned(action.Update, possiblyReplacing))
	when("a rollout follows", true,
		ifPlanned(action.Update, func(it *plan.Item) { it.Then = words.Messages{words.ThenShifts.With()} }))
	when("a write-only value is updated", true, changes(diff.Changed))
	when("a value is removed", true, changes(diff.Removed))
	when("a value is not known yet", true, changes(diff.Unknown))
	when("a later read shows the outcome", false, changes(diff.Changed),
		ifType(ordersType, func(s *resource.Schema) { s.Settles = true }))
	when("an output changes", true, ifPlanned(action.Update, sizeEdited))

	signals := declares(", CreationPolicy: {ResourceSignal: {Count: 1}}", "")
	when("the create stands in for signals", true, creates, signals)
	when("that object is updated", false, signals)

	usesHash := declares("", "Outputs: {Hash: {Value: !GetAtt Orders.Hash}}")
	unstable := ifType(ordersType, func(s *resource.Schema) { s.Output("Hash").Unstable = true })
	hash := func(v value.Value) premise {
		return ifReads(showing(func(o *resource.Observation) { o.Output["Hash"] = v }))
	}
	when("an unused state changes", false, changes(diff.Differs), unstable)
	when("a used state changes", true, changes(diff.Differs), unstable, usesHash)
	when("a used output is known", false, usesHash)
	when("a used output is missing", true, usesHash, hash(value.Value{}))
	when("a used output is blank", true, usesHash, hash(value.Of("")))
	when("a used output is a list", false, usesHash, hash(value.ListOf()))
	when("a param is used", false, declares("", "Outputs: {Size: {Value: !GetAtt Orders.Size}}"))
	when("an output is exported", true, declares("", "Outputs: {Hash: {Value: !GetAtt Orders.Hash, Export: {Name: hash}}}"))
	when("another output is exported", false, declares("", "Outputs: {Stage: {Value: test, Export: {Name: stage}}}"))

	when("a create may succeed a deleted object", true, creates, ifAlsoPlanned("Old", action.Delete))
	when("a create may succeed a replaced object", true, creates, ifAlsoPlanned("Old", action.Replace))
	when("only a record is dropped", false, creates, ifAlsoPlanned("Old", action.Delete, sendingNothing))
	when("another object is updated", false, creates,
		ifAlsoPlanned("Old", action.Update, func(it *plan.Item) { it.Calls = []string{"Put"} }))
	when("an unrelated object is deleted", false, ifAlsoPlanned("Old", action.Delete))
	when("an unrelated object is replaced", false, ifAlsoPlanned("Old", action.Replace))
	when("a former dependency is deleted", true, ifAlsoPlanned("Old", action.Delete, runningAfter("Orders")))
	follows := ifPlanned(action.Update, runningAfter("Old"))
	when("a dependency is updated", false, follows, ifAlsoPlanned("Old", action.Update))
	when("a dependency is replaced", true, follows, ifAlsoPlanned("Old", action.Replace))
	when("a dependency may be replaced", true, follows, ifAlsoPlanned("Old", action.Update, possiblyReplacing))

	user := func(kind action.Kind) premise { return ifAlsoPlanned("User", kind, runningAfter("Orders")) }
	when("a dependent only awaits it", true, user(action.Noop))
	when = safetyRule(t, waits, skippable(ordersType), typesWait(resource.Wait{}), func(s *situation) {
		s.template = `Resources:
  Orders: {Type: Test::Shop::Orders}
  User: {Type: Test::Shop::Other, Properties: {Note: !Ref Orders}}
  Next: {Type: Test::Shop::Other, Properties: {Note: !Ref User}}`
	})
	when("a dependent is unchanged", false, user(action.Noop))
	when("a dependent is switched to it", true, user(action.Update))
	when("that dependent is not selected", false, user(action.Update),
		func(s *situation) { s.request.Selected = []string{"Orders"} })
	when("a new dependent needs it usable", true, user(action.Create))
	when("it is usable early", false, user(action.Create), typesWait(resource.Wait{UsableEarly: true}))
	when("the dependent needs only its name", false, user(action.Create), typesWait(resource.Wait{Relies: resource.OnName}))
	when("the dependent is indirect", false, user(action.Noop), ifAlsoPlanned("Next", action.Create, runningAfter("User")))
}

func noUniqueIDShown(o *resource.Observation) { o.Identity = resource.Identity{} }

func otherUniqueIDShown(o *resource.Observation) { o.Identity.UniqueID = "other" }

func tagShown(name, text string) func(*resource.Observation) {
	return func(o *resource.Observation) { o.Owner[name] = text }
}

// S14, S40
func TestOnlyARefusalThatMayPassIsRetried(t *testing.T) {
	retries := func(refusal resource.Error, dueFor time.Duration) func(*situation) bool {
		return func(s *situation) bool {
			r := &retrier{t: s.task, rec: s.record(), changed: s.record().TouchedAt, due: fakes.Now.Add(-dueFor)}
			return r.shouldRetry(&refusal)
		}
	}
	longWindow := ifType(ordersType, func(s *resource.Schema) { s.Window = 2 * time.Minute })
	for _, kind := range []resource.Kind{resource.Rejected, resource.AccessDenied, resource.InUse, resource.NotFound} {
		refusal := resource.Error{Kind: kind, Code: "Invalid", Hint: resource.MayPass}
		when := safetyRule(t, retries(refusal, 59*time.Second), ifRecorded("Orders"))
		when(string(kind)+" comes within a minute", true)
		when(string(kind)+" comes in a run that stops", false, ifDraining(whyFailed))
		when = safetyRule(t, retries(refusal, time.Minute), ifRecorded("Orders"))
		when(string(kind)+" comes after a minute", false)
		when(string(kind)+" comes within a longer visibility delay", true, longWindow)
	}
	for name, refusal := range map[string]resource.Error{
		"the refusal is final":       {Kind: resource.Rejected, Code: "Invalid", Final: true},
		"Reclaim itself has refused": {Kind: resource.Rejected},
		"the name is taken":          {Kind: resource.AlreadyExists, Code: "Exists"},
		"the call may have run":      {Kind: resource.Uncertain, Code: "InternalFailure"},
	} {
		safetyRule(t, retries(refusal, 0))(name, false, ifRecorded("Orders"),
			ifType(ordersType, func(s *resource.Schema) { s.FreedLate = true }))
	}

	usedAgo := func(age time.Duration) premise {
		return ifSoFar(func(s *situation) { s.used.Store(s.planned.Ref(), fakes.Now.Add(-age)) })
	}
	when := safetyRule(t, retries(resource.Error{Kind: resource.InUse, Code: "InUse"}, 0))
	when("a delete has no such minute", false, ifRecorded("Orders", inStatus(record.Deleting)))
	when = safetyRule(t, retries(resource.Error{Kind: resource.InUse, Code: "InUse"}, time.Hour))
	when("the object has just changed", true, ifRecorded("Orders", justTouched))
	when("a dependent has just changed", true, ifRecorded("Orders"), usedAgo(time.Second))
	when("a dependent changed long ago", false, ifRecorded("Orders"), usedAgo(time.Hour))
}

// S4, S40
func TestACallIsRepeatedOnlyOnOurObject(t *testing.T) {
	repeats := func(s *situation) event.Result {
		return (&retrier{t: s.task, rec: s.record(), changed: fakes.Now}).
			await(s.ctx, &resource.Error{Kind: resource.NotFound}).result
	}
	noTags := func(o *resource.Observation) { o.Owner = resource.Tags{} }
	otherNonce := tagShown(resource.TagNonce, "other")
	otherStore := ifReads(showing(tagShown(resource.TagStore, "store-9")))
	when := safetyRule(t, repeats, ifRecorded("Orders"))
	when("its ID is the same", goesOn, ifReads(showing(noTags)))
	when("its nonce is the same", goesOn, ifReads(showing(noUniqueIDShown)))
	when("its tags appear later", goesOn, ifReads(showing(noUniqueIDShown, noTags), showing()))
	when("its tags are unreadable", goesOn,
		ifReads(showing(noUniqueIDShown, func(o *resource.Observation) { o.Owner = nil })))
	when("it hides another nonce while it changes", event.Failed,
		ifReads(showing(noUniqueIDShown, func(o *resource.Observation) { o.Owner, o.Partial = nil, true }),
			showing(noUniqueIDShown, otherNonce)))
	when("the type has no tags", goesOn, ifReads(showing(noUniqueIDShown, noTags)),
		ifType(ordersType, func(s *resource.Schema) { s.Tags = resource.NoTags }))
	when("a copy has another ID", event.Failed, ifReads(showing(otherUniqueIDShown)))
	when("an untagged object has another ID", event.Failed, ifReads(showing(otherUniqueIDShown, noTags), showing()))
	when("it has another nonce", event.Failed, ifReads(showing(noUniqueIDShown, otherNonce), showing()))
	when("another store has tagged it", event.Blocked, otherStore)
	takesOver := ifSoFar(func(s *situation) { s.decidedOwner = "store-9" })
	when("we are taking it over from that store", goesOn, otherStore, takesOver)
	when("that store's tag is gone", goesOn, ifReads(showing(noTags)), takesOver)
	when("the run is stopped", event.Failed, ifCancelled)
}

// S21
func TestADeleteIsConfirmedOnlyByAConclusiveRead(t *testing.T) {
	notFound := reading{fails: resource.NotFound}
	unreadable := reading{fails: resource.Busy}
	confirms := func(visibleIn time.Duration) func(*situation) event.Result {
		return func(s *situation) event.Result {
			return s.confirmGone(s.ctx, &decide.Subject{Record: s.record()}, &sentDelete{}, fakes.Now.Add(visibleIn)).result
		}
	}
	when := safetyRule(t, confirms(0), ifRecorded("Orders"))
	when("the object goes", goesOn, ifReads(showing(), notFound))
	when("the object stays", event.Failed)
	when("another object has its name", goesOn, ifReads(showing(otherUniqueIDShown)))
	when("one read fails", goesOn, ifReads(unreadable, notFound))
	when("every read fails", event.Failed, ifReads(unreadable))
	safetyRule(t, confirms(fakes.Window), ifRecorded("Orders"))("an early read misses it", event.Failed,
		ifReads(notFound, showing()))
}

// S33, S46
func TestARunWaitsOutTheCallOfAnEarlierRun(t *testing.T) {
	const earlierRun = "run-1"
	sentAt := fakes.Now.Add(-45 * time.Second)
	call := func(run, request string) premise {
		return ifRecorded("Orders", func(r *record.Record) {
			r.InFlight = &record.InFlight{RunID: run, SentAt: sentAt, Deadline: time.Minute, Request: request}
		})
	}
	create := func(a record.Attempt) premise {
		a.SentAt = sentAt
		return ifRecorded("Orders", func(r *record.Record) { r.Intent.Attempts = []record.Attempt{a} })
	}
	ranOn := func(owner record.Owner) premise {
		return ifSoFar(func(s *situation) { s.earlierRuns = []record.Run{{ID: earlierRun, Owner: owner}} })
	}
	tookLock := func(host string, alive resource.Tri) premise {
		return ifSoFar(func(s *situation) {
			s.lock.Taken = &record.Lock{Owner: record.Owner{Host: host}}
			s.env.Alive = func(record.Owner) resource.Tri { return alive }
		})
	}
	here := record.Owner{Host: "laptop"}
	local := ifType(ordersType, func(s *resource.Schema) { s.Local = true })
	const rest = 15 * time.Second
	when := safetyRule(t, func(s *situation) time.Duration {
		s.lock.Owner = here
		s.awaitEarlierCall(s.ctx)
		return s.now().Sub(fakes.Now)
	})
	when("a call got no response", rest, call(earlierRun, ""))
	when("AWS has accepted it", 0, call(earlierRun, "request-1"))
	when("it is this run's call", 0, call(currentRun, ""))
	when("another machine sent it", time.Minute, call(earlierRun, ""), ranOn(record.Owner{Host: "runner"}))
	when("that machine has our name", time.Minute, call(earlierRun, ""),
		ranOn(record.Owner{Host: here.Host, BootID: "other"}))
	when("another machine had the lock", time.Minute, call(earlierRun, ""), tookLock("runner", resource.No))
	when("our machine sent it before that", rest, call(earlierRun, ""), ranOn(here), tookLock("runner", resource.No))
	when("a dead process wrote a file", 0, call(earlierRun, ""), local, tookLock(here.Host, resource.No))
	when("that process may be alive", rest, call(earlierRun, ""), local, tookLock(here.Host, resource.Perhaps))
	when("that process is unknown", rest, call(earlierRun, ""), local)
	when("a create got no response", rest, create(record.Attempt{RunID: earlierRun, Outcome: verdict.Sent}))
	when("it is this run's create", 0, create(record.Attempt{RunID: currentRun, Outcome: verdict.Sent}))
	when("AWS has refused the create", 0, create(record.Attempt{RunID: earlierRun, Outcome: verdict.Rejected}))
	when("AWS has accepted the create", 0,
		create(record.Attempt{RunID: earlierRun, Outcome: verdict.Sent, Request: "request-1"}))
}
