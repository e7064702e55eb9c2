package deploy

import (
	"testing"
	"time"

	"reclaim/engine/enginetest/fakes"
	"reclaim/engine/model/action"
	"reclaim/engine/model/record"
	"reclaim/engine/model/value"
	"reclaim/engine/plan"
	"reclaim/engine/support/invariant"
)

// runOrSkip describes the answer to whether a plan without changes must run.
func runOrSkip(runs bool, err error) string {
	switch {
	case err != nil:
		return "fails"
	case runs:
		return "runs"
	}
	return "skips"
}

var completeDeploy = record.Run{ID: "run-1", Verb: record.VerbDeploy, Plan: "saved", Ended: fakes.Now}

// ifLastDeployRemoved saves a plan of the last deploy that was to delete a resource.
func ifLastDeployRemoved(id string) premise {
	return ifSoFar(func(s *situation) {
		last := &plan.Plan{Schema: plan.FormatVersion, Verb: plan.VerbDeploy, Items: []plan.Item{itemOf(id, action.Delete)}}
		last.Fingerprint = invariant.Must(plan.Fingerprint(last))
		s.canned().plan = invariant.Must(plan.Encode(last))
	})
}

func TestAPlanWithoutChangesRunsIfTheStoreIsBehind(t *testing.T) {
	when := safetyRule(t, func(s *situation) string {
		return runOrSkip(NeedsRun(s.canned(), s.history, s.env.Cloud, s.plan, fakes.Now))
	}, ifPlanned(action.Noop), ifRecorded("Orders"), ifEarlierRuns(completeDeploy))
	blockedDelete := ifAlsoPlanned("Old", action.Blocked, func(it *plan.Item) { it.Removal = true })
	when("nothing is new", "skips")

	loosens := func(s *situation) { s.request.Plan.Guards = []plan.GuardChange{{Loosens: true}} }
	when("a guard is removed", "runs", loosens)
	when("a blocked delete would keep that guard", "skips", loosens, blockedDelete)

	deletedAgo := func(d time.Duration) premise {
		return ifSoFar(func(s *situation) {
			s.canned().tombstones = []record.Tombstone{{Type: otherType, Why: record.WhyUnconfirmed, At: fakes.Now.Add(-d)}}
		})
	}
	when("an earlier delete can be confirmed", "runs", deletedAgo(time.Hour))
	when("a read cannot confirm it yet", "skips", deletedAgo(0))
	when("the tombstones cannot be read", "fails", ifStoreCannotRead("Tombstones"))

	relabelled := ifPlanned(action.Noop, func(it *plan.Item) { it.Construct = "Shop/Orders" })
	when("a construct has another path", "runs", relabelled, ifRecorded("Old"))
	when("its record cannot be read", "fails", relabelled, ifStoreCannotRead("Records"))

	keepsDrift := ifPlanned(action.Noop, keepingDrift)
	unconfirmed := func(s *situation) { s.stored[0].Unconfirmed = []value.Path{"Size"} }
	when("the plan has confirmed a write", "runs", keepsDrift, unconfirmed)
	when("the write is newer than the plan", "skips", keepsDrift, unconfirmed, ifRecorded("Old"),
		func(s *situation) { s.stored[0].Rev++ })
	when("the writes cannot be read", "fails", keepsDrift, ifStoreCannotRead("Records"))

	when("an orphan is in the template again", "runs", ifLastDeployRemoved("Orders"))
	when("it is still an orphan", "skips", ifLastDeployRemoved("Old"), blockedDelete)
	when("the last plan cannot be read", "fails", ifStoreCannotRead("Plan"))
}

func TestADeployWithoutChangesStoresATemplateThatARollbackWouldLack(t *testing.T) {
	stored := func(template string) premise {
		return ifSoFar(func(s *situation) {
			s.template = template
			_, s.canned().source = s.bind().Source(s.env.Sealer).Pack(s.env.Sealer)
		})
	}
	when := safetyRule(t, func(s *situation) string {
		return runOrSkip(HasUnstoredTemplate(s.canned(), s.history, s.plan, s.request.Graph, s.env.Sealer))
	}, ifPlanned(action.Noop), ifEarlierRuns(completeDeploy))
	when("the same template is stored", "skips", stored(""))
	when("another one is stored", "runs", stored("Resources: {Sales: {Type: "+ordersType+"}}"))
	when("none is stored", "runs")
	when("the store has no key", "skips", ifStoreHasNoKey)
	when("the plan has no template", "skips", ifSoFar(func(s *situation) { s.request.Graph = nil }))

	unfinished := completeDeploy
	unfinished.Exit = ExitBlocked
	unfinished.DeletesBlocked = true
	supersedes := safetyRule(t, func(s *situation) bool { return SupersedesUnfinished(s.history, s.plan) },
		ifPlanned(action.Noop), ifEarlierRuns(unfinished))
	supersedes("the last deploy had blocked deletes", true)
	supersedes("this one is blocked too", false, ifPlanned(action.Blocked))
	supersedes("nothing was deployed", false, ifEarlierRuns())
}
