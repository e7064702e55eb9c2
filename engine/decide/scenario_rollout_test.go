package decide_test

import (
	"errors"
	"slices"
	"strings"
	"testing"

	"reclaim/engine/diff"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// rolloutProvider follows a change of Size or Label with the work that the UpdatePolicy asks for. Roll refreshes
// machines, and Shift sets Size gradually unless the change is a rollback. Swap only waits for a successor's health.
type rolloutProvider struct {
	provider
	resource.RolloutProvider
}

var rolloutTriggers = []string{"Size", "Label"}

func (rolloutProvider) FollowUp(c resource.Change) (*resource.FollowUp, error) {
	triggers := lists.Filter(c.Write, func(param string) bool { return slices.Contains(rolloutTriggers, param) })
	policy := c.Policy.Update
	switch {
	case policy["Swap"].IsSet() && c.Policy.Replaces:
		return &resource.FollowUp{Kind: resource.AwaitHealth}, nil
	case len(triggers) == 0:
	case policy.Text("Roll") == "unsupported":
		return nil, errors.New("that batch size is not supported")
	case policy["Roll"].IsSet():
		return &resource.FollowUp{Kind: resource.RollMachines, Call: "Refresh", Triggers: triggers}, nil
	case policy["Shift"].IsSet() && !c.Policy.Back:
		return &resource.FollowUp{Kind: resource.ShiftTraffic, Call: "Shift", Triggers: triggers,
			Carries: []string{"Size"}}, nil
	}
	return nil, nil
}

// rollouts gives the type those three policies. The setting "signals" asks for something that Reclaim lacks.
func rollouts(w *world) {
	guard := func(kind resource.Rollout) func(value.Value) resource.UpdateGuard {
		return func(setting value.Value) resource.UpdateGuard {
			return resource.UpdateGuard{Rollout: kind, Triggers: rolloutTriggers, Signals: setting.Reveal() == "signals"}
		}
	}
	w.schema.UpdatePolicySupport.Update = map[string]func(value.Value) resource.UpdateGuard{
		"Roll": guard(resource.RollMachines), "Shift": guard(resource.ShiftTraffic), "Swap": guard(resource.SwapMachines),
	}
	extended(func(p provider) resource.Provider { return rolloutProvider{provider: p} })(w)
}

func updatePolicy(members string) setup { return attributes("UpdatePolicy: {" + members + "}") }

// owesRollout records that the machines have not been refreshed since Size was written.
func owesRollout(w *world) {
	work := resource.FollowUp{Kind: resource.RollMachines, Call: "Refresh", Triggers: []string{"Size"}}
	w.record.PendingRollout = &record.PendingRollout{
		Job: resource.Job{FollowUp: work}, Target: values("Size: 3"), Policy: values("Roll: true"),
	}
}

func rolloutStarted(w *world) { w.record.PendingRollout.SentAt = hourAgo }

// S79
func TestAChangeIsDeployedOnlyWithItsRollout(t *testing.T) {
	s := given(t, rollouts, updatePolicy("Roll: true"))
	s.when("nothing has changed").plans("noop")
	s.when("a trigger is edited", resized).sends("PutSize", "Refresh").omits(words.ByEarlierPolicy, words.RollbackAtOnce)
	s.when("a trigger has drifted", undoingDrift, live("Size: 9")).sends("PutSize", "Refresh")
	s.when("another value is edited", declares("Note: a")).sends("PutNote")
	s.when("the update is blocked", resized, declares("Note: refused")).sends()
	s.when("the object is reclaimed", resized, unrecorded).sends("PutSize", "Refresh")
	s.when("a recovery has no template", resized, noTemplate, owesRollout).sends("PutSize")
	s.when("the calls complete a create", unanswered, live("Size: 9")).sends("PutSize")
	s.when("that create is edited", unanswered, resized).sends("PutSize", "Refresh")
	s.when("that create may be edited", unanswered, with("Role", resized), declares("Label: {Fn::GetAtt: Role.Hash}")).
		says(words.ThenRefreshes)
	s.when("the update waits for a read", staleRead("Note: a"), resized).plans("wait").says(words.ThenRefreshes)
	s.when("the object is not visible", gone, justWritten).plans("wait")
	s.when("a rollback refreshes too", resized, rollingBack).sends("PutSize", "Refresh").omits(words.RollbackAtOnce)
	s.when("the rollout sets the value", resized, updatePolicy("Shift: true")).sends("Shift").says(words.ChangesSettings)
	s.when("a rollback sets it at once", resized, updatePolicy("Shift: true"), rollingBack).sends("PutSize").
		says(words.RollbackAtOnce)

	s = s.and(owesRollout)
	s.when("a rollout is owed").plans("update").sends("Refresh").omits(words.DropsWork, words.ByEarlierPolicy)
	s.when("the policy is dropped", attributes("UpdatePolicy: null")).sends().says(words.DropsWork)
	s.when("another policy is set", updatePolicy("Swap: true")).sends("Refresh").says(words.ByEarlierPolicy)
	s.when("the policy is unsupported", updatePolicy("Roll: unsupported")).plans("update needs unguarded").
		omits(words.DropsWork)
	s.when("the resource is removed", removed).sends("delete")
	s.when("a rollback finds it unstarted", attributes("UpdatePolicy: null"), rollingBack).sends().omits(words.DropsWork)

	s = s.and(rolloutStarted)
	s.when("the rollout runs").sends().says(words.ResumesWork)
	s.when("its trigger is edited again", resized).sends("PutSize", "Refresh").says(words.StopsWork)
	s.when("another trigger is dropped", had("Label: a")).says(words.StopsWork)
	s.when("another kind is wanted", updatePolicy("Shift: true")).says(words.StopsWork)
	s.when("none is wanted", attributes("UpdatePolicy: null")).says(words.StopsWork)
	s.when("it may not be ours", resized, func(w *world) { w.record.PendingRollout.Presumed = true }).
		says(words.OutwaitsWork)
	s.when("it must stop despite a stale read", staleRead("Note: a"), resized).plans("update")
	s.when("it continues after a stale read", staleRead("Note: a")).plans("wait").omits(words.ThenRefreshes)

	rolledOutBy := func(run string) setup {
		return func(w *world) { w.record.RolledOut = &record.RolledOut{Run: run, Policy: values("Roll: true")} }
	}
	s = given(t, rollouts, rollingBack, resized)
	s.when("the undone run has started a refresh", owesRollout, rolloutStarted).sends("PutSize", "Refresh")
	s.when("the undone run has finished a refresh", rolledOutBy(lastRun)).sends("PutSize", "Refresh")
	s.when("an earlier run has finished a refresh", rolledOutBy(firstRun)).sends("PutSize")
}

// S79
func TestTheValuesOfOurOwnRolloutAreNoDrift(t *testing.T) {
	weight := func(o outcome) any { return o.Look.Obs.Params.Text("Note") }
	s := given(t, rollouts, owesRollout, live("Note: 10%"),
		func(w *world) { w.record.PendingRollout.Moves = []string{"Note"} })
	s.when("the rollout runs", rolloutStarted).has(weight, "")
	s.when("the rollout has failed").sends("PutNote")
	s.when("the resource is removed", removed).has(weight, "")
	s.when("the object is gone", undoingDrift, rolloutStarted, gone).plans("create")
}

func TestARolloutWaitsForWhatItsPolicyNames(t *testing.T) {
	after := func(o outcome) any { return strings.Join(o.item.After, " ") }
	s := given(t, rollouts, with("Alarm"), updatePolicy("Roll: {Ref: Alarm}"))
	s.when("the object may be updated").has(after, "Alarm")
	s.when("the object is created", brandNew).has(after, "")
	s.when("the object is replaced", renamed).has(after, "")
	s.when("a rollback has no rollout", rollingBack).has(after, "")
	s.when("a rollback has a rollout", rollingBack, resized).has(after, "Alarm")
	s = s.and(with("Alarm", dependsOn("Orders")))
	s.when("the alarm depends on the rollout", resized).plans("update needs unguarded")
	s.when("no rollout is needed", declares("Note: a")).plans("update")
}

func TestAReplacingUpdateNeverCausesAnOutage(t *testing.T) {
	mayChange := all(dependsOn("Role"), with("Role", resized), had("Label: h1"), declares("Label: {Fn::GetAtt: Role.Hash}"))
	s := given(t, rollouts, updatePolicy("Swap: true"))
	s.when("nothing has changed").plans("noop")
	s.when("the name is fixed", resized).plans(unsupported).says(words.NameStopsSwap)
	s.when("the object is reclaimed first", resized, unrecorded).plans("reclaim needs reclaim")
	s.when("its create is finished first", unanswered, resized).plans("reclaim").omits(words.ThenAwaitsHealth)
	s = s.and(generatedName)
	s.when("a trigger is edited", resized).plans(replaces).says(words.PolicyReplaces, words.ThenAwaitsHealth).
		sends("create", "delete")
	s.when("a trigger may change", mayChange).plans("update").says(words.ThenAwaitsHealth)
	s.when("another value is edited", declares("Note: a")).plans("update").omits(words.ThenAwaitsHealth)
	s.when("the old object is used again", had("Size: 4"), predecessor()).has(returnsTo, 1).omits(words.ThenAwaitsHealth)
	s.when("a rollback updates an older object", resized, rollingBack).plans("update")
	s.when("a rollback meets a swapped object", resized, rollingBack, replacementOfLastRun).plans(replaces)
	s.when("that object may have to change", mayChange, rollingBack, replacementOfLastRun).says(words.RollbackMayCreateAgain)

	s = s.and(func(w *world) { w.record.PendingRollout = &record.PendingRollout{New: true} })
	s.when("a successor's health is owed", replacementOfLastRun).says(words.ThenAwaitsHealth)
	s.when("an earlier successor owes only an update", replacementOfLastRun,
		func(w *world) { w.record.PendingRollout.New = false }).omits(words.ThenAwaitsHealth)
	s.when("the object is no successor").omits(words.ThenAwaitsHealth)
	s.when("the object was imported", noIntent).omits(words.ThenAwaitsHealth)
}

// S78
func TestAnUnsupportedSafeguardNeedsApprovalWhereItWouldApply(t *testing.T) {
	guards := func(field diff.Field) func(outcome) any { return func(o outcome) any { return o.GuardsEdit(field) } }
	guardsSize := guards(diff.Field{Path: "Size"})
	guardsShape := guards(diff.Field{Path: "Shape", Immutable: true})
	s := given(t, attributes("CreationPolicy: {ResourceSignal: {Count: 1}}"))
	s.when("an object is created", brandNew).plans("create needs unguarded")
	s.when("an object is replaced", renamed).plans("replace needs replace, unguarded")
	s.when("an object is updated", resized).plans("update").has(guardsSize, false).has(guardsShape, true)
	s.when("a predecessor is used again", predecessor(), declares("Name: old")).plans(replaces)
	given(t).when("there is no safeguard").has(guardsShape, false)
	given(t, rollouts, updatePolicy("Swap: true")).when("an edit swaps the object").
		has(guards(diff.Field{Path: "Size", Immutable: true}), true).has(guardsShape, false)

	s = given(t, updatePolicy("Unknown: true"))
	s.when("a policy guards a replacement", retyped).plans("replace needs replace, unguarded")
	s.when("it guards an update", resized).plans("update needs unguarded").has(guardsSize, true)
	s.when("it guards a take-over", resized, unrecorded).plans("reclaim needs reclaim, unguarded")
	s.when("only the record changes", used("Role", 2)).plans("update")
	s.when("the update is blocked", declares("Note: refused")).plans(unsupported)
	s.when("the calls complete a create", unanswered, resized).plans("reclaim")

	s = given(t, rollouts, updatePolicy("Roll: signals"), owesRollout)
	s.when("an owed rollout starts").plans("update needs unguarded")
	s.when("its trigger is edited too", resized).has(func(o outcome) any { return len(o.item.Unguarded) }, 1)
	s.when("the rollout has started", rolloutStarted).plans("update")
	s.when("only creates are guarded", updatePolicy("Roll: true"),
		attributes("CreationPolicy: {ResourceSignal: {Count: 1}}")).
		plans("update")
}
