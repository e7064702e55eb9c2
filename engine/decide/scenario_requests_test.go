package decide_test

import (
	"strings"
	"testing"

	"reclaim/engine/decide"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/words"
)

// tracked makes the service accept an update, and carry it out later.
var tracked = extended(func(p provider) resource.Provider {
	return struct {
		provider
		resource.RequestTracker
	}{provider: p}
})

// deployments makes each update a deployment, which can be forced unless Label is set.
func deployments(w *world) {
	w.schema.Deployments = &resource.Deployments{CanForce: func(params value.Map) bool { return !params["Label"].IsSet() }}
}

func sentValues(params string) record.SentValues {
	return record.SentValues{}.With(values(params), values(params).Keys(), "Tags")
}

// failedUpdate records an update that has failed, although the read shows its values. The template still has them.
func failedUpdate(params string) setup {
	return all(updating(params), declares(params), live(params), func(w *world) {
		w.record.FailedUpdate = &record.FailedUpdate{Reason: "it did not stabilize", Sent: sentValues(params)}
	})
}

// runningUpdate is like failedUpdate for an update whose outcome is unknown.
func runningUpdate(params string) setup {
	return all(updating(params), declares(params), live(params), func(w *world) {
		w.record.InFlight = &record.InFlight{Call: "Update", Request: "request-1", SentAt: hourAgo,
			Sent: sentValues(params)}
	})
}

// S88
func TestOnlyARealRetryClearsAFailedRequest(t *testing.T) {
	remedy := func(o outcome) any { return o.Remedy(&o.item) }
	accepting := running(decide.RunState{AcceptsFailure: true})
	s := given(t, tracked, failedUpdate("Size: 4"))
	s.when("the read matches the template").plans("update").has(remedy, decide.NoRemedy).says(words.UpdateFailed)
	s.when("a value is edited", declares("Size: 5")).has(remedy, decide.Resend).omits(words.HalfMadeAgain)
	s.when("the edit needs no call", declares("Note: a"), needsNoCall("Note")).has(remedy, decide.NoRemedy)
	s.when("a rollout is owed", rollouts, updatePolicy("Roll: true"), owesRollout, failedUpdate("Size: 4")).
		has(remedy, decide.Resend)
	s.when("only a tag is edited", declares("Tags: {commit: b}")).has(remedy, decide.NoRemedy).sends()
	s.when("the resource has only moved", movedFrom("Sales"), tagsBehind).has(remedy, decide.NoRemedy)
	s.when("a create-only value may change", dependsOn("Role"), with("Role", resized),
		declares("Shape: {Fn::GetAtt: Role.Hash}")).
		has(remedy, decide.NoRemedy)
	s.when("both have returned to the old value", deployed("Size: 3")).has(remedy, decide.ClearFailure)
	s.when("the user accepts the failure", accepting).has(remedy, decide.AcceptFailure)
	s.when("a recovery cannot accept it", accepting, noTemplate).has(remedy, decide.NoRemedy)
	s.when("a deployment can be forced", deployments).sends("Redeploy").says(words.ForcesDeployment)
	s.when("this deployment cannot be forced", deployments, deployed("Label: a"), updating("Size: 4")).
		has(remedy, decide.NoRemedy)
	s.when("a requested rollback forces one", deployments, rollingBack, onRequest).has(remedy, decide.ForceDeployment)
	s.when("an automatic rollback does not", deployments, rollingBack).has(remedy, decide.NoRemedy)
	s.when("a recovery forces nothing", deployments, noTemplate).has(remedy, decide.NoRemedy)
	s.when("the resource is removed", removed).plans(deletes).omits(words.UpdateFailed)
	s.when("the object is gone", undoingDrift, gone).plans("create").omits(words.UpdateFailed)
	s.when("the object is not ours", recreatedOutside).omits(words.UpdateFailed)

	s = given(t, tracked)
	newTag := declares("Tags: {commit: c}")
	s.when("the request had no values", failedUpdate("")).has(remedy, decide.NoRemedy)
	s.when("it had only our tags", failedUpdate(""), movedFrom("Sales"), tagsBehind).has(remedy, decide.ClearFailure)
	s.when("it had only tags", failedUpdate("Tags: {commit: b}"), newTag).has(remedy, decide.Resend)
	s.when("it wrote its tags", failedUpdate("Size: 4, Tags: {commit: b}"), newTag).has(remedy, decide.NoRemedy)
	s.when("it did not write its tags", failedUpdate("Size: 4, Tags: {commit: b}"), live("Tags: {commit: a}"), newTag).
		has(remedy, decide.Resend)

	s = s.and(halfMade)
	s.when("a create has failed").has(remedy, decide.NoRemedy)
	s.when("it failed before our tags", untagged).sends("Tag").says(words.HalfMadeAgain)
	s.when("its request is lost", noIntent, newTag).has(remedy, decide.NoRemedy)
}

// S88
func TestAnAcceptedFailureNamesTheValuesThatNoReadConfirms(t *testing.T) {
	unconfirmed := func(o outcome) any { return strings.Join(o.OnlyUnconfirmed(&o.item), " ") }
	s := given(t, tracked, failedUpdate("Code: v2, Size: 4"), live("Code: null"))
	s.when("only a write-only value is left").has(unconfirmed, "Code")
	s.when("that value is edited again", declares("Code: v3")).has(unconfirmed, "")
	s.when("a readable value is missing", live("Size: 3")).has(unconfirmed, "")
	s.when("our tags have an old address", movedFrom("Sales"), tagsBehind).has(unconfirmed, "Code")
	s.when("a create-only value may change", dependsOn("Role"), with("Role", resized),
		declares("Shape: {Fn::GetAtt: Role.Hash}")).
		has(unconfirmed, "Code")
	given(t, tracked, recorded("Code: v1"), failedUpdate("Code: null")).when("a write-only value was being removed").
		has(unconfirmed, "Code")
}

// S88
func TestARunningUpdateIsCancelledOnlyForANewChange(t *testing.T) {
	s := given(t, tracked, runningUpdate("Size: 4"))
	s.when("the type has no deployments", declares("Size: 5")).omits(words.CancelsUpdate)
	s = s.and(deployments)
	s.when("the template is unchanged").plans("update").omits(words.CancelsUpdate)
	s.when("the template has changed", declares("Size: 5")).says(words.CancelsUpdate)
	s.when("the resource is removed", removed).says(words.CancelsUpdate)
	given(t, tracked, deployments, resized).when("no update runs").omits(words.CancelsUpdate)
}

// S88
func TestAnUpdateWithoutAnOutcomeIsForcedIfAPredecessorMayServe(t *testing.T) {
	lacksOutcome := func(o outcome) any { return o.LacksOutcome() }
	s := given(t, tracked)
	s.when("values are pending", updating("")).has(lacksOutcome, true)
	s.when("the object was imported", updating(""), noIntent).has(lacksOutcome, true)
	s.when("a call got no response", status(record.Updating), callInTransit).has(lacksOutcome, true)
	s.when("nothing was sent", status(record.Updating)).has(lacksOutcome, false)
	s.when("the call was a delete", status(record.Deleting), callInTransit).has(lacksOutcome, false)
	s.when("the failure is stored", failedUpdate("Size: 4")).has(lacksOutcome, false)
	s.when("the values complete a create", acknowledged, updating("")).has(lacksOutcome, false)
	s.when("the values await a rollout", updating(""), owesRollout).has(lacksOutcome, false)
	given(t, updating("")).when("updates end with their call").has(lacksOutcome, false)

	s = s.and(deployments, updating(""))
	s.when("nothing else serves").says(words.OutcomeNotStored).omits(words.ForcesDeployment)
	s.when("a replaced object is left", predecessor()).says(words.ForcesDeployment)
	s.when("this deployment cannot be forced", predecessor(), deployed("Label: a")).omits(words.ForcesDeployment)
	s.when("a sibling is removed", sibling("Sales", removed)).says(words.ForcesDeployment)
	s.when("its revision is removed", used("Task", 2), with("Task", revision, removed)).says(words.ForcesDeployment)
	s.when("its revision was replaced", used("Task", 1), with("Task", revision, predecessor())).says(words.ForcesDeployment)
	s.when("its revision stays", dependsOn("Task"), with("Task", revision)).omits(words.ForcesDeployment)
	s.when("an unused revision is removed", with("Task", revision, removed)).omits(words.ForcesDeployment)
	s.when("another dependency is removed", used("Role", 2), with("Role", removed)).omits(words.ForcesDeployment)

	serving := func(o outcome) any { return o.world.shared.PredecessorInService(o.Record) }
	s.when("a recovery has no template", noTemplate).has(serving, "")
	given(t, predecessor()).when("the type has no deployments").has(serving, "")
}

func TestOnlyDeletedDependenciesAreLeaving(t *testing.T) {
	leaving := func(o outcome) any { return len(o.LeavingDependencies()) }
	s := given(t, used("Task", 2))
	s.when("it stays", with("Task")).has(leaving, 0)
	s.when("it is removed", with("Task", removed)).has(leaving, 1)
	s.when("it is retained", with("Task", removed, deletionPolicy("Retain"))).has(leaving, 0)
	s = given(t, used("Task", 1))
	s.when("it was replaced", with("Task", predecessor())).has(leaving, 1)
	s.when("it was replaced and is retained", with("Task", predecessor(replacePolicy("Retain")))).has(leaving, 0)
}

// S88
func TestARunningCreateIsCancelledOnlyForANewChange(t *testing.T) {
	cancels := func(o outcome) any { return o.CancelsCreate(&o.item) }
	runs := func(w *world) { w.record.Running = "request-1" }
	given(t, tracked, acknowledged, runs, resized).when("the type has no deployments").has(cancels, false)
	s := given(t, tracked, deployments, acknowledged)
	s.when("the create has ended", resized).has(cancels, false)
	s.when("no request is known", unanswered, resized).has(cancels, false)
	s.when("nothing is recorded", brandNew).has(cancels, false)
	s = s.and(runs)
	s.when("the template is unchanged").has(cancels, false)
	s.when("the template has changed", resized).has(cancels, true)
	s.when("that change is blocked", resized, denied).has(cancels, false)
	s.when("the resource is removed", removed).has(cancels, true)
}
