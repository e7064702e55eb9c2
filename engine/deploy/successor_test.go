package deploy_test

import (
	"slices"
	"strings"
	"testing"

	"reclaim/engine/deploy"
	"reclaim/engine/model/action"
	"reclaim/engine/model/event"
	"reclaim/engine/model/verdict"
	"reclaim/engine/plan"
	"reclaim/engine/planner"
	"reclaim/engine/state"
	"reclaim/engine/words"
	"reclaim/providers/awssim"
)

// ours returns this store's tags, for objects that a restored backup does not know.
func (w *world) ours(id string) map[string]any {
	return map[string]any{"reclaim:store": w.store.ID(), "reclaim:stack": w.stack.String(), "reclaim:resource": id, "reclaim:nonce": "of-a-later-run"}
}

// S5: if the recorded object is gone and another has its tags, the plan offers that one instead of a create.
func TestAnUnrecordedSuccessorIsNotCreatedTwice(t *testing.T) {
	moved := strings.Replace(logs, "/orders/app", "/orders/moved", 1)
	for name, c := range map[string]struct {
		id, before, after string
		replace           func(*world)
		there             func(*world) []string
	}{
		"the service assigns the ID": {"Api", api, api, func(w *world) {
			w.stranger("DeleteApi", map[string]any{"apiId": w.records()["Api"].Physical})
			w.stranger("CreateApi", map[string]any{"name": "orders", "protocolType": "HTTP", "tags": w.ours("Api")})
		}, func(w *world) (out []string) {
			for _, a := range w.sim.State().Apis {
				out = append(out, a.ID)
			}
			return out
		}},
		"config names another place by now": {"Logs", logs, moved, func(w *world) {
			w.stranger("DeleteLogGroup", map[string]any{"logGroupName": "/orders/app"})
			w.stranger("CreateLogGroup", map[string]any{"logGroupName": "/orders/moved", "tags": w.ours("Logs")})
		}, func(w *world) (out []string) {
			for _, l := range w.sim.State().LogGroups {
				out = append(out, l.Name)
			}
			return out
		}},
	} {
		t.Run(name, func(t *testing.T) {
			w := newWorld(t)
			w.deploy(stack(c.before))
			w.elapse()
			c.replace(w)
			there := c.there(w)
			g := w.graph(stack(c.after))
			p := w.plan(g)
			if it := p.Item(c.id, 0); it.Action != action.Reclaim || !slices.Contains(it.Needs, plan.ApprovalReclaim) || it.Physical != there[0] {
				t.Fatalf("planned %s of %s, which needs %v: %s", it.Action, it.Physical, it.Needs, it.Detail)
			}
			if o := w.run(deploy.Request{Plan: p, Graph: g, Approvals: yes(p)}); o.Exit != deploy.ExitBlocked || len(c.there(w)) != 1 {
				t.Errorf("--yes: exit %d, and there are %v", o.Exit, c.there(w))
			}
			if o := w.deploy(stack(c.after)); o.Exit != 0 || !slices.Equal(c.there(w), there) {
				t.Errorf("exit %d, and there are %v: %s", o.Exit, c.there(w), reason(o, c.id))
			}
			s, err := state.Read(t.Context(), w.store, w.stack, endOfTime)
			if must(t, err); len(s.Records()) != 1 || s.Records()[0].Physical != there[0] {
				t.Errorf("recorded are %+v", s.Records())
			}
			w.wantNoop(stack(c.after))
		})
	}
}

// An object with a tombstone is no successor, so the missing one is recreated.
func TestARetainedObjectIsNoSuccessor(t *testing.T) {
	w := newWorld(t)
	w.undoDrift()
	kept := strings.Replace(api, "    Properties", "    UpdateReplacePolicy: Retain\n    Properties", 1)
	next := strings.Replace(kept, "HTTP", "WEBSOCKET, RouteSelectionExpression: $request.body.action", 1)
	w.deploy(stack(kept))
	if o := w.deploy(stack(next)); o.Exit != 0 || len(w.sim.State().Apis) != 2 {
		t.Fatalf("exit %d, %d APIs", o.Exit, len(w.sim.State().Apis))
	}
	w.elapse()
	w.stranger("DeleteApi", map[string]any{"apiId": w.records()["Api"].Physical})
	if it := w.plan(w.graph(stack(next))).Item("Api", 0); it.Action != action.Create {
		t.Errorf("planned %s: %s", it.Action, it.Detail)
	}
}

// Without a physical ID or key, a take-over uses the object found by tags.
func TestAdoptionOfWhatWasFoundByItsTags(t *testing.T) {
	w := newWorld(t)
	tags := w.ours("Api")
	tags["reclaim:store"] = "s-other"
	w.stranger("CreateApi", map[string]any{"name": "orders", "protocolType": "HTTP", "tags": tags})
	g := w.graph(stack(api))
	p, err := planner.Make(t.Context(), w.planEnv(), g, w.stack, planner.Options{Adopt: map[string]string{"Api": ""}})
	must(t, err)
	o := w.run(deploy.Request{Plan: p, Graph: g, Approvals: approveAll(p), Adopt: map[string]string{"Api": ""}})
	if o.Exit != 0 || w.executed("CreateApi") != 0 || w.records()["Api"].Physical != w.sim.State().Apis[0].ID {
		t.Errorf("exit %d, %d made, recorded %q: %s", o.Exit, w.executed("CreateApi"), w.records()["Api"].Physical, reason(o, "Api"))
	}
}

// S5: restoring an older store does not repeat a replacement. A stranger's tagged copy blocks nothing.
func TestAReplacementThatTheStoreForgotIsNotMadeAgain(t *testing.T) {
	next := strings.Replace(api, "HTTP", "WEBSOCKET, RouteSelectionExpression: $request.body.action", 1)
	for name, copied := range map[string]bool{"made by a later run": false, "copied with its nonce": true} {
		t.Run(name, func(t *testing.T) {
			w := newWorld(t)
			w.deploy(stack(api))
			tags := w.ours("Api")
			if copied {
				tags["reclaim:nonce"] = w.records()["Api"].Nonce
			}
			w.stranger("CreateApi", map[string]any{"name": "orders", "protocolType": "HTTP", "tags": tags})
			o := w.deploy(stack(next))
			if copied != (o.Exit == 0) || copied != (w.executed("CreateApi") == 2) || copied == (result(o, "Api") == event.Blocked) {
				t.Errorf("exit %d, %d made: %s", o.Exit, w.executed("CreateApi"), reason(o, "Api"))
			}
		})
	}
}

// Swapped names block each other. Calling either a stranger's would invite the user to delete it.
func TestSwappedNamesAreNoStrangers(t *testing.T) {
	w := newWorld(t)
	other := strings.NewReplacer("  Logs:\n", "  Other:\n", "/orders/app", "/orders/other").Replace(logs)
	w.deploy(stack(logs, other))
	it := w.plan(w.graph(stack(strings.Replace(logs, "/orders/app", "/orders/other", 1),
		strings.Replace(other, "/orders/other", "/orders/app", 1)))).Item("Logs", 0)
	if it.Action != action.Blocked || it.Reason != verdict.ClaimedTwice || !it.Why.Has(words.InStack) || it.Why[0].Args[1] != "Other" {
		t.Errorf("planned %s, %s: %s", it.Action, it.Reason, it.Detail)
	}
}

// S63
func TestThePlanAfterARefusedSuccessorStillReplacesItsDependents(t *testing.T) {
	source := entry("Source", "Lambda::EventSourceMapping", "FunctionName: !Ref Fn, EventSourceArn: !GetAtt Jobs.Arn")
	w := newWorld(t)
	wantDone(t, w.deploy(stack(role, fn, namedQueue("Jobs", "a"), source)))
	text := stack(role, fn, namedQueue("Jobs", "b"), source)
	w.sim.AddFault(awssim.Fault{Operation: "CreateQueue", Kind: awssim.Denied})
	w.exits(deploy.ExitError, w.deploy(text))
	wantDone(t, w.deploy(text))
	w.wantNoop(text)
}

// S23
func TestADestroyTreatsAReplacedVersionAsItsPlanSays(t *testing.T) {
	app := func(name string) string {
		return stack(entry("Jobs", "SQS::Queue", "QueueName: "+name, "DeletionPolicy: Retain"), setting("Address", "!Ref Jobs"))
	}
	w := newWorld(t)
	wantDone(t, w.deploy(app("a")))
	w.sim.AddFault(awssim.Fault{Operation: "PutParameter", Kind: awssim.Denied})
	w.exits(deploy.ExitError, w.deploy(app("b")))
	w.exits(deploy.ExitDone, w.destroy())
	w.wantRecorded()
	if n := w.executed("DeleteQueue"); n != 1 {
		t.Errorf("%d queues were deleted, want only the replaced one", n)
	}
}

// S23
func TestAVersionWhoseSuccessorWasRefusedKeepsItsDeletionPolicy(t *testing.T) {
	app := func(name string) string {
		return stack(entry("Jobs", "SQS::Queue", "QueueName: "+name, "DeletionPolicy: Retain"))
	}
	w := newWorld(t)
	wantDone(t, w.deploy(app("a")))
	w.sim.AddFault(awssim.Fault{Operation: "CreateQueue", Kind: awssim.Denied})
	w.exits(deploy.ExitError, w.deploy(app("b")))
	w.exits(deploy.ExitDone, w.destroy())
	w.wantRecorded()
	if w.executed("DeleteQueue") > 0 {
		t.Error("the only queue was deleted")
	}
}

// S63
func TestThePlanForeseesThatAnAttributeMovesUnderTheSameName(t *testing.T) {
	app := func(path string) string {
		return stack(
			entry("Role", "IAM::Role", "RoleName: worker, Path: "+path+", AssumeRolePolicyDocument: "+
				"{Statement: [{Effect: Allow, Action: 'sts:AssumeRole', Principal: {Service: ecs-tasks.amazonaws.com}}]}"),
			entry("Task", "ECS::TaskDefinition", "TaskRoleArn: !GetAtt Role.Arn, ContainerDefinitions: [{Name: app, Image: shop, Memory: 128}]"))
	}
	w := newWorld(t)
	wantDone(t, w.deploy(app("/")))
	wantDone(t, w.deploy(app("/app/")))
	w.wantNoop(app("/app/"))
}
