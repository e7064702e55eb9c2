package deploy

import (
	"maps"
	"slices"
	"strings"
	"testing"

	"reclaim/engine/diff"
	"reclaim/engine/enginetest/fakes"
	"reclaim/engine/model/action"
	"reclaim/engine/model/record"
	"reclaim/engine/model/value"
	"reclaim/engine/plan"
	"reclaim/engine/release"
	"reclaim/engine/support/invariant"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// ifJournalHas adds a step of a run for each of some resources.
func ifJournalHas(run string, ids ...string) premise {
	return ifSoFar(func(s *situation) {
		view := s.canned()
		for _, id := range ids {
			view.steps = append(view.steps, record.Step{RunID: run, ID: id})
		}
	})
}

// leftToAPerson returns a function that lists the resources which the automatic rollback of the run "failed" skips.
// The rollback's plan also undoes the runs "first", "second" and "back".
func leftToAPerson(tries release.EarlierWork) func(*situation) string {
	return func(s *situation) string {
		s.plan.RolledBackRun = "failed"
		s.plan.Undone = []string{"first", "second", "back", "failed"}
		f := invariant.Must(readFailedRun(s.ctx, s.env.Store, s.plan, s.plan, tries))
		ids := slices.Sorted(maps.Keys(f.changedEarlier))
		return strings.Join(lists.Filter(ids, func(id string) bool { return f.changedEarlier[id] }), " ")
	}
}

// S24
func TestAnAutomaticRollbackSkipsWhatAnEarlierRunHasLeftChanged(t *testing.T) {
	tries := release.EarlierWork{Runs: []string{"first"}, Updated: []string{"Orders"}}
	safetyRule(t, leftToAPerson(tries))("an earlier try has updated Orders and created Logs", "Logs",
		ifJournalHas("first", "Orders", "Logs"))

	rolledBack := func(exit int, problems ...record.Problem) premise {
		return ifEarlierRuns(record.Run{ID: "back", Verb: record.VerbRollback, Of: "first", Ended: fakes.Now,
			Exit: exit, Problems: problems})
	}
	when := safetyRule(t, leftToAPerson(release.EarlierWork{}), ifRecorded("Orders"),
		ifJournalHas("first", "Orders"), ifJournalHas("back", "Orders"))
	when("a rollback has restored it", "", rolledBack(ExitDone))
	when("that rollback has failed", "Orders", rolledBack(ExitError))
	when("it was killed", "Orders", ifEarlierRuns(record.Run{ID: "back", Verb: record.VerbRollback, Of: "first"}))
	when("it has left another resource alone", "Logs", rolledBack(ExitDone), ifJournalHas("first", "Logs"))
	when("another run has changed the resource too", "Orders", rolledBack(ExitDone), ifJournalHas("second", "Orders"))
	when("it was blocked at another resource", "", rolledBack(ExitBlocked, record.Problem{ID: "Logs"}))
	when("it was blocked at this one", "Orders", rolledBack(ExitBlocked, record.Problem{ID: "Orders"}))
	when("it has left a second object", "Orders", rolledBack(ExitBlocked), ifRecorded("Orders", asReplaced))
}

// S24
func TestAnAutomaticRollbackSkipsWhatDependsOnAnEarlierChange(t *testing.T) {
	when := safetyRule(t, leftToAPerson(release.EarlierWork{}), ifStoreIsCanned)
	takesValue := ifPlanned(action.Update, havingField(diff.Field{Path: "Label", Desired: value.Wait("Group.Arn")}))
	when("it takes a value from a restored resource", "", takesValue)
	when("it takes a value from a skipped resource", "Group Orders", takesValue, ifJournalHas("first", "Group"))

	by := func(run, oldID string) record.Departure {
		return record.Departure{From: record.Address{Stack: fakes.Stack.Name, ID: oldID}, Gen: 2, RunID: run}
	}
	renamed := func(id string, moves ...record.Departure) premise {
		return func(s *situation) {
			ifRecorded(id, func(r *record.Record) { r.MovedFrom = moves })(s)
			s.request.Plan.Moves = append(s.request.Plan.Moves, moveOf("orders:"+id, moves[0].From.String()))
		}
	}
	when("the failed run has renamed it", "", renamed("Sales", by("failed", "Orders")))
	when("an earlier run has", "Orders", renamed("Sales", by("first", "Orders")))
	when("both have", "Orders", renamed("Sales", by("first", "Orders"), by("failed", "Carts")))
	when("its old ID becomes free", "", renamed("Sales", by("failed", "Orders")), renamed("Orders", by("failed", "Carts")))
	when("its old ID stays taken", "Carts Orders",
		renamed("Sales", by("failed", "Orders")), renamed("Orders", by("first", "Carts")))
}

// S24
func TestASkippedStepOfARollbackLosesOnlyItsOwnApproval(t *testing.T) {
	kept := []plan.ApprovedItem{{ID: "Orders", Gen: 1}, {ID: "Logs", Gen: 2}}
	r := Request{Approvals: append([]plan.ApprovedItem{{ID: "Orders", Gen: 2}}, kept...),
		skips: skips{why: map[record.Ref]words.Message{}}}
	r.skip(new(itemOf("Orders", action.Delete)), words.RollbackStaysWith.With("Group"))
	if !slices.EqualFunc(r.Approvals, kept, func(a, b plan.ApprovedItem) bool { return a.ID == b.ID && a.Gen == b.Gen }) {
		t.Errorf("got %v, want %v", r.Approvals, kept)
	}

	runs := safetyRule(t, func(s *situation) bool {
		s.request.Approvals = []plan.ApprovedItem{{ID: "Orders", Gen: 2}}
		return s.request.willRun()(s.planned)
	}, ifAlsoPlanned("Group", action.Update))
	runs("it is independent of the skipped step", true)
	runs("it waits for that step", false, ifPlanned(action.Update, runningAfter("Group")))
}
