package app

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"maps"
	"os"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"reclaim/engine/app/prepare"
	"reclaim/engine/app/repair"
	"reclaim/engine/app/workspace"
	"reclaim/engine/deploy"
	"reclaim/engine/enginetest/testtool"
	"reclaim/engine/model/action"
	"reclaim/engine/model/event"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/plan"
	"reclaim/engine/support/command"
	"reclaim/providers/awssim"
)

// S28, S32, S59
func TestADeployAfterARebuildSucceedsAndShowsNoSecret(t *testing.T) {
	testtool.Long(t)
	synctest.Test(t, deployAfterRebuild)
}

func deployAfterRebuild(t *testing.T) {
	const content = function + `  Thing: {Type: Custom::Thing, Properties: {ServiceToken: !GetAtt Fn.Arn}}
  User: {Type: AWS::SSM::Parameter, Properties: {Type: String, Value: !GetAtt Thing.Key}}
  Zone: {Type: AWS::Route53::HostedZone, Properties: {Name: shop.example}}
`
	w := newWorld(t)
	w.cloud.HandleCustomResources(func(r *awssim.CustomRequest) {
		r.Answer(map[string]any{"NoEcho": true, "Data": map[string]any{"Key": "swordfish"}})
	})
	w.apply(0, w.plan(content))
	w.check(errors.Join(w.Close(), os.RemoveAll(".reclaim")))
	found := must(w.Repair.PrepareRebuild(w.ctx, &prepare.Member{Request: prepare.Request{Target: "app.yaml"}}, ""))
	if r := must(w.Repair.Rebuild(w.ctx, found, prepare.Control{})); len(r.Items) != 4 {
		t.Errorf("want one result for each record, got %+v", r.Items)
	}
	w.apply(deploy.ExitBlocked, w.plan(content)) // until the second Create is allowed
	must(w.Repair.Forget(w.ctx, must(w.Repair.PrepareForget(w.ctx, repair.ForgetRequest{Stack: found.Stack, ID: "Thing", Tombstones: true})), prepare.Control{}))
	w.apply(0, w.plan(content))
	if counts := w.plan(content).Plan.Counts(); counts[action.Noop] != 5 {
		t.Errorf("the next plan has %v", counts)
	}
	if bytes.Contains(must(os.ReadFile(".reclaim/store.db")), []byte("swordfish")) {
		t.Error("the secret is in the store")
	}
}

func TestPlanAndEventFilesAreNotPackagedAsCode(t *testing.T) {
	w := newWorld(t)
	p := w.plan(strings.Replace(function, "{ZipFile: pass}", ".", 1)).Plan
	w.write("ci.plan", string(must(plan.Encode(p))))
	w.write("new.ndjson", "")
	w.write("old.ndjson", string(must(json.Marshal(event.Envelope{N: 1, RunID: "e-1", Event: event.Began{}}))))
	_, err := w.Planner.Bind(w.ctx, &prepare.Change{Plan: p})
	w.check(err)
	notes := w.planOne(command.PlanOf("app.yaml", "")).Plan.Notes
	if !strings.Contains(strings.Join(notes, " "), "ci.plan, new.ndjson, old.ndjson") {
		t.Errorf("the plan does not name them: %q", notes)
	}
	w.write("data.ndjson", `{"schema": 1}`)
	if _, err := w.Planner.Bind(w.ctx, &prepare.Change{Plan: p}); workspace.ExitCode(err) != deploy.ExitBlocked {
		t.Errorf("after a change of the code: %v", err)
	}
}

type (
	noWrites  struct{ workspace.Store }
	noRelease struct{ workspace.Store }
)

func (noWrites) Write(context.Context, record.Fence, func(record.Tx) error) error {
	return record.ErrWrite
}
func (noRelease) Release(context.Context, record.Fence, record.Run) error {
	return record.ErrWrite
}

// S36
func TestRecoverComesNextAfterAnOutageOfTheStore(t *testing.T) {
	for _, broken := range []func(workspace.Store) workspace.Store{func(s workspace.Store) workspace.Store { return noWrites{s} }, func(s workspace.Store) workspace.Store { return noRelease{s} }} {
		w := newWorld(t)
		c := w.plan(logGroup)
		c.Stack.Store = broken(must(w.Store()))
		r := w.apply(deploy.ExitStore, c)
		if want := w.Line("recover", c.Plan.Stack.String(), "--take-lock", r.RunID); !slices.Equal(r.Next, []string{want}) {
			t.Errorf("%T: next is %q", c.Stack.Store, r.Next)
		}
	}
}

// S47
func TestAnUnansweredDeleteRequestIsUncertain(t *testing.T) {
	w := newWorld(t)
	id := w.plan(logGroup).Plan.Stack
	lock := must(must(w.Store()).Acquire(w.ctx, record.Lock{Stack: id, RunID: "e-1", Verb: "destroy"}))
	r := record.Record{Stack: id, ID: "Thing", Type: "Custom::Thing", Gen: 1, Status: record.Deleting,
		Custom: &record.Custom{Request: record.Request{ID: "open", Type: resource.DeleteRequest}}}
	step := record.Step{Name: record.StepPersist(r.ID)}
	w.check(must(w.Store()).Write(w.ctx, lock.Fence(), func(tx record.Tx) error { return tx.PutRecord(&r, step) }))
	if got := must(w.StackInfo.Status(w.ctx, id)).Uncertain; !slices.Equal(got, []string{r.ID}) {
		t.Errorf("uncertain: %q", got)
	}
}

func TestTheRestOfAStoppedDestroyIsADestroy(t *testing.T) {
	w := newWorld(t)
	c := w.plan(optionalFile)
	w.apply(0, c)
	id := c.Plan.Stack
	for exit, want := range map[int]plan.Verb{deploy.ExitInterrupted: plan.VerbDestroy, deploy.ExitDone: plan.VerbDeploy} {
		lock := must(must(w.Store()).Acquire(w.ctx, record.Lock{Stack: id, RunID: deploy.NewRunID(), Verb: "destroy", Plan: "p", Since: w.Now()}))
		run := lock.Begun()
		run.Ended, run.Exit = w.Now(), exit
		w.check(must(w.Store()).Release(w.ctx, record.Fence{Stack: id, RunID: lock.RunID, Epoch: lock.Epoch}, run))
		if got := must(w.Planner.PlanRest(w.ctx, id)).Steps[0].Change.Plan.Verb; got != want {
			t.Errorf("after exit %d: %s", exit, got)
		}
	}
}

func TestOneCleanUpAppliesEachKindOfAnswer(t *testing.T) { synctest.Test(t, cleanUp) }

func cleanUp(t *testing.T) {
	w, content := newWorld(t), "Resources:\n  Unused: {Type: AWS::Logs::LogGroup, Properties: {RetentionInDays: 1}}\n"
	rest := content
	for _, id := range []string{"Back", "Away", "Alive"} {
		content += "  " + id + ": {Type: AWS::Logs::LogGroup, DeletionPolicy: Retain}\n"
	}
	w.apply(0, w.plan(content))
	w.apply(0, w.plan(rest), plan.ApprovalDelete)
	c := w.plan("Resources: {Topic: {Type: AWS::SNS::Topic}}")
	w.apply(deploy.ExitBlocked, c)
	id := c.Plan.Stack
	time.Sleep(time.Hour)
	var answers []repair.Answer
	chosen := map[string]action.Kind{"Unused": action.Delete, "Back": action.Reclaim, "Away": action.Delete, "Alive": action.Forget}
	for _, o := range must(w.Repair.OrphansOfStage(w.ctx, "", repair.CheckAll)) {
		answers = append(answers, repair.Answer{CheckedOrphan: o, To: chosen[o.ID]})
	}
	got := map[string]event.Result{}
	r := must(w.Repair.CleanUp(w.ctx, answers, prepare.Control{Sink: event.SinkFunc(func(e event.Envelope) {
		if s, ok := e.Event.(event.Settled); ok {
			got[s.ID] = s.Result
		}
	})}))
	want := map[string]event.Result{"Unused": event.Done, "Back": event.Done, "Away": event.Done, "Alive": event.Blocked}
	if left := must(w.Records(w.ctx, id)).Records; !maps.Equal(got, want) || r.Exit != deploy.ExitBlocked || len(left) != 2 || left[0].ID != "Back" {
		t.Errorf("results %v, exit %d, %d records", got, r.Exit, len(left))
	}
}
