package move_test

import (
	"slices"
	"strings"
	"testing"
	"time"

	"reclaim/engine/app/prepare"
	"reclaim/engine/app/runner"
	"reclaim/engine/deploy"
	"reclaim/engine/enginetest/rig"
	"reclaim/engine/enginetest/testtool"
	"reclaim/engine/model/action"
	"reclaim/engine/model/event"
	"reclaim/engine/plan"
	"reclaim/engine/words"
	"reclaim/providers/awssim"
)

// runUnderYes runs a part of a change with nothing but --yes.
func (w *world) runUnderYes(change *prepare.Change, only ...string) runner.Result {
	w.Helper()
	approvals := plan.Approvals{}
	approvals.GiveAll(change.Plan, plan.ApprovalChange)
	result, err := rig.Apply(w.Context(), w.app, change, rig.Consent{Approvals: approvals.Items(change.Plan), Only: only}, prepare.Control{})
	w.must(err)
	return result
}

// wantNothingUnderYes checks that --yes alone neither sends a change nor lets go of a record.
func (w *world) wantNothingUnderYes(change *prepare.Change, only ...string) {
	w.Helper()
	check := w.onlyTagging()
	records := len(w.records(change.Plan.Stack.Name))
	result := w.runUnderYes(change, only...)
	check()
	if result.Exit != deploy.ExitBlocked || len(w.records(change.Plan.Stack.Name)) != records {
		w.Errorf("exit %d: %+v", result.Exit, result.Items)
	}
}

// S74
func TestAnEmptySuccessorWaitsForConsent(t *testing.T) {
	testtool.Long(t)
	output := func(name, id string) string { return "\nOutputs: {" + name + ": {Value: !Ref " + id + "}}" }
	carts := retainedTable("Carts", "id", standard)
	baskets := retainedTable("Baskets", "id", infrequent)
	for name, c := range map[string]struct{ before, after []string }{
		"a resource":       {[]string{carts, parameter("Name", "!Ref Carts")}, []string{baskets, parameter("Name", "!Ref Baskets")}},
		"a renamed user":   {[]string{carts, parameter("Name", "!Ref Carts")}, []string{baskets, parameter("Other", "!Ref Baskets")}},
		"an output":        {[]string{carts + output("Table", "Carts")}, []string{baskets + output("Table", "Baskets")}},
		"a renamed output": {[]string{carts + output("Table", "Carts")}, []string{baskets + output("Other", "Baskets")}},
		"without an edit":  {[]string{carts + output("Table", "Carts")}, []string{retainedTable("Baskets", "id", standard) + output("Table", "Baskets")}},
	} {
		t.Run(name, func(t *testing.T) {
			inWorld(t, func(w *world) {
				w.write("api", c.before...)
				w.deploy("api")
				w.write("api", c.after...)
				change := w.plan("api")
				w.wantSuggested(change, "Carts=Baskets")
				if it := change.Plan.Item("Carts", 0); !it.LeavesData || !slices.Contains(it.Needs, plan.ApprovalDataLoss) {
					w.Errorf("the old table needs %v: %s", it.Needs, it.Detail)
				}
				w.wantNothingUnderYes(change)
				w.wantNothingUnderYes(w.plan("api", "none"), "Baskets")
				w.deploy("api")
			})
		})
	}
}

// S74
func TestUsersStillWaitAfterAFailedDeployHasCreatedTheSuccessor(t *testing.T) {
	inWorld(t, func(w *world) {
		w.release("Carts", "id", standard)
		w.write("api", retainedTable("Baskets", "id", infrequent), parameter("Name", "!Ref Baskets"))
		w.cloud.AddFault(awssim.Fault{Operation: "PutParameter", Kind: awssim.Denied})
		_, err := w.run(w.plan("api"))
		w.must(err)
		w.record("api", "Baskets")
		w.wantNothingUnderYes(w.plan("api"))
	})
}

// S74
func TestASuccessorInAnotherStackIsBlocked(t *testing.T) {
	inWorld(t, func(w *world) {
		w.release("Carts", "id", standard)
		w.write("api", parameter("Name", "!ImportValue table"))
		w.write("data", retainedTable("Baskets", "id", infrequent)+"\nOutputs: {Table: {Value: !Ref Baskets, Export: {Name: table}}}")
		change := w.plan("data")
		w.wantSuggested(change, "api:Carts=data:Baskets")
		w.wantItem(change, "Baskets", action.Blocked, words.NotAMove)
		w.deploy("data", "none")
		w.wantNothingUnderYes(w.plan("api"))
	})
}

// S74
func TestANewTableWaitsWhereThePlanNamesAMove(t *testing.T) {
	carts := retainedTable("Carts", "id", standard)
	baskets := retainedTable("Baskets", "id", infrequent)
	for name, releases := range map[string][][]string{
		"nobody used the old one": {{carts}, {baskets}},
		"nobody uses the new one": {{carts, parameter("Name", "!Ref Carts")}, {baskets, parameter("Name", "none")}},
	} {
		t.Run(name, func(t *testing.T) {
			inWorld(t, func(w *world) {
				w.write("api", releases[0]...)
				w.deploy("api")
				w.write("api", releases[1]...)
				result := w.runUnderYes(w.plan("api"))
				waits := func(it deploy.ItemResult) bool { return it.ID == "Baskets" && it.Result == event.Skipped }
				if result.Exit != deploy.ExitBlocked || !slices.ContainsFunc(result.Items, waits) {
					w.Errorf("exit %d: %+v", result.Exit, result.Items)
				}
				w.deploy("api", "none")
			})
		})
	}
}

// S74
func TestOrdinaryReleasesDoNotWait(t *testing.T) {
	testtool.Long(t)
	retained := func(id, typ, properties string) string {
		return id + ": {Type: " + typ + ", DeletionPolicy: Retain, Properties: {" + properties + "}}"
	}
	site := func(logs string) []string {
		return []string{retained(logs, "AWS::S3::Bucket", ""),
			"Site: {Type: AWS::S3::Bucket, Properties: {LoggingConfiguration: {DestinationBucketName: !Ref " + logs + "}}}"}
	}
	topic := func(key string) []string {
		return []string{retained(key, "AWS::KMS::Key", ""), "News: {Type: AWS::SNS::Topic, Properties: {KmsMasterKeyId: !Ref " + key + "}}"}
	}
	used := func(id, typ string) []string { return []string{retained(id, typ, ""), parameter("Name", "!Ref "+id)} }
	carts := retainedTable("Carts", "id", standard)
	baskets := retainedTable("Baskets", "id", infrequent)
	for name, releases := range map[string][][]string{
		"a log group":          {used("Old", "AWS::Logs::LogGroup"), used("New", "AWS::Logs::LogGroup")},
		"a topic's key":        {topic("Old"), topic("New")},
		"a bucket for logs":    {site("Old"), site("New")},
		"the old one stays":    {{carts, parameter("Name", "!Ref Carts")}, {carts, baskets, parameter("Name", "!Ref Baskets")}},
		"a finished migration": {{carts, baskets, parameter("Name", "!Ref Carts")}, {baskets, parameter("Name", "!Ref Baskets")}},
	} {
		t.Run(name, func(t *testing.T) {
			inWorld(t, func(w *world) {
				w.write("api", releases[0]...)
				w.deploy("api")
				w.write("api", releases[1]...)
				change := w.plan("api")
				if !change.Plan.Any(func(it *plan.Item) bool { return it.LeavesData }) {
					w.Error("the plan does not warn")
				}
				if result := w.runUnderYes(change); result.Exit != deploy.ExitDone {
					w.Errorf("exit %d: %+v", result.Exit, result.Items)
				}
			})
		})
	}
}

// S74
func TestAUserThatMovesToAnotherStackGetsNoEmptyTableThere(t *testing.T) {
	inWorld(t, func(w *world) {
		w.release("Carts", "id", standard)
		w.write("api", role("Role"))
		w.write("data", retainedTable("Baskets", "id", infrequent), parameter("Name", "!Ref Baskets"))
		w.wantItem(w.plan("data", "api:Name=data:Name"), "Baskets", action.Blocked, words.NotAMove)
		w.runUnderYes(w.plan("api", "api:Name=data:Name"))
		w.record("api", "Carts")
		w.wantItem(w.plan("data"), "Baskets", action.Blocked, words.NotAMove)
	})
}

// S25, S74
func TestNoPatternApprovesThatARetainedTableStartsEmpty(t *testing.T) {
	inWorld(t, func(w *world) {
		w.release("Carts", "id", standard)
		w.write("api", retainedTable("Carts", "sku", standard), parameter("Name", "!Ref Carts"))
		p := w.plan("api").Plan
		approvals := plan.Approvals{}
		approvals.Allow(p, plan.Allowance{Replaces: []string{"*", "AWS::DynamoDB::Table"}})
		if approvals.Covers(p.Item("Carts", 0)) {
			w.Errorf("a pattern gives %v", approvals)
		}
	})
}

// S74
func TestAnOldCheckoutWaitsIfItsIDHasAnotherTableByNow(t *testing.T) {
	inWorld(t, func(w *world) {
		w.release("Carts", "id", standard)
		w.release("Baskets", "id", standard, "Carts=Baskets")
		w.write("api", retainedTable("Baskets", "id", standard), retainedTable("Carts", "id", standard), parameter("Name", "!Ref Baskets"))
		w.deploy("api")
		w.write("api", retainedTable("Carts", "id", standard), parameter("Name", "!Ref Carts"))
		w.wantNothingUnderYes(w.plan("api"))
		w.deploy("api")
	})
}

// S74
func TestUsersWaitIfTheirTablesIDTurnsUpInAStackOfNoApp(t *testing.T) {
	inWorld(t, func(w *world) {
		w.release("Carts", "id", standard)
		w.write("data", retainedTable("Carts", "id", standard)+"\nOutputs: {Table: {Value: !Ref Carts, Export: {Name: table}}}")
		w.deploy("data")
		w.writeFile("reclaim.yaml", "stacks:\n  api: {template: api.yaml}\n")
		w.write("api", parameter("Name", "!ImportValue table"))
		w.wantNothingUnderYes(w.plan("api"))
	})
}

// S72, S74
func TestASecondTableBesideARetainedOneIsALoss(t *testing.T) {
	for name, stillUsed := range map[string]bool{"unused": false, "still used": true} {
		t.Run(name, func(t *testing.T) {
			inWorld(t, func(w *world) {
				good := w.release("Carts", "id", standard)
				value := "none"
				if stillUsed {
					value = w.tableInUse()
				}
				w.write("api", parameter("Name", value))
				w.deploy("api")
				w.write("api", retainedTable("Carts", "id", standard), parameter("Name", "!Ref Carts"))
				if it := w.plan("api").Plan.Item("Carts", 0); !it.LeavesData || it.NeedsOnlyYes() {
					w.Errorf("Carts needs %v, and loses %q", it.Needs, it.Loss)
				}
				w.wantNothingUnderYes(w.plan("api"))
				w.deploy("api")
				if notes := w.planAsOf(good).Plan.Notes; !strings.Contains(strings.Join(notes, " "), "To use that resource again") {
					w.Errorf("going back does not name the first table: %v", notes)
				}
			})
		})
	}
}

// S74
func TestTheRevertOfASwapDoesNotCrossTheUsers(t *testing.T) {
	inWorld(t, func(w *world) {
		write := func(used string) {
			w.write("api", retainedTable("Carts", "id", standard), retainedTable("Orders", "id", standard), parameter("Name", "!Ref "+used))
		}
		write("Carts")
		w.deploy("api")
		write("Orders")
		w.deploy("api", "Carts=Orders", "Orders=Carts")
		write("Carts")
		w.wantItem(w.plan("api"), "Name", action.Blocked, words.CrossesSwap)
		w.deploy("api", "none")
	})
}

// S74
func TestTheRevertOfAReplacementNamesTheRetainedTable(t *testing.T) {
	inWorld(t, func(w *world) {
		w.release("Carts", "id", standard)
		w.release("Carts", "sku", standard)
		w.write("api", retainedTable("Carts", "id", standard), parameter("Name", "!Ref Carts"))
		w.wantItem(w.plan("api"), "Carts", action.Replace, words.EarlierOneFits)
		w.write("api", retainedTable("Carts", "ean", standard), parameter("Name", "!Ref Carts"))
		w.wantItem(w.plan("api"), "Carts", action.Replace, words.EarlierOne)
	})
}

// S74
func TestLeavingARetainedTableThatHasNoRecordIsShown(t *testing.T) {
	inWorld(t, func(w *world) {
		w.release("Carts", "id", standard)
		w.write("api", parameter("Name", w.tableInUse()))
		w.deploy("api")
		w.write("api", retainedTable("Baskets", "id", standard), parameter("Name", "!Ref Baskets"))
		if it := w.plan("api").Plan.Item("Name", 0); !it.LeavesData {
			w.Errorf("its user switches without a word: %s", it.Detail)
		}
	})
}

// S74
func TestAUserWaitsAlthoughItsTableHasJustMovedIntoItsStack(t *testing.T) {
	inWorld(t, func(w *world) {
		w.write("data", retainedTable("Carts", "id", standard)+"\nOutputs: {Table: {Value: !Ref Carts}}")
		w.write("api", parameter("Name", "{Fn::GetStackOutput: {StackName: data, OutputName: Table}}"))
		w.deploy("data")
		w.deploy("api")
		w.write("data", logs("Logs"))
		w.write("api", retainedTable("Carts", "id", standard), parameter("Name", "!Ref Carts"))
		w.runUnderYes(w.plan("api", "data:Carts=api:Carts"), "Carts")
		w.write("api", retainedTable("Baskets", "id", infrequent), parameter("Name", "!Ref Baskets"))
		w.wantNothingUnderYes(w.plan("api"))
	})
}

// S74
func TestATableThatGoesWhileAnotherUserGetsANewOneWaits(t *testing.T) {
	inWorld(t, func(w *world) {
		w.write("data", retainedTable("Carts", "id", standard), parameter("Name", "!Ref Carts"))
		w.write("api", parameter("Name", "none"))
		w.deploy("data")
		w.deploy("api")
		w.write("data", parameter("Name", "none"))
		w.write("api", retainedTable("Baskets", "id", infrequent), parameter("Name", "!Ref Baskets"))
		if it := w.plan("data").Plan.Item("Carts", 0); !it.LeavesData || it.NeedsOnlyYes() {
			w.Errorf("Carts needs %v, and loses %q", it.Needs, it.Loss)
		}
		w.deploy("api")
	})
}

// S74
func TestASwitchThatOnlyTheCloudShowsCountsToo(t *testing.T) {
	inWorld(t, func(w *world) {
		w.release("Carts", "id", standard)
		w.write("api", retainedTable("Baskets", "id", infrequent), parameter("Name", "!Ref Baskets"))
		w.cloud.AddFault(awssim.Fault{Operation: "PutParameter", Kind: awssim.Denied})
		_, err := w.run(w.plan("api"))
		w.must(err)
		sent := map[string]any{"Name": w.record("api", "Name").Physical, "Value": w.record("api", "Baskets").Physical, "Overwrite": true}
		w.must(w.cloud.Do(awssim.Action{Op: "PutParameter", Params: sent}))
		time.Sleep(time.Hour)
		w.write("api", retainedTable("Carts", "id", standard), parameter("Name", "!Ref Carts"))
		w.writeFile("reclaim.yaml", "stacks:\n  api: {template: api.yaml, drift: undo}\n")
		if it := w.plan("api").Plan.Item("Baskets", 0); !it.LeavesData {
			w.Errorf("nothing is said to stay in Baskets: %s", it.Detail)
		}
	})
}

// S72
func TestOfTwoRetainedTablesNoneIsChosen(t *testing.T) {
	inWorld(t, func(w *world) {
		for range 2 {
			w.release("Carts", "id", standard)
			w.write("api", parameter("Name", "none"))
			w.deploy("api")
		}
		w.write("api", retainedTable("Carts", "id", standard), parameter("Name", "!Ref Carts"))
		if it := w.wantItem(w.plan("api"), "Carts", action.Create, words.MoreRetained); it.BesideRetained {
			w.Errorf("it offers to take over %s", it.Old)
		}
	})
}

// S74
func TestALookAlikeElsewhereDoesNotHideASwitch(t *testing.T) {
	inWorld(t, func(w *world) {
		w.write("data", retainedTable("Orders", "id", infrequent), parameter("Name", "!Ref Orders"))
		w.deploy("data")
		w.release("Carts", "id", standard)
		w.write("data", parameter("Name", "none"))
		w.write("api", retainedTable("Baskets", "id", infrequent), parameter("Name", "!Ref Baskets"))
		w.wantNothingUnderYes(w.plan("api", "none"))
	})
}

// S67
func TestALookAlikeIsNotChosenIfTheUsersGoElsewhere(t *testing.T) {
	duplicate := retainedTable("Twin", "id", standard)
	baskets := retainedTable("Baskets", "id", infrequent)
	for name, c := range map[string]struct{ after, suggested []string }{
		"all users": {
			[]string{duplicate, baskets, parameter("Name", "!Ref Baskets"), parameter("Other", "!Ref Baskets")},
			[]string{"Carts=Baskets?", "Carts=Twin?"},
		},
		"one of them": {
			[]string{duplicate, baskets, parameter("Name", "!Ref Twin"), parameter("Other", "!Ref Baskets")},
			[]string{"Carts=Twin"},
		},
	} {
		t.Run(name, func(t *testing.T) {
			inWorld(t, func(w *world) {
				w.write("api", retainedTable("Carts", "id", standard), parameter("Name", "!Ref Carts"), parameter("Other", "!Ref Carts"))
				w.deploy("api")
				w.write("api", c.after...)
				w.wantSuggested(w.plan("api"), c.suggested...)
			})
		})
	}
}

// S67, S74
func TestALookAlikeIsNotChosenIfTheResourceGoesToAnotherStack(t *testing.T) {
	duplicate := retainedTable("Twin", "id", standard)
	baskets := retainedTable("Baskets", "id", infrequent)
	for name, c := range map[string]struct {
		api, data []string
		successor string
		others    []string // the further moves
	}{
		"under its ID": {
			[]string{duplicate, parameter("Other", "!Ref Twin")},
			[]string{retainedTable("Carts", "id", standard), parameter("Name", "!Ref Carts")}, "Carts", nil,
		},
		"behind an import": {
			[]string{duplicate, parameter("Name", "!ImportValue table")},
			[]string{baskets + "\nOutputs: {Table: {Value: !Ref Baskets, Export: {Name: table}}}"}, "Baskets", nil,
		},
		"with its user": {[]string{duplicate}, []string{baskets, parameter("Name", "!Ref Baskets")}, "Baskets", []string{"api:Name=data:Name"}},
	} {
		t.Run(name, func(t *testing.T) {
			inWorld(t, func(w *world) {
				w.release("Carts", "id", standard)
				w.write("api", c.api...)
				w.write("data", c.data...)
				change := w.plan("data")
				w.wantSuggested(change, append([]string{"api:Carts=data:" + c.successor + "?"}, c.others...)...)
				w.wantItem(change, c.successor, action.Blocked, words.NotAMove)
			})
		})
	}
}

// S74
func TestATableWaitsForAUserThatComesAgainInAStackWhichImportsIt(t *testing.T) {
	inWorld(t, func(w *world) {
		w.write("data", retainedTable("Carts", "id", standard), parameter("Name", "!Ref Carts"))
		w.write("api", logs("Logs"))
		w.deploy("data")
		w.write("data", retainedTable("Baskets", "id", infrequent)+"\nOutputs: {Table: {Value: !Ref Baskets, Export: {Name: table}}}")
		w.write("api", parameter("Address", "!ImportValue table"))
		w.wantNothingUnderYes(w.plan("data"))
	})
}
