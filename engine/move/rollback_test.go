package move_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"reclaim/engine/app/prepare"
	"reclaim/engine/app/repair"
	"reclaim/engine/enginetest/rig"
	"reclaim/engine/enginetest/testtool"
	"reclaim/engine/model/action"
	"reclaim/engine/model/resource"
	"reclaim/engine/plan"
	"reclaim/engine/words"
	"reclaim/providers/awssim"
)

// retainedTable is a table as the CDK makes it. Another key replaces it, and another class only edits it.
func retainedTable(id, key, class string) string {
	return fmt.Sprintf("%s: {Type: AWS::DynamoDB::Table, DeletionPolicy: Retain, UpdateReplacePolicy: Retain, Properties: {TableClass: %s, "+
		"BillingMode: PAY_PER_REQUEST, AttributeDefinitions: [{AttributeName: %[3]s, AttributeType: S}], "+
		"KeySchema: [{AttributeName: %[3]s, KeyType: HASH}]}}", id, class, key)
}

const (
	standard   = "STANDARD"
	infrequent = "STANDARD_INFREQUENT_ACCESS"
)

// release deploys a table with a user of its name, and returns the run.
func (w *world) release(id, key, class string, moves ...string) string {
	w.Helper()
	w.write("api", retainedTable(id, key, class), parameter("Name", "!Ref "+id))
	w.deploy("api", moves...)
	return w.lastRun("api")
}

func (w *world) lastRun(stack string) string {
	w.Helper()
	id, err := w.app.FindStack(w.Context(), stack)
	w.must(err)
	status, err := w.app.StackInfo.Status(w.Context(), id)
	w.must(err)
	return status.Last.ID
}

func (w *world) tableInUse() string { return w.record("api", "Name").Params.Text("Value") }

func (w *world) planAsOf(run string) *prepare.Change {
	w.Helper()
	change, err := rig.Plan(w.Context(), w.app, rig.Request{AsOf: run})
	w.must(err)
	return change
}

func (w *world) planRollback(run string, undoUpdates bool) *prepare.Change {
	w.Helper()
	change, err := rig.PlanRollback(w.Context(), w.app, run, undoUpdates)
	w.must(err)
	return change
}

// eachReverseMove runs a test for both commands that undo a bad run and restore the good run before it.
func eachReverseMove(t *testing.T, test func(w *world, back func(good, bad string) *prepare.Change)) {
	t.Run("rollback", func(t *testing.T) {
		inWorld(t, func(w *world) { test(w, func(_, bad string) *prepare.Change { return w.planRollback(bad, true) }) })
	})
	t.Run("as-of", func(t *testing.T) {
		inWorld(t, func(w *world) { test(w, func(good, _ string) *prepare.Change { return w.planAsOf(good) }) })
	})
}

func (w *world) wantInUse(table string, tables int) {
	w.Helper()
	if got, all := w.tableInUse(), len(w.cloud.State().Tables); got != table || all != tables {
		w.Errorf("the user has %s of %d tables, want %s of %d", got, all, table, tables)
	}
}

func (w *world) wantItem(change *prepare.Change, id string, a action.Kind, why words.Code) *plan.Item {
	w.Helper()
	it := change.Plan.Item(id, 0)
	if it == nil || it.Action != a || !it.Why.Has(why) {
		w.Fatalf("the item of %s is %+v, want %s because of %s", id, it, a, why)
	}
	return it
}

// S73
func TestGoingBackTakesARetainedTableBack(t *testing.T) {
	testtool.Long(t)
	for name, bad := range map[string]func(w *world) string{
		"renamed":            func(w *world) string { return w.release("Baskets", "id", infrequent) },
		"replaced":           func(w *world) string { return w.release("Carts", "other", standard) },
		"moved and replaced": func(w *world) string { return w.release("Baskets", "other", standard, "Carts=Baskets") },
		"moved, then renamed": func(w *world) string {
			first := w.release("Baskets", "id", infrequent, "Carts=Baskets")
			w.release("Bags", "id", standard)
			return first
		},
	} {
		t.Run(name, func(t *testing.T) {
			eachReverseMove(t, func(w *world, back func(good, bad string) *prepare.Change) {
				good := w.release("Carts", "id", standard)
				first := w.tableInUse()
				change := back(good, bad(w))
				if !change.Plan.Any(func(it *plan.Item) bool { return it.LeavesData }) {
					w.Error("the plan does not say that the newer table's data stays behind")
				}
				w.succeed(change)
				w.wantInUse(first, 2)

				w.write("api", retainedTable("Carts", "id", standard), parameter("Name", "!Ref Carts"))
				if next := w.plan("api").Plan; !next.Unchanged() {
					w.Errorf("the next plan has changes: %+v", next.Items)
				}
				if w.record("api", "Carts").Made() != nil {
					w.Error("the table counts as created")
				}
				orphans, err := w.app.Repair.Orphans(w.Context(), repair.OrphanQuery{})
				w.must(err)
				if len(orphans.Orphans) != 1 || orphans.Orphans[0].Physical == first {
					w.Errorf("the orphans are %+v", orphans.Orphans)
				}
			})
		})
	}
}

// S72
func TestEachRunGetsItsOwnTableBack(t *testing.T) {
	testtool.Long(t)
	inWorld(t, func(w *world) {
		var runs, tables []string
		remember := func(run string) {
			runs = append(runs, run)
			tables = append(tables, w.tableInUse())
		}
		for _, key := range []string{"a", "b", "a"} {
			remember(w.release("Carts", key, standard))
		}
		for _, i := range []int{1, 0, 3, 2, 5, 4} {
			w.succeed(w.planAsOf(runs[i]))
			w.wantInUse(tables[i], 3)
			remember(w.lastRun("api"))
		}
	})
}

// S73
func TestARollbackTakesARetainedVersionBack(t *testing.T) {
	inWorld(t, func(w *world) {
		release := func(id, code string) {
			version := id + ": {Type: AWS::Lambda::Version, DeletionPolicy: Retain, Properties: {FunctionName: !Ref Handler}}"
			w.write("api", role("Role"), strings.Replace(function("Handler", "Role"), "pass", code, 1), version, parameter("Name", "!Ref "+id))
			w.deploy("api")
		}
		release("V1", "pass")
		first := w.tableInUse()
		release("V2", "return")
		w.succeed(w.planRollback(w.lastRun("api"), true))
		w.wantInUse(first, 0)
	})
}

// S72, S73
func TestOnlyAProvenTableIsTakenBack(t *testing.T) {
	testtool.Long(t)
	for name, c := range map[string]struct {
		meddle awssim.Action
		why    words.Code
	}{
		"another store's": {awssim.Action{Service: "dynamodb", Op: "TagResource", Tags: map[string]string{resource.TagStore: "s-other"}}, words.KeptUnproven},
		"unreadable":      {why: words.KeptUnread},
	} {
		t.Run(name, func(t *testing.T) {
			eachReverseMove(t, func(w *world, back func(good, bad string) *prepare.Change) {
				good := w.release("Carts", "id", standard)
				arn := w.record("api", "Carts").Output.Text("Arn")
				bad := w.release("Baskets", "id", infrequent)
				if c.meddle.Op == "" {
					w.cloud.AddFault(awssim.Fault{Operation: "DescribeTable", Kind: awssim.Denied, Times: -1})
				} else {
					c.meddle.Params = map[string]any{"ResourceArn": arn}
					w.must(w.cloud.Do(c.meddle))
				}
				w.wantItem(back(good, bad), "Carts", action.Blocked, c.why)
			})
		})
	}
}

// S72
func TestOnlyWhatIsKnownToBeDeletedIsCalledSo(t *testing.T) {
	inWorld(t, func(w *world) {
		w.write("api", logs("Deleted"), retainedTable("Carts", "id", standard), role("Role"))
		w.write("data", parameter("Name", "x"))
		w.deploy("api")
		w.write("api", parameter("Name", "x"))
		w.write("data", parameter("Name", "x"), role("Role"))
		w.deploy("api", "api:Role=data:Role")
		bad := w.lastRun("api")

		whole := w.planRollback(bad, true)
		w.wantItem(whole, "Deleted", action.Create, words.RollbackCreatesAgain)
		w.wantItem(whole, "Carts", action.Reclaim, words.ReclaimsRetained)
		w.wantItem(whole, "Role", action.Blocked, words.RollbackMovedAway)
		if part := w.planRollback(bad, false).Plan; !part.LeavesUpdates || !slices.Contains(part.Notes, words.StaysRetained.With("Carts", bad).String()) {
			w.Errorf("without updates, the notes are %q", part.Notes)
		}
	})
}

// S67
func TestGoingBackReversesARenameThatCanThenBeRepeated(t *testing.T) {
	testtool.Long(t)
	eachReverseMove(t, func(w *world, back func(good, bad string) *prepare.Change) {
		tables := func(first, second string) {
			w.write("api", retainedTable(first, "id", standard), retainedTable(second, "id", infrequent), parameter("Name", "!Ref "+first))
		}
		tables("A", "B")
		w.deploy("api")
		good := w.lastRun("api")
		first := w.tableInUse()
		tables("B", "A")
		w.deploy("api", "A=B", "B=A")
		w.succeed(back(good, w.lastRun("api")))
		w.wantInUse(first, 2)
		w.deploy("api", "A=B", "B=A")
		w.wantInUse(first, 2)
	})
}

// S67
func TestARevertedRenameWaitsAtBothEndsAlthoughItIsEdited(t *testing.T) {
	inWorld(t, func(w *world) {
		w.write("api", retainedTable("Carts", "id", standard), parameter("Old", "one"))
		w.deploy("api")
		w.write("api", retainedTable("Baskets", "id", infrequent), parameter("New", "two"))
		w.deploy("api", "Carts=Baskets", "Old=New")
		w.write("api", retainedTable("Carts", "id", standard), parameter("Old", "one"))
		change := w.plan("api")
		w.wantSuggested(change, "Baskets=Carts", "New=Old")
		w.wantNothingUnderYes(change)
		w.deploy("api", "detected")
	})
}

// S67
func TestAMoveThatComesTooLateIsRefused(t *testing.T) {
	inWorld(t, func(w *world) {
		w.release("Carts", "id", standard)
		w.release("Baskets", "id", infrequent)
		_, err := w.tryPlan("api", "Carts=Baskets")
		w.wantRefused(err, words.MoveTooLate)
		_, err = w.tryPlan("api", "Crats=Baskets")
		w.wantRefused(err, words.MoveNoRecord)
		w.write("api", retainedTable("Bags", "id", standard))
		_, err = w.tryPlan("api", "Carts=Bags")
		w.wantRefused(err, words.MoveOfRetained)
	})
}

// S67
func TestAMoveBetweenStacksCanBeReversedBeforeItsSourceIsDeployed(t *testing.T) {
	inWorld(t, func(w *world) {
		w.write("data", logs("Audit"), role("Role"))
		w.deploy("data")
		check := w.onlyTagging()
		w.write("data", role("Role"))
		w.write("api", logs("Audit"))
		w.deploy("api", "data:Audit=api:Audit")
		w.write("data", logs("Audit"), role("Role"))
		w.write("api", role("Other"))
		w.deploy("data", "api:Audit=data:Audit")
		check()
	})
}

// S67
func TestAsOfReversesARenameAlthoughNothingElseHasMoved(t *testing.T) {
	inWorld(t, func(w *world) {
		good := w.release("Carts", "id", standard)
		w.release("Baskets", "id", standard, "Carts=Baskets")
		change, err := rig.Plan(w.Context(), w.app, rig.Request{AsOf: good, Moves: []string{plan.MoveNone}})
		w.must(err)
		if moves := change.Plan.Moves; len(moves) != 1 || moves[0].String() != "Baskets=Carts" {
			w.Errorf("the moves are %v", moves)
		}
	})
}

// S17
func TestASavedPlanDoesNotCreateAgainWhatHasMovedSince(t *testing.T) {
	inWorld(t, func(w *world) {
		w.write("api", retainedTable("Carts", "id", standard), parameter("Name", "!Ref Carts"))
		saved := w.plan("api").Plan
		time.Sleep(time.Minute)
		w.release("Carts", "id", standard)
		w.release("Baskets", "id", standard, "Carts=Baskets")
		w.write("api", retainedTable("Carts", "id", standard), parameter("Name", "!Ref Carts"))
		_, err := rig.Reopen(w.Context(), w.app, saved)
		w.wantRefused(err, words.PlanOlderThanMove)
	})
}

// S23
func TestTheEarlierTemplateReturnsToTheReplacedTable(t *testing.T) {
	for name, edited := range map[string]string{
		"another key": retainedTable("Carts", "sku", standard),
		"a name":      strings.Replace(retainedTable("Carts", "id", standard), "TableClass", "TableName: carts, TableClass", 1),
	} {
		t.Run(name, func(t *testing.T) {
			inWorld(t, func(w *world) {
				w.release("Carts", "id", standard)
				first := w.tableInUse()
				w.write("api", edited, parameter("Name", "!Ref Carts"))
				w.cloud.AddFault(awssim.Fault{Operation: "PutParameter", Kind: awssim.Denied, Times: 1})
				_, err := w.run(w.plan("api"))
				w.must(err)
				w.release("Carts", "id", standard)
				w.wantInUse(first, 2)
			})
		})
	}
}

// S23
func TestGoingBackReturnsToTheReplacedTableIfItsSuccessorIsGone(t *testing.T) {
	testtool.Long(t)
	eachReverseMove(t, func(w *world, back func(good, bad string) *prepare.Change) {
		good := w.release("Carts", "id", standard)
		first := w.tableInUse()
		w.write("api", retainedTable("Carts", "sku", standard), parameter("Name", "!Ref Carts"))
		w.cloud.AddFault(awssim.Fault{Operation: "PutParameter", Kind: awssim.Denied, Times: 1})
		result, err := w.run(w.plan("api"))
		w.must(err)
		w.must(w.cloud.Do(awssim.Action{Op: "DeleteTable", Params: map[string]any{"TableName": result.Items[0].Physical}}))
		time.Sleep(time.Hour)

		change := back(good, result.RunID)
		if it := change.Plan.Item("Carts", 0); it.LeavesData || slices.Contains(it.Needs, plan.ApprovalDataLoss) {
			w.Errorf("a table that is gone is said to have data: %s", it.Detail)
		}
		w.succeed(change)
		w.wantInUse(first, 1)
	})
}

// S24
func TestARollbackKeepsThePresentOutputOfAnotherStack(t *testing.T) {
	inWorld(t, func(w *world) {
		data := func(key string) {
			w.write("data", retainedTable("Carts", key, standard)+"\nOutputs: {Table: {Value: !Ref Carts}}")
			w.deploy("data")
			w.deploy("api")
		}
		w.write("api", parameter("Name", "{Fn::GetStackOutput: {StackName: data, OutputName: Table}}"))
		data("id")
		data("sku")
		if it := w.planRollback(w.lastRun("api"), true).Plan.Item("Name", 0); it.Action != action.Noop {
			w.Errorf("the user would leave the table of the other stack: %s", it.Action)
		}
	})
}

// S74
func TestGoingBackFromAnotherStacksTableSaysWhatStaysBehind(t *testing.T) {
	eachReverseMove(t, func(w *world, back func(good, bad string) *prepare.Change) {
		good := w.release("Carts", "id", standard)
		w.write("api", parameter("Name", "!ImportValue table"))
		w.write("data", retainedTable("Carts", "id", standard)+"\nOutputs: {Table: {Value: !Ref Carts, Export: {Name: table}}}")
		w.deploy("data", "none")
		w.deploy("api", "none")
		if it := back(good, w.lastRun("api")).Plan.Item("Carts", 0); !it.ReclaimsRetained || !it.LeavesData {
			w.Errorf("it loses %q: %s", it.Loss, it.Detail)
		}
	})
}

// S74
func TestATableThatARollbackRetainedIsOfferedByAsOf(t *testing.T) {
	inWorld(t, func(w *world) {
		w.release("Carts", "id", standard)
		replaced := w.release("Carts", "sku", standard)
		w.succeed(w.planRollback(replaced, true))
		w.write("api", retainedTable("Carts", "ean", standard), parameter("Name", "!Ref Carts")) // No take-over fits this one.
		if it := w.plan("api").Plan.Item("Carts", 0); !strings.Contains(it.Detail, "deploy --as-of "+replaced) {
			w.Errorf("the plan says: %s", it.Detail)
		}
	})
}

// S67
func TestGoingBackMovesNothingForWhatIsHeldBack(t *testing.T) {
	inWorld(t, func(w *world) {
		good := w.release("Carts", "id", standard)
		w.release("Baskets", "sku", standard, "Carts=Baskets")
		w.runUnderYes(w.planAsOf(good))
		w.record("api", "Baskets")
	})
}

// S74
func TestARollbackThatRestoresAVersionSaysWhatStaysInTheNewOne(t *testing.T) {
	inWorld(t, func(w *world) {
		w.release("Carts", "id", standard)
		w.write("api", retainedTable("Carts", "sku", standard), parameter("Name", "!Ref Carts"), "Logs: {Type: AWS::Logs::LogGroup, DependsOn: Name}")
		w.cloud.AddFault(awssim.Fault{Operation: "CreateLogGroup", Kind: awssim.Denied})
		_, err := w.run(w.plan("api"))
		w.must(err)
		if p := w.planRollback(w.lastRun("api"), true).Plan; !p.Any(func(it *plan.Item) bool { return it.LeavesData }) {
			w.Errorf("nothing is said to stay behind: %v", p.Counts())
		}
	})
}

// S73
func TestATakeOverThatNamesNoObjectMakesNoEmptyOne(t *testing.T) {
	inWorld(t, func(w *world) {
		good := w.release("Carts", "id", standard)
		w.write("api", parameter("Name", "none"))
		w.deploy("api")
		change, err := rig.Plan(w.Context(), w.app, rig.Request{AsOf: good, TakeOver: []string{"Carts"}})
		w.must(err)
		if it := change.Plan.Item("Carts", 0); it.Action == action.Create {
			w.Errorf("it creates one: %s", it.Detail)
		}
	})
}

// S67
func TestAsOfMakesNoEmptyTableForOneThatIsInAnotherStack(t *testing.T) {
	inWorld(t, func(w *world) {
		good := w.release("Carts", "id", standard)
		w.write("api", logs("Logs"))
		w.write("data", retainedTable("Carts", "id", standard))
		w.deploy("data", "api:Carts=data:Carts")
		change, err := rig.Plan(w.Context(), w.app, rig.Request{AsOf: good, Moves: []string{"none"}})
		w.must(err)
		w.wantItem(change, "Carts", action.Blocked, words.RollbackMovedAway)
	})
}

// S74
func TestAsOfSaysThatItLetsGoOfATableFromAnotherStack(t *testing.T) {
	inWorld(t, func(w *world) {
		w.release("Carts", "id", standard)
		w.write("data", logs("Logs"))
		w.deploy("data")
		before := w.lastRun("data")
		w.write("api", parameter("Name", "none"))
		w.write("data", logs("Logs"), retainedTable("Carts", "id", standard))
		w.deploy("data", "api:Carts=data:Carts")
		w.deploy("api")
		if it := w.planAsOf(before).Plan.Item("Carts", 0); !it.LeavesData {
			w.Errorf("it is an ordinary change: %s", it.Detail)
		}
	})
}

// S67
func TestAMoveBackThatWouldBeRefusedIsNotSuggested(t *testing.T) {
	inWorld(t, func(w *world) {
		api := func(id, protocol string) string {
			return id + ": {Type: AWS::ApiGatewayV2::Api, Properties: {Name: web, ProtocolType: " + protocol + "}}"
		}
		w.write("api", api("Api", "WEBSOCKET, RouteSelectionExpression: $request.body.action"))
		w.deploy("api")
		first := w.lastRun("api")
		w.write("api", api("Web", "HTTP"))
		w.cloud.AddFault(awssim.Fault{Operation: "CreateApi", Kind: awssim.NotExecutedUnanswered})
		_, err := w.run(w.plan("api", "Api=Web"))
		w.must(err)
		back := w.planAsOf(first)
		w.wantItem(back, "Api", action.Blocked, words.RollbackMoveUnfinished)
		w.wantSuggested(back)
	})
}

// S63
func TestAMoveCanBeRepeatedAfterAnEarlierObjectHasComeBack(t *testing.T) {
	inWorld(t, func(w *world) {
		w.release("Carts", "id", standard)
		first := w.tableInUse()
		w.release("Carts", "other", standard)
		w.release("Bags", "other", standard, "Carts=Bags")
		w.write("api", retainedTable("Baskets", "id", standard), parameter("Name", "!Ref Baskets"))
		change, err := rig.Plan(w.Context(), w.app, rig.Request{Target: "api", Moves: []string{"Bags=Baskets"}, TakeOver: []string{"Baskets=" + first}})
		w.must(err)
		w.succeed(change)
		w.deploy("api", "Bags=Baskets")
		w.wantInUse(first, 2)
	})
}
