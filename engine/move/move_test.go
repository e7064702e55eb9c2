package move_test

import (
	"slices"
	"strings"
	"testing"
	"time"

	"reclaim/engine/app/prepare"
	"reclaim/engine/deploy"
	"reclaim/engine/enginetest/rig"
	"reclaim/engine/model/action"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/move"
	"reclaim/engine/plan"
	"reclaim/engine/words"
	"reclaim/providers/awssim"
)

// S67
func TestDetectionFollowsDependenciesAndPassesOverRevisions(t *testing.T) {
	inWorld(t, func(w *world) {
		version := func(id, function string) string {
			return id + ": {Type: AWS::Lambda::Version, Properties: {FunctionName: !Ref " + function + "}}"
		}
		w.write("api", role("Role"), function("Handler", "Role"), parameter("Name", "!Ref Handler"), version("V1", "Handler"))
		w.deploy("api")
		w.write("api", role("Worker"), function("Main", "Worker"), parameter("Address", "!Ref Main"), version("V2", "Main"))
		w.wantSuggested(w.plan("api"), "Handler=Main", "Name=Address", "Role=Worker")

		p := w.plan("api", "detected").Plan
		if values := p.MoveValues(); len(values) != 3 || p.Item("V1", 0) != nil {
			w.Errorf("the version of the unchanged function is not kept by an implied move: %v", p.Moves)
		}

		edited := strings.Replace(function("Main", "Worker"), "pass", "return", 1)
		w.write("api", role("Worker"), edited, parameter("Address", "!Ref Main"), version("V2", "Main"))
		p = w.plan("api", "Handler=Main", "detected").Plan
		if p.Item("V1", 0).Action != action.Delete || p.Item("V2", 0).Action != action.Create {
			w.Errorf("the version of the edited function was moved: %v", p.Moves)
		}
	})
}

// S67
func TestAServiceThatIsRenamedWithItsTaskIsSuggestedButNeverMovedUnasked(t *testing.T) {
	inWorld(t, func(w *world) {
		write := func(name string) {
			w.write("api", "Cluster: {Type: AWS::ECS::Cluster}",
				name+"Task: {Type: AWS::ECS::TaskDefinition, Properties: {Family: "+name+
					", ContainerDefinitions: [{Name: main, Image: main, Memory: 64}]}}",
				name+": {Type: AWS::ECS::Service, Properties: {Cluster: !Ref Cluster, TaskDefinition: !Ref "+name+"Task}}")
		}
		write("Billing")
		w.deploy("api")
		write("Invoices")
		w.wantSuggested(w.plan("api"), "Billing=Invoices")
		if moves := w.plan("api", "detected").Plan.Moves; len(moves) > 0 {
			w.Errorf("--move detected has applied a guess: %v", moves)
		}
	})
}

// S67
func TestAMoveKeepsTheObjectAndRetagsIt(t *testing.T) {
	inWorld(t, func(w *world) {
		w.write("api", logs("Audit"), parameter("Name", "!Ref Audit"))
		w.deploy("api")
		before := w.record("api", "Audit")
		check := w.onlyTagging()
		w.write("api", logs("Trail"), parameter("Name", "!Ref Trail"))
		w.deploy("api", "detected")
		check()

		after := w.record("api", "Trail")
		if after.Physical != before.Physical || after.Nonce != before.Nonce || after.Origin != before.Origin || after.MovedIn() {
			w.Errorf("%+v became %+v", before, after)
		}
		if tags := w.cloud.State().LogGroups[0].Tags; tags[resource.TagResource] != "Trail" || tags[resource.TagNonce] != before.Nonce {
			w.Errorf("its tags are %v", tags)
		}
		back := move.ReverseMoves(w.records("api"), func(string) bool { return true })
		if len(back) != 1 || back[0].String() != "Trail=Audit" {
			w.Errorf("the way back is %v", back)
		}
	})
}

// S67
func TestTwoEqualQueuesAreListedAndNeverGuessed(t *testing.T) {
	inWorld(t, func(w *world) {
		queue := func(id string) string { return id + ": {Type: AWS::SQS::Queue}" }
		w.write("api", queue("A"), queue("B"))
		w.deploy("api")
		check := w.onlyTagging()
		w.write("api", queue("C"), queue("D"))
		w.wantSuggested(w.plan("api", "detected"), "A=C?", "A=D?", "B=C?", "B=D?")
		w.wantSuggested(w.plan("api", "A=D"), "B=C")
		w.deploy("api", "A=D", "detected")
		check()
	})
}

// S63, S67
func TestTwoIDsSwapOnce(t *testing.T) {
	inWorld(t, func(w *world) {
		named := func(id, name string) string {
			return id + ": {Type: AWS::Logs::LogGroup, Properties: {LogGroupName: " + name + "}}"
		}
		w.write("api", named("A", "first"), named("B", "second"), parameter("Name", "!Ref A"))
		w.deploy("api")
		check := w.onlyTagging()
		w.write("api", named("B", "first"), named("A", "second"), parameter("Name", "!Ref B"))
		_, err := w.tryPlan("api", "A=B")
		w.wantRefused(err, words.MoveOccupied)
		w.deploy("api", "A=B", "B=A")
		check()

		w.write("api", named("B", "third"), named("A", "fourth"), parameter("Name", "!Ref B"))
		w.deploy("api", "A=B", "B=A") // the replacements know of the swap too
	})
}

// S67: the search by tags for the new API finds the moved one, which is not retagged yet.
func TestTheOldIDCanBeUsedAgainAtOnce(t *testing.T) {
	inWorld(t, func(w *world) {
		api := func(id, name string) string {
			return id + ": {Type: AWS::ApiGatewayV2::Api, Properties: {ProtocolType: HTTP, Name: " + name + "}}"
		}
		w.write("api", api("Api", "first"))
		w.deploy("api")
		first := w.record("api", "Api").Physical
		w.write("api", api("Api", "second"), api("Legacy", "first"))

		w.writeFile("reclaim.yaml", project+"moved: [Api=Legacy]\n")
		if p := w.plan("api").Plan; len(p.Moves) > 0 || len(p.Notes) != 1 {
			w.Errorf("the entry gave the moves %v and the notes %q", p.Moves, p.Notes)
		}
		w.deploy("api", "Api=Legacy")
		if w.record("api", "Legacy").Physical != first || len(w.cloud.State().Apis) != 2 {
			w.Errorf("the records are %+v", w.records("api"))
		}
	})
}

// The CDK names a role's default policy after its logical ID.
func TestARolesPolicyWhoseNameChangesTooIsMadeAgain(t *testing.T) {
	for name, moves := range map[string][]string{"detected": {"detected"}, "named": {"Role=Worker", "RolePolicy=WorkerPolicy"}} {
		t.Run(name, func(t *testing.T) {
			inWorld(t, func(w *world) {
				w.write("api", role("Role"), policy("RolePolicy", "RolePolicy", "Role"))
				w.deploy("api")
				since := len(w.cloud.Log())
				w.write("api", role("Worker"), policy("WorkerPolicy", "WorkerPolicy", "Worker"))
				w.wantSuggested(w.plan("api"), "Role=Worker")
				w.deploy("api", moves...)

				var sent []string
				for _, r := range w.cloud.Log()[since:] {
					if r.Changing {
						sent = append(sent, r.Operation)
					}
				}
				if want := []string{"TagRole", "PutRolePolicy", "DeleteRolePolicy"}; !slices.Equal(sent, want) {
					w.Errorf("sent %v, want %v", sent, want)
				}
			})
		})
	}
}

// S67
func TestTagsFollowAfterAFailedDeploy(t *testing.T) {
	inWorld(t, func(w *world) {
		w.write("api", role("Role"))
		w.deploy("api")
		w.write("api", role("Worker"))
		w.cloud.AddFault(awssim.Fault{Operation: "TagRole", Kind: awssim.Denied})
		result, err := w.run(w.plan("api", "detected"))
		w.must(err)
		if result.Exit == deploy.ExitDone {
			w.Fatal("the deploy did not fail")
		}
		w.cloud.ClearFaults()
		w.deploy("api")
		if tags := w.cloud.State().Roles[0].Tags; tags[resource.TagResource] != "Worker" {
			w.Errorf("its tags are %v", tags)
		}
	})
}

// S67
func TestTagsThatWereLostAreSentAgain(t *testing.T) {
	inWorld(t, func(w *world) {
		w.write("api", role("Role"))
		w.deploy("api")
		w.write("api", role("Worker"))
		w.deploy("api", "detected")
		w.must(w.cloud.Do(awssim.Action{Op: "TagRole", Params: map[string]any{"RoleName": w.record("api", "Worker").Physical},
			Tags: map[string]string{resource.TagResource: "Role"}}))
		time.Sleep(time.Hour)
		if it := w.plan("api").Plan.Item("Worker", 0); it.Action != action.Update || !it.Why.Has(words.MovedHere) {
			w.Errorf("the plan says %s: %s", it.Action, it.Detail)
		}
		w.deploy("api")
	})
}

// S17, S67
func TestAPlanMovesOnlyTheObjectThatItShowed(t *testing.T) {
	inWorld(t, func(w *world) {
		w.write("api", logs("Audit"))
		w.deploy("api")
		w.write("api", logs("Trail"))
		stale := w.plan("api", "detected")
		w.write("api", "Audit: {Type: AWS::Logs::LogGroup, Properties: {LogGroupName: other}}")
		w.deploy("api")
		_, err := w.run(stale)
		w.wantRefused(err, words.MoveStale)
	})
}

// S67
func TestAnUncertainCreateDoesNotMove(t *testing.T) {
	inWorld(t, func(w *world) {
		api := ": {Type: AWS::ApiGatewayV2::Api, Properties: {ProtocolType: HTTP, Name: web}}"
		w.write("api", "Api"+api)
		w.cloud.AddFault(awssim.Fault{Operation: "CreateApi", Kind: awssim.NotExecutedUnanswered})
		_, err := w.run(w.plan("api"))
		w.must(err)
		w.write("api", "Web"+api)
		_, err = w.tryPlan("api", "Api=Web")
		w.wantRefused(err, words.MoveUnfinished)
	})
}

// S68
func TestAResourceMovesToAStackThatItsOldOneImportsFrom(t *testing.T) {
	inWorld(t, func(w *world) {
		w.write("api", logs("Audit"), parameter("Name", "!Ref Audit"))
		w.write("data", role("Role"))
		w.deploy("api")
		check := w.onlyTagging()
		w.write("api", parameter("Name", "!ImportValue trail"))
		w.write("data", logs("Trail")+"\nOutputs: {Name: {Value: !Ref Trail, Export: {Name: trail}}}")
		w.wantSuggested(w.plan("data"), "api:Audit=data:Trail")
		w.deploy("data", "detected")
		w.deploy("api")
		check()

		moved := w.record("data", "Trail")
		if !moved.MovedIn() || moved.LastAddress() != (record.Address{Stack: "api", ID: "Audit"}) {
			w.Errorf("it came from %v", moved.MovedFrom)
		}
		if tags := w.cloud.State().LogGroups[0].Tags; tags[resource.TagStack] != moved.Stack.String() {
			w.Errorf("its tags are %v", tags)
		}
		if back := move.ReverseMoves(w.records("data"), func(string) bool { return true }); back != nil {
			w.Errorf("a rollback would move %v", back)
		}
	})
}

// S68
func TestPlansOfBothStacksThatWereMadeBeforehandRunInEitherOrder(t *testing.T) {
	for _, order := range [][]string{{"api", "data"}, {"data", "api"}} {
		t.Run(order[0]+" first", func(t *testing.T) {
			inWorld(t, func(w *world) {
				w.write("api", logs("Audit"), role("Role"), policy("Policy", "read", "Role"))
				w.write("data", parameter("Name", "x"))
				w.deploy("api")
				w.deploy("data")
				check := w.onlyTagging()
				w.write("api", logs("Audit"))
				w.write("data", parameter("Name", "x"), role("Role"), policy("Policy", "read", "Role"))
				first, second := w.plan(order[0], "detected"), w.plan(order[1], "detected")
				w.succeed(first)
				w.succeed(second)
				check()
				if r := w.record("data", "Policy"); len(w.records("api")) != 1 || !slices.Equal(r.DependsOn, []record.Ref{{ID: "Role", Gen: 1}}) {
					w.Errorf("the policy depends on %v, and the source has %+v", r.DependsOn, w.records("api"))
				}
			})
		})
	}
}

// S63, S67
func TestOnceTheNewResourceExistsNoMoveIsSuggested(t *testing.T) {
	inWorld(t, func(w *world) {
		w.write("api", role("Role"))
		w.write("data", logs("Audit"))
		w.deploy("api")
		w.write("api", logs("Trail"))
		w.write("data", logs("Audit"), role("Role"))
		source := w.plan("api")
		w.wantSuggested(source, "api:Role=data:Role")
		w.deploy("data")

		approvals := plan.Approvals{}
		approvals.GiveAll(source.Plan, plan.ApprovalChange)
		result, err := rig.Apply(w.Context(), w.app, source, rig.Consent{Approvals: approvals.Items(source.Plan)}, prepare.Control{})
		w.must(err)
		if len(result.Next) != 1 || !strings.Contains(result.Next[0], "--allow-delete Role") || strings.Contains(result.Next[0], "=") {
			w.Errorf("next is %q", result.Next)
		}
	})
}

// S67, S68
func TestAnotherEnvironmentIsNoSourceOfMoves(t *testing.T) {
	inWorld(t, func(w *world) {
		w.writeFile("reclaim.yaml", "stacks:\n  dev: {template: api.yaml}\n  prod: {template: api.yaml}\nmoved: [Audit=Trail]\n")
		w.write("api", logs("Audit"))
		w.deploy("dev")
		w.write("api", logs("Audit"), logs("Trail"))
		w.deploy("dev")
		w.write("api", logs("Trail"))
		w.wantSuggested(w.plan("prod"))
		w.deploy("prod")
		w.record("dev", "Audit")
	})
}

// S24, S68
func TestARollbackOfEitherStackLeavesWhatHasMovedBetweenThem(t *testing.T) {
	inWorld(t, func(w *world) {
		w.write("api", logs("Audit"), parameter("Name", "one"))
		w.write("data", parameter("Name", "one"))
		w.deploy("api")
		w.deploy("data")
		w.write("api", parameter("Name", "two"))
		w.write("data", logs("Audit"), parameter("Name", "two"))
		for _, stack := range []string{"api", "data"} {
			w.deploy(stack, "detected")
		}
		for _, stack := range []string{"api", "data"} {
			id := w.record(stack, "Name").Stack
			status, err := w.app.StackInfo.Status(w.Context(), id)
			w.must(err)
			change, err := rig.PlanRollback(w.Context(), w.app, status.Last.ID, true)
			w.must(err)
			_, err = w.run(change)
			w.must(err)
			if value := w.record(stack, "Name").Params.Text("Value"); value != "one" {
				w.Errorf("%s is not rolled back: %s", stack, value)
			}
		}
		if groups := w.cloud.State().LogGroups; len(groups) != 1 || groups[0].Name != w.record("data", "Audit").Physical {
			w.Errorf("the cloud has %v", groups)
		}
	})
}

func TestAMovedResourceIsNeverCountedAsMissing(t *testing.T) {
	inWorld(t, func(w *world) {
		w.write("api", logs("Audit"))
		w.deploy("api")
		stack := w.record("api", "Audit").Stack
		wantNoneMissing := func(when string) {
			counts, err := w.app.Repair.Counts(w.Context(), stack)
			w.must(err)
			if counts.Missing != 0 {
				w.Errorf("%s the move, %d resources count as not created", when, counts.Missing)
			}
		}
		w.write("api", logs("Trail"))
		change := w.plan("api", "detected")
		wantNoneMissing("before")
		w.succeed(change)
		wantNoneMissing("after")
	})
}

func TestAWrittenMoveIsReadBackDespiteColons(t *testing.T) {
	written := record.Move{From: record.Address{Stack: "Work", ID: "Fn/Source:Old"}, To: record.Address{Stack: "Work", ID: "Fn/Source:New"}}
	want := move.Pair{Old: move.Name{Stack: "Work", Resource: "Fn/Source:Old"}, New: move.Name{Stack: "Work", Resource: "Fn/Source:New"}}
	got, err := move.ParsePair(written.String())
	if err != nil || got != want {
		t.Errorf("%s is read as %#v: %v", written, got, err)
	}
}
