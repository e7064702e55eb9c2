package deploy

import (
	"testing"
	"time"

	"reclaim/engine/enginetest/fakes"
	"reclaim/engine/model/action"
	"reclaim/engine/model/event"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/plan"
	"reclaim/engine/state"
)

// In these situations, Orders is a policy that keeps a grant for the function Worker.

var worker = record.Ref{ID: "Worker", Gen: 2}

func usingWorker(r *record.Record) { r.DependsOn = []record.Ref{worker} }

// ifWaiting makes the task of a planned item wait for a user.
func ifWaiting(id, user string) premise {
	return ifSoFar(func(s *situation) {
		d := s.deployment
		t := s.task
		if id != t.planned.ID {
			t = &task{activeRun: d.activeRun, deployment: d, planned: d.find(id, 0)}
		}
		t.kept.users = []string{user}
		d.results[id] = event.Done
		d.runAgainLater(t)
	})
}

// S98
func TestARevokePrecedesOnlyADeleteThatIsCertainToStart(t *testing.T) {
	when := safetyRule(t, func(s *situation) string { return s.deployment.usersThatStay(s.deployment.postponing)[s.task] },
		ifRecorded("Worker"), ifWaiting("Orders", "Worker"))
	deleted := ifAlsoPlanned("Worker", action.Delete)
	ofDelete := func(s *situation) *plan.Item { return s.deployment.remover(worker) }
	when("the delete is approved", "", deleted)
	when("it is not", "Worker", ifAlsoPlanned("Worker", action.Delete, needing(plan.ApprovalDelete)))
	when("it is blocked", "Worker", ifAlsoPlanned("Worker", action.Blocked, func(it *plan.Item) { it.Removal = true }))
	when("--only leaves it out", "Worker", deleted, func(s *situation) { s.request.Selected = []string{"Orders"} })
	when("it is held back", "Worker", deleted, ifSoFar(func(s *situation) { s.deployment.waiting = map[*plan.Item]string{ofDelete(s): "Api"} }))
	when("it would strip an object in use", "Worker", deleted,
		ifSoFar(func(s *situation) { s.deployment.stripping = map[*plan.Item]string{ofDelete(s): "Api"} }))
	when("a create is unfinished", "Worker", deleted, ifSoFar(func(s *situation) { s.deployment.unfinished = "Api" }))
	when("another stack is behind", "Worker", deleted, ifSoFar(func(s *situation) { s.deployment.others.behind = "web" }))
	when("another stack uses the function", "Worker", deleted,
		ifSoFar(func(s *situation) { s.deployment.others.kept = map[record.Ref]state.Use{worker: {}} }))

	when("the policy itself names the function", "", deleted, ifRecorded("Orders", usingWorker))
	when("a trigger goes too", "", deleted, ifRecorded("Hourly", usingWorker), ifAlsoPlanned("Hourly", action.Delete))
	when("a trigger stays", "Worker", deleted, ifRecorded("Hourly", usingWorker), ifAlsoPlanned("Hourly", action.Noop))
	otherPolicy := []premise{deleted, ifRecorded("Other", usingWorker), ifAlsoPlanned("Other", action.Update), ifRecorded("Mailer"), ifWaiting("Other", "Mailer")}
	when("another policy names it, and revokes", "", append(otherPolicy, ifAlsoPlanned("Mailer", action.Delete))...)
	when("that policy cannot revoke", "Worker", otherPolicy...)
}

// S98
func TestARevokeWaitsForTheOldGenerationOfAReplacedUser(t *testing.T) {
	replacing := func(old string) premise {
		return ifAlsoPlanned("Worker", action.Replace, func(it *plan.Item) { it.Old = old })
	}
	when := safetyRule(t, func(s *situation) string { return s.deployment.usersThatStay(s.deployment.postponing)[s.task] },
		ifRecorded("Worker", asReplaced), ifRecorded("Worker"), ifEnded("Worker", event.Done), ifWaiting("Orders", "Worker"))
	when("the run deletes it", "", replacing("worker"))
	when("the run deletes another one", "Worker", replacing("other"))
}

// S98
func TestARunThatLeavesAGrantSaysHowFarItGot(t *testing.T) {
	type ending struct {
		result    event.Result
		caveats   int
		unapplied bool
	}
	when := safetyRule(t, func(s *situation) ending {
		d := s.deployment
		d.sendRevokesBeforeDeletes(s.ctx)
		return ending{d.items[0].Result, len(d.items[0].Caveats), d.keepsOldState["Orders"]}
	}, ifRecorded("Worker"), ifAlsoPlanned("Worker", action.Delete, needing(plan.ApprovalDelete)), ifWaiting("Orders", "Worker"))
	wroteBoth := ifSoFar(func(s *situation) { s.acted = true })
	when("it has written both grants", ending{event.Done, 1, false}, wroteBoth)
	when("it had nothing to write", ending{event.Done, 1, true})
	when("it is stopping", ending{event.Skipped, 0, true}, ifInterrupted)
}

// S98
func TestAnUpdateWaitsForTheGrantOfAnEarlierTry(t *testing.T) {
	isGrantToo := ifType(ordersType, func(s *resource.Schema) { s.PermissionDelay = time.Second })
	isPolicy := ifType(otherType, func(s *resource.Schema) { s.RolePolicies = &resource.RolePolicies{} })
	edited := ifPlanned(action.Update, func(it *plan.Item) { it.StartsWork = true })
	retried := ifSoFar(func(s *situation) { s.deployment.earlier.ChangedAny = true })
	when := safetyRule(t, func(s *situation) time.Duration {
		s.stack.Scope.Endpoint = ""
		s.mayContinue(s.ctx, 0)
		return s.clock.now.Sub(fakes.Now)
	}, ifRecorded("Older"), ifRecorded("Policy", justTouched))
	when("the release is retried", 10*time.Second, isPolicy, edited, retried)
	when("it is another release", 0, isPolicy, edited)
	when("the update sends nothing", 0, isPolicy, retried)
	when("the resource is a policy too", 0, isGrantToo, isPolicy, edited, retried)
	when("the stack has no policy", 0, edited, retried)
	when("the run is stopping", 0, isPolicy, edited, retried, ifDraining(whyFailed))
	when("the policy has no record", 0, ifPlanned(action.Update, func(it *plan.Item) { it.Marks.AwaitsAccessOf = []string{"Gone"} }))
}

// S98
func TestOnlyAWSTakesTenSecondsToApplyAGrant(t *testing.T) {
	for _, c := range []struct {
		endpoint   string
		flag, want time.Duration
	}{
		{"", 0, 10 * time.Second},
		{"", time.Second, 10 * time.Second},
		{"", time.Minute, time.Minute},
		{"sim-1", 0, 0},
		{"localhost:4566", time.Second, time.Second},
	} {
		if got := grantDelay(resource.Scope{Endpoint: c.endpoint}, c.flag); got != c.want {
			t.Errorf("%q with --visibility-delay %s: got %s, want %s", c.endpoint, c.flag, got, c.want)
		}
	}
}
