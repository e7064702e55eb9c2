package deploy

import (
	"context"
	"fmt"
	"strings"
	"testing"

	"reclaim/engine/decide"
	"reclaim/engine/input/template"
	"reclaim/engine/model/action"
	"reclaim/engine/model/event"
	"reclaim/engine/model/record"
	"reclaim/engine/model/value"
	"reclaim/engine/plan"
)

// summaryStore keeps the last summary that a run stores.
type summaryStore struct {
	situationStore
	summary *record.Run
}

func (s summaryStore) Release(_ context.Context, _ record.Fence, run record.Run) error {
	*s.summary = run
	return nil
}

func (s summaryStore) Write(_ context.Context, _ record.Fence, write func(record.Tx) error) error {
	return write(summaryTx{summary: s.summary})
}

type summaryTx struct {
	record.Tx
	summary *record.Run
}

func (tx summaryTx) PutRun(run record.Run) error {
	*tx.summary = run
	return nil
}

// summaryAfter ends a run whose items have these results, and returns what the history says of it.
func (s *situation) summaryAfter(items ...ItemResult) (summary record.Run) {
	s.env.Store = summaryStore{summary: &summary}
	s.lock.Plan = "saved"
	s.finish(s.ctx, items, nil)
	return summary
}

// S60. Rollbacks, exports and guards rely on these marks to tell which deploy is in service.
func TestTheHistorySaysHowFarADeployGot(t *testing.T) {
	after := func(items ...ItemResult) func(string, string, ...premise) {
		return safetyRule(t, func(s *situation) string {
			run := s.summaryAfter(items...)
			marks := []string{fmt.Sprint("exit ", run.Exit)}
			mark := func(isSet bool, name string) {
				if isSet {
					marks = append(marks, name)
				}
			}
			mark(run.CleanUpLeft, "clean-up left")
			mark(run.DeletesBlocked, "deletes blocked")
			mark(run.OutputsFailed, "outputs failed")
			mark(run.Refused, "refused")
			return strings.Join(marks, ", ")
		}, ifLive)
	}
	outputFails := ifSoFar(func(s *situation) { s.failedOutputs = []string{"Arn"} })
	isBehind := ifSoFar(func(s *situation) { s.changesLeft = true })

	blocked := after(ItemResult{ID: "Old", Result: event.Blocked})
	blocked("a delete is blocked", "exit 4, deletes blocked", ifWritten)
	blocked("an output fails too", "exit 4, deletes blocked", ifWritten, outputFails)
	blocked("another stack is behind", "exit 4", ifWritten, isBehind)
	blocked("nothing was changed", "exit 4, deletes blocked, refused")
	blocked("it ran only to store its template", "exit 4, deletes blocked", ifPlanned(action.Noop))
	onlyDeletes := ifPlanned(action.Delete)
	startsHold := ifSoFar(func(s *situation) { s.lock.Basis.StartsHold = true })
	endsHold := ifSoFar(func(s *situation) { s.lock.Basis.EndsHolds = []string{"run-1"} })
	isPartial := ifSoFar(func(s *situation) { s.lock.Only = []string{"Orders"} })
	blocked("it had only a delete to make", "exit 4, deletes blocked, refused", onlyDeletes)
	blocked("it also starts a hold", "exit 4, deletes blocked", onlyDeletes, startsHold)
	blocked("it also ends a hold", "exit 4, deletes blocked", onlyDeletes, endsHold)
	blocked("it would start a hold, but has left an update", "exit 4, deletes blocked, refused", startsHold)
	blocked("it would end a hold, but is partial", "exit 4, deletes blocked, refused", onlyDeletes, endsHold, isPartial)
	blocked("the delete awaits the end of an import", "exit 4, clean-up left, deletes blocked", ifWritten,
		ifSoFar(func(s *situation) { s.awaitImport = []record.Ref{{ID: "Old"}} }))

	stopsFor := func(why string) premise { return ifSoFar(func(s *situation) { s.halt.drain(why) }) }
	deleted := after(ItemResult{ID: "Old", Result: event.Done})
	deleted("the clean-up is done", "exit 0")
	deleted("an output fails", "exit 1, outputs failed", outputFails)
	deleted("it is stopped in its clean-up", "exit 130, deletes blocked", stopsFor(whyInterrupted))
	deleted("its credentials expire there", "exit 1, deletes blocked", stopsFor(whyExpired))
	deleted("it is stopped while another stack is behind", "exit 130", stopsFor(whyInterrupted), isBehind)
	after(ItemResult{ID: "Old", Result: event.Failed})("a delete fails", "exit 1, clean-up left")
	after(ItemResult{ID: "Old", Result: event.Uncertain})("a delete is uncertain", "exit 3, deletes blocked")

	killed := safetyRule(t, func(s *situation) bool {
		var summary record.Run
		s.env.Store = summaryStore{summary: &summary}
		s.lock.Verb = record.VerbDeploy
		s.deployment.storeLive(s.ctx)
		return summary.WentLive()
	}, ifRecorded("Orders"), ifPlanned(action.Delete, func(it *plan.Item) { it.Removal = true }))
	killed("it is killed in its clean-up", true, ifLive)
	killed("an update is left", false)
	killed("another stack is behind", false, ifLive, isBehind)
	killed("it has nothing to remove", false, ifLive, ifPlanned(action.Update))

	replicated := after(ItemResult{ID: "Old", Result: event.Skipped, RevisionStays: true})
	replicated("a revision still has replicas", "exit 0, clean-up left")
	replicated("an output fails besides", "exit 1, clean-up left, outputs failed", outputFails)

	skipped := after(ItemResult{ID: "Old", Result: event.Skipped})
	skipped("a delete is skipped", "exit 4, deletes blocked", ifWritten)
	skipped("it is kept for another stack", "exit 0, clean-up left", ifSoFar(func(s *situation) { s.awaitedOthers = true }))
}

func TestADeployThatChangedNothingOwesNoAlarmWatch(t *testing.T) {
	when := safetyRule(t, func(s *situation) bool {
		s.lock.Basis.NeedsWatch = true
		return s.summaryAfter().Basis.NeedsWatch
	})
	when("it has written something", true, ifWritten)
	when("it has not", false)
}

func TestADeployHasChangesLeftWhileAStackThatItAwaitsIsBehind(t *testing.T) {
	when := safetyRule(t, func(s *situation) bool { return s.deployment.hasChangesLeft() }, ifLive)
	when("no stack is behind", false)
	when("one is", true, ifSoFar(func(s *situation) { s.deployment.others.behind = "billing" }))
}

func TestAReplacementThatChangedNothingIsNotCountedAsDone(t *testing.T) {
	unchanged := ItemResult{ID: "Orders", Action: action.Replace, Result: event.Unchanged}
	if got := summary(asPlanned([]ItemResult{unchanged}), ""); got != "1 unchanged" {
		t.Errorf("alone: got %q", got)
	}
	oldDeleted := ItemResult{ID: "Orders", Action: action.Delete, Result: event.Done}
	if got := summary(asPlanned([]ItemResult{unchanged, oldDeleted}), ""); got != "1 done" {
		t.Errorf("with the delete of the old object: got %q", got)
	}
}

// S62
func TestAnIncompleteDeployKeepsOnlyTheOutputsThatAreStillTrue(t *testing.T) {
	with := func(export string, source record.Ref) func(string, string, ...premise) {
		return safetyRule(t, func(s *situation) string {
			d := s.deployment
			d.stored.list = []plan.Output{{Name: "Arn", Export: "shop", Value: value.Of("stored")}}
			d.stored.sources = map[string][]record.Ref{"Arn": {source}}
			d.outputSources = map[string][]record.Ref{}
			resolved := []plan.Output{{Name: "Arn", Export: export, Value: value.Of("resolved")}}
			unresolved := []template.ResolvedOutput{{Name: "Arn", Value: value.Wait("Orders.Arn")}}
			return d.partialOutputs(resolved, unresolved, "Logs")[0].Value.Reveal()
		}, ifRecorded("Orders"))
	}
	current := record.Ref{ID: "Orders", Gen: 2}
	with("shop", current)("its resource is unchanged", "stored")
	with("shop", record.Ref{ID: "Orders", Gen: 1})("an earlier run has replaced its resource", "resolved")
	with("sales", current)("its export is renamed", "resolved")
}

// A summary that the store refuses as too large would leave the stack locked.
func TestOutputsThatDoNotFitIntoASummaryAreLeftOut(t *testing.T) {
	with := func(size int) func(string, bool, ...premise) {
		return safetyRule(t, func(s *situation) bool {
			return s.keptOutputs([]plan.Output{{Name: "Text", Value: value.Of(strings.Repeat("x", size))}}) != nil
		})
	}
	with(10)("they are small", true)
	with(maxOutputs)("they are too large", false)
}

func TestUnservedRoutesGetACaveatUnlessTheCommandPublishesThem(t *testing.T) {
	api := record.StackID{Name: "api"}
	ifCommandDeploys := func(stack record.StackID) premise {
		return ifSoFar(func(s *situation) { s.lock.Release = &record.Command{Stacks: []record.Member{{Stack: stack}}} })
	}
	hasCaveat := safetyRule(t, func(s *situation) bool {
		routes := decide.Unpublished{Stack: api, ID: "Deployment", Routes: []string{"Orders"}, Follows: true}
		return len(s.deployment.unpublishedByCommand([]decide.Unpublished{routes})) > 0
	})
	hasCaveat("the command also deploys the API's stack", false, ifCommandDeploys(api))
	hasCaveat("that command has --only", true, ifCommandDeploys(api), ifSoFar(func(s *situation) { s.lock.Only = []string{"Orders"} }))
	hasCaveat("the command deploys another stack", true, ifCommandDeploys(record.StackID{Name: "web"}))
	hasCaveat("the run is part of no release", true)
}
