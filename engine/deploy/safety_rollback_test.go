package deploy_test

import (
	"context"
	"errors"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"reclaim/engine/deploy"
	"reclaim/engine/enginetest/testtool"
	"reclaim/engine/model/action"
	"reclaim/engine/model/event"
	"reclaim/engine/model/record"
	"reclaim/engine/model/verdict"
	"reclaim/engine/plan"
	"reclaim/engine/planner"
	"reclaim/engine/words"
	"reclaim/providers/awssim"
)

func (w *world) planRollback(runID string) *plan.Plan {
	w.t.Helper()
	p, err := planner.MakeRollback(w.t.Context(), w.planEnv(), w.stack, runID)
	must(w.t, err)
	return p
}

// rollback rolls a run back with every approval that the plan asks for.
func (w *world) rollback(runID string) deploy.Outcome {
	w.t.Helper()
	return w.run(approved(w.planRollback(runID), nil))
}

// names are the names of everything in the cloud, and of the files there are.
func (w *world) names() []string {
	w.t.Helper()
	var out []string
	for _, o := range w.things() {
		out = append(out, o.kind)
	}
	files, _ := os.ReadDir(filepath.Join(w.dir, "out"))
	for _, f := range files {
		out = append(out, f.Name())
	}
	slices.Sort(out)
	return out
}

func (w *world) wantNames(want ...string) {
	w.t.Helper()
	if got := w.names(); !slices.Equal(got, want) {
		w.t.Errorf("there are %q, want %q", got, want)
	}
}

// withoutDeletes deploys text while no delete succeeds, so that replaced generations stay.
func (w *world) withoutDeletes(text string) deploy.Outcome {
	w.t.Helper()
	h := w.hook()
	h.changing = func(_, call string) error {
		if call == "delete" {
			return errors.New("not now")
		}
		return nil
	}
	o := w.deploy(text)
	h.changing = nil
	return o
}

// S24: a rollback removes only what the run created, dependents first.
func TestARollbackRemovesWhatTheRunMade(t *testing.T) {
	w := newWorld(t)
	w.stranger("CreateLogGroup", map[string]any{"logGroupName": "/theirs", "tags": map[string]any{"owner": "them"}})
	w.deploy(stack(role))
	o := w.deploy(whole)
	before := len(w.sim.Log())
	w.wantNames("Api", "Logs", "Logs", "Role", "where.env")
	back := w.rollback(o.RunID)
	if back.Exit != 0 || len(w.records()) != 1 || w.records()["Role"].Status != record.Created {
		t.Fatalf("exit %d %+v, records %v", back.Exit, back.Items, w.records())
	}
	w.wantNames("Logs", "Role")
	for _, sent := range w.changing(before) {
		if !strings.HasPrefix(sent, "DeleteApi") && sent != "DeleteLogGroup /orders/app" {
			t.Errorf("sent %s", sent)
		}
	}
	w.wantNoop(stack(role))
	if back := w.rollback(o.RunID); back.Exit != 0 || len(back.Items) != 0 {
		t.Errorf("again: exit %d %+v", back.Exit, back.Items)
	}
}

// S24: newest first, where nothing depends on anything.
func TestARollbackDeletesTheNewestFirst(t *testing.T) {
	w := newWorld(t)
	o := w.run(w.request(stack(logs, plainFile, role)))
	var made, removed []string
	for _, it := range o.Items {
		made = append(made, it.ID)
	}
	for _, it := range w.planRollback(o.RunID).Items {
		removed = append(removed, it.ID)
	}
	slices.Reverse(removed)
	if len(made) != 3 || !slices.Equal(made, removed) {
		t.Errorf("made %q, removed in the reverse order of %q", made, removed)
	}
}

// S24: a rollback keeps objects that are still in use and does not revert updates. The plan says both.
func TestARollbackKeepsWhatSomethingOutsideRefersTo(t *testing.T) {
	w := newWorld(t)
	w.deploy(stack(strings.Replace(file, `!Sub "url=${Api.ApiEndpoint} role=${Role.Arn}"`, "none", 1)))
	o := w.deploy(stack(role, api, logs, file))
	if o.Exit != 0 {
		t.Fatalf("exit %d %+v", o.Exit, o.Items)
	}
	p := w.planRollback(o.RunID)
	for _, id := range []string{"Role", "Api"} {
		if it := p.Item(id, 0); it.Action != action.Blocked || it.Reason != verdict.StillUsed || !strings.Contains(it.Detail, "File") {
			t.Errorf("%s is planned to %s: %s", id, it.Action, it.Detail)
		}
	}
	if !slices.ContainsFunc(p.Notes, func(n string) bool {
		return testtool.Says(n, words.StaysWithoutFlag.With("File"))
	}) {
		t.Errorf("the notes say nothing of File: %q", p.Notes)
	}
	w.rollback(o.RunID)
	w.wantNames("Api", "Role", "where.env")
	b, err := os.ReadFile(filepath.Join(w.dir, "out", "where.env"))
	if err != nil || !strings.HasPrefix(string(b), "url=") {
		t.Errorf("the file is %q, %v", b, err)
	}
}

// S23: the generation that was replaced is current again before anything of the new one is removed.
func TestRollingAReplacementBackMakesTheOldGenerationCurrentFirst(t *testing.T) {
	w := newWorld(t)
	w.deploy(stack(api))
	old := w.records()["Api"]
	next := stack(strings.Replace(api, "ProtocolType: HTTP", `ProtocolType: WEBSOCKET, RouteSelectionExpression: "$request.body.a"`, 1))
	w.sim.AddFault(awssim.Fault{Operation: "DeleteApi", Kind: awssim.Denied, Times: 9})
	h := w.hook()
	h.changing = func(_, call string) error { // before it is marked as deleting
		if call == "create" {
			w.sim.AddFault(awssim.Fault{Operation: "GetApi", Kind: awssim.Denied, Times: -1})
		}
		return nil
	}
	o := w.deploy(next)
	h.changing = nil
	w.sim.ClearFaults()
	if n := len(w.things()); n != 2 || o.Exit == 0 {
		t.Fatalf("exit %d, %d APIs %+v", o.Exit, n, o.Items)
	}
	deletes := 0
	h.changing = func(_, call string) error {
		if call != "delete" {
			return nil
		}
		deletes++
		s := w.state()
		if c := s.Current("Api"); c == nil || c.Gen != 1 || c.Status != record.Created {
			t.Errorf("at the delete the current generation is %+v", c)
		}
		return nil
	}
	back := w.rollback(o.RunID)
	h.changing = nil
	if back.Exit != 0 || deletes != 1 {
		t.Fatalf("exit %d, %d deletes: %+v", back.Exit, deletes, back.Items)
	}
	if left := w.things(); len(left) != 1 || left[0].unique != old.Identity.UniqueID {
		t.Errorf("left are %v, want %s", left, old.Identity.UniqueID)
	}
	w.wantNoop(stack(api))
}

// S23: a replacement is not rolled back if the old object is gone or the new one is in use.
func TestRollingAReplacementBackRefuses(t *testing.T) {
	t.Run("the old one was deleted", func(t *testing.T) {
		w := newWorld(t)
		w.deploy(stack(role))
		o := w.deploy(stack(pathed(role)))
		before := len(w.sim.Log())
		p := w.planRollback(o.RunID)
		if it := p.Item("Role", 0); it.Action != action.Blocked || !it.Why.Has(words.OldOneGone) {
			t.Errorf("planned %s: %s", it.Action, it.Detail)
		}
		if back := w.rollback(o.RunID); back.Exit != deploy.ExitBlocked || len(w.changing(before)) != 0 || len(w.sim.State().Roles) != 1 {
			t.Errorf("exit %d, sent %v", back.Exit, w.changing(before))
		}
	})
	t.Run("the old one was deleted first", func(t *testing.T) {
		w := newWorld(t)
		w.deploy(stack(logs))
		o := w.deploy(stack(strings.Replace(logs, "RetentionInDays", "LogGroupClass: INFREQUENT_ACCESS, RetentionInDays", 1)))
		if it := w.planRollback(o.RunID).Item("Logs", 0); o.Exit != 0 || it.Action != action.Blocked || !it.Why.Has(words.OldOneGone) {
			t.Errorf("exit %d, planned %+v", o.Exit, it)
		}
	})
	t.Run("a stranger deleted the old one", func(t *testing.T) {
		w := newWorld(t)
		w.deploy(stack(logs))
		w.sim.AddFault(awssim.Fault{Operation: "DeleteLogGroup", Kind: awssim.Denied})
		o := w.deploy(stack(strings.Replace(logs, "/orders/app", "/orders/new", 1)))
		w.sim.ClearFaults()
		w.tamper(func(r *record.Record) {
			if r.Gen == 1 {
				r.Status, r.InFlight = record.Retired, nil
			}
		})
		w.stranger("DeleteLogGroup", map[string]any{"logGroupName": "/orders/app"})
		w.elapse()
		if it := w.planRollback(o.RunID).Item("Logs", 0); it.Gen != 2 || it.Action != action.Blocked || !it.Why.Has(words.OldOneGone) {
			t.Errorf("planned %+v", it)
		}
	})
	t.Run("what stays refers to the new one", func(t *testing.T) {
		w := newWorld(t)
		w.deploy(whole)
		w.sim.AddFault(awssim.Fault{Operation: "DeleteRolePolicy", Kind: awssim.Denied, Times: 9})
		o := w.deploy(pathed(whole))
		w.sim.ClearFaults()
		if it := w.planRollback(o.RunID).Item("Role", 0); it.Gen != 2 || it.Action != action.Blocked || it.Reason != verdict.StillUsed {
			t.Errorf("planned %+v", it)
		}
		w.rollback(o.RunID)
		if n := len(w.sim.State().Roles); n != 2 {
			t.Errorf("%d roles", n)
		}
	})
}

// S24, S4: a rollback never removes an adopted object, and a presumed one only with its own approval.
func TestARollbackRemovesNothingAdoptedOrMerelyPresumed(t *testing.T) {
	w := newWorld(t)
	w.stranger("CreateLogGroup", map[string]any{"logGroupName": "/orders/app", "tags": map[string]any{"owner": "them"}})
	h := w.hook()
	h.answered = func(typ, call string, err error) error {
		if typ == "Std::FS::File" && call == "create" {
			return errors.New("cut off")
		}
		return err
	}
	g := w.graph(stack(plainFile, logs, api))
	adopt := map[string]string{"Logs": "/orders/app"}
	p, err := planner.Make(t.Context(), w.planEnv(), g, w.stack, planner.Options{Adopt: adopt})
	must(t, err)
	o := w.run(deploy.Request{Plan: p, Graph: g, Adopt: adopt, Approvals: approveAll(p)})
	h.answered = nil
	if r := w.records(); r["File"].Origin != record.Presumed || r["Logs"].Origin != record.ByAdopt {
		t.Fatalf("%+v", o.Items)
	}
	all := []plan.Approval{plan.ApprovalChange, plan.ApprovalDelete, plan.ApprovalDataLoss}
	back := w.planRollback(o.RunID)
	r := deploy.Request{Plan: back}
	for _, it := range back.Items {
		r.Approvals = append(r.Approvals, plan.ApprovedItem{ID: it.ID, Gen: it.Gen, Approvals: all})
	}
	if o := w.run(r); o.Exit != deploy.ExitBlocked || result(o, "File") != event.Blocked ||
		result(o, "Api") != event.Done || result(o, "Logs") != "" {
		t.Errorf("exit %d %+v", o.Exit, o.Items)
	}
	w.wantNames("Logs", "plain.env")
	wantDone(t, w.rollback(o.RunID))
	w.wantNames("Logs")
}

// S24: a rollback deletes an unfinished create found by its nonce. Otherwise it leaves a tombstone.
func TestARollbackOfUnfinishedCreates(t *testing.T) {
	w := newWorld(t)
	w.sim.AddFault(awssim.Fault{Operation: "CreateApi", Kind: awssim.ExecutedUnanswered})
	w.sim.AddFault(awssim.Fault{Operation: "CreateRole", Kind: awssim.NotExecutedUnanswered})
	g := w.graph(stack(api, role))
	p := w.plan(g)
	o := w.run(deploy.Request{Plan: p, Graph: g, Approvals: approveAll(p), Strict: true})
	w.elapse()
	if f := w.findings(); f["Api"].Verdict != verdict.Ours || f["Role"].Verdict != verdict.NotCreated {
		t.Fatalf("%+v", f)
	}
	back := w.rollback(o.RunID)
	if tombs := w.state().Tombstones(); back.Exit != 0 || len(w.things()) != 0 || len(w.records()) != 0 || len(tombs) == 0 {
		t.Errorf("exit %d %+v, %v, tombstones %v", back.Exit, back.Items, w.things(), tombs)
	}
}

// S25: approving deletes does not approve data loss.
func TestARollbackNeedsApprovalForDataLoss(t *testing.T) {
	w := newWorld(t)
	o := w.deploy(stack(logs, api))
	p := w.planRollback(o.RunID)
	r := deploy.Request{Plan: p}
	for _, it := range p.Items {
		r.Approvals = append(r.Approvals, plan.ApprovedItem{ID: it.ID, Gen: it.Gen, Approvals: []plan.Approval{plan.ApprovalChange, plan.ApprovalDelete}})
	}
	if o := w.run(r); o.Exit != deploy.ExitBlocked || !strings.Contains(reason(o, "Logs"), "--allow-data-loss Logs") {
		t.Errorf("exit %d %+v", o.Exit, o.Items)
	}
	w.wantNames("Logs")
	if it := w.planRollback(o.RunID).Item("Logs", 0); it.Loss == "" {
		t.Errorf("the plan names no loss: %+v", it)
	}
	yesOnly := w.planRollback(o.RunID)
	if o := w.run(deploy.Request{Plan: yesOnly, Approvals: yes(yesOnly)}); o.Exit != deploy.ExitBlocked || len(w.things()) != 1 {
		t.Errorf("--yes: exit %d, %v", o.Exit, w.things())
	}
}

// S23, S24: rolling back a create ignores RetainExceptOnCreate. Retain applies and leaves a tombstone.
func TestPoliciesInARollback(t *testing.T) {
	w := newWorld(t)
	o := w.deploy(stack(withPolicy(api, "DeletionPolicy", "RetainExceptOnCreate"), withPolicy(role, "DeletionPolicy", "Retain")))
	back := w.rollback(o.RunID)
	if tombs := w.state().Tombstones(); back.Exit != 0 || len(tombs) != 1 || tombs[0].ID != "Role" || len(w.records()) != 0 {
		t.Errorf("exit %d %+v, tombstones %v", back.Exit, back.Items, w.state().Tombstones())
	}
	w.wantNames("Role")
}

// S24: a destroy is not rolled back, nor is a rollback.
func TestWhatCannotBeRolledBack(t *testing.T) {
	w := newWorld(t)
	o := w.deploy(stack(api))
	back := w.rollback(o.RunID)
	w.deploy(stack(api))
	gone := w.destroy()
	for runID, want := range map[string]words.Message{
		gone.RunID: words.RollbackOfDestroy.With(gone.RunID, "reclaim *"),
		back.RunID: words.RollbackOfRollback.With(back.RunID, "reclaim *"),
		"e-none":   words.RollbackNoRun.With("e-none", "*", "reclaim *"),
	} {
		if _, err := planner.MakeRollback(t.Context(), w.planEnv(), w.stack, runID); err == nil || !testtool.Says(err.Error(), want) {
			t.Errorf("%s: %v, want %q", runID, err, want)
		}
	}
}

// S23, S24: a rollback resumes from records after a crash at any step.
func TestARollbackResumesAfterACrashAnywhere(t *testing.T) {
	testtool.Long(t)
	for n := 0; ; n++ {
		w := newWorld(t)
		w.deploy(stack(api))
		old := w.records()["Api"].Identity
		w.withoutDeletes(stack(role, plainFile,
			strings.Replace(api, "ProtocolType: HTTP", `ProtocolType: WEBSOCKET, RouteSelectionExpression: "$request.body.a"`, 1)))
		w.tamper(func(r *record.Record) {
			if r.ID == "Api" && r.Gen == 1 {
				r.Status, r.InFlight = record.Retired, nil
			}
		})
		runID := ""
		for _, run := range w.runs() {
			if run.Verb == "deploy" {
				runID = run.ID
			}
		}
		e, m := w.env(), &mortal{left: n}
		m.wrap(&e)
		_, err := deploy.Run(t.Context(), e, approved(w.planRollback(runID), nil))
		if err != nil && !errors.Is(err, errDead) {
			t.Fatal(err)
		}
		h := w.state().Lock
		if h == nil {
			if n < 10 {
				t.Errorf("it took only %d acts", n)
			}
			return // no crash point is left
		}
		if h.Of != runID {
			t.Errorf("the lock does not say what is rolled back: %+v", h)
		}
		w.elapse()
		w.recover(deploy.RecoverRequest{Auto: true, TakeLock: h.RunID})
		if args := new(h.Begun()).ResumeArgs(""); !slices.Equal(args, []string{"rollback", runID, "--undo-updates=false"}) {
			t.Errorf("the rollback goes on with %q", args)
		}
		if o := w.rollback(runID); o.Exit != 0 {
			t.Fatalf("after %d acts: exit %d %+v", n, o.Exit, o.Items)
		}
		w.wantNames("Api")
		if left := w.things(); len(left) != 1 || left[0].unique != old.UniqueID {
			t.Fatalf("after %d acts left are %v, want %s", n, left, old.UniqueID)
		}
		w.wantNoop(stack(api))
	}
}

func (w *world) runs() []record.Run {
	w.t.Helper()
	var out []record.Run
	must(w.t, w.store.Read(w.t.Context(), func(v record.View) (err error) { out, err = v.Runs(w.stack); return err }))
	return out
}

// S24, S25: --on-failure rollback takes its own lock and deletes no data without approval.
func TestAFailedRunIsRolledBackWhenAsked(t *testing.T) {
	for name, c := range map[string]struct {
		how  *deploy.OnFailure
		left []string
	}{
		"stop":                    {nil, []string{"Api", "Logs", "plain.env"}},
		"rollback":                {&deploy.OnFailure{}, []string{"Logs", "plain.env"}},
		"rollback, with its data": {&deploy.OnFailure{AllowDataLoss: []string{"Logs"}}, []string{"plain.env"}},
	} {
		t.Run(name, func(t *testing.T) {
			w := newWorld(t)
			w.deploy(stack(plainFile))
			g := w.graph(stack(plainFile, api, logs, strings.Replace(role, "    Properties:", "    DependsOn: [Api, Logs]\n    Properties:", 1)))
			p := w.plan(g)
			w.sim.AddFault(awssim.Fault{Operation: "CreateRole", Kind: awssim.Denied})
			o := w.run(deploy.Request{Plan: p, Graph: g, Approvals: approveAll(p), OnFailure: c.how})
			w.wantNames(c.left...)
			if (o.Rollback != nil) != (c.how != nil) || !slices.Contains(o.Exits, deploy.ExitError) || w.state().Lock != nil {
				t.Fatalf("%+v, rollback %+v", o, o.Rollback)
			}
			if o.Rollback != nil {
				if all := w.runs(); all[len(all)-1].Of != o.RunID || all[len(all)-1].Verb != "rollback" {
					t.Errorf("the last execution is %+v", all[len(all)-1])
				}
			}
		})
	}
}

// Deletes come last, because a rollback cannot undo them.
func TestARunThatMayBeRolledBackDeletesLast(t *testing.T) {
	w := newWorld(t)
	before := stack(role, api)
	wantDone(t, w.deploy(before))
	was := w.sim.State().Roles[0].ID
	moved := strings.Replace(role, "    Properties:", "    Properties:\n      Path: /new/", 1)
	g := w.graph(stack(moved, strings.Replace(logs, "    Properties:", "    DependsOn: Role\n    Properties:", 1)))
	p := w.plan(g)
	w.sim.AddFault(awssim.Fault{Operation: "CreateLogGroup", Kind: awssim.Denied})
	o := w.run(deploy.Request{Plan: p, Graph: g, Approvals: approveAll(p), OnFailure: &deploy.OnFailure{}})
	if o.Rollback == nil || o.Rollback.Exit != 0 {
		t.Fatalf("exit %d, rollback %+v", o.Exit, o.Rollback)
	}
	if s := w.sim.State(); len(s.Roles) != 1 || s.Roles[0].ID != was || len(s.Apis) != 1 {
		t.Errorf("%d roles, %d APIs; want those from before", len(s.Roles), len(s.Apis))
	}
	w.wantNoop(before)
}

// A run that was interrupted is not rolled back, and says so.
func TestAnInterruptedRunIsNotRolledBack(t *testing.T) {
	w := newWorld(t)
	ctx, cancel := context.WithCancel(t.Context())
	w.hook().changing = only(func(string, string) error { cancel(); return errors.New("stopped") }, "AWS::IAM::Role")
	g := w.graph(stack(api, strings.Replace(role, "    Properties:", "    DependsOn: Api\n    Properties:", 1)))
	p := w.plan(g)
	o, err := deploy.Run(ctx, w.env(), deploy.Request{Plan: p, Graph: g, Approvals: approveAll(p), OnFailure: &deploy.OnFailure{}})
	must(t, err)
	if o.Rollback != nil {
		t.Errorf("%+v", o.Rollback)
	}
	w.wantNames("Api")
}

// S23: after a refused replacement, the old template makes the old generation current again.
func TestTheOldTemplateCancelsARefusedReplacement(t *testing.T) {
	second := strings.Replace(table, "TableName: orders", "TableName: second", 1)
	byKind := strings.Replace(stack(role), "Properties:", "Properties:\n      Path: /second/", 1) // its name is generated
	for _, c := range []struct {
		why, op, from, to, then string
		left                    func(*world) int
	}{
		{"named", "CreateTable", stack(table), stack(second), stack(table), func(w *world) int { return len(w.sim.State().Tables) }},
		{"with an update", "CreateTable", stack(table), stack(second),
			stack(table) + "      Tags: [{Key: team, Value: orders}]\n", func(w *world) int { return len(w.sim.State().Tables) }},
		{"to a third", "CreateTable", stack(table), stack(second),
			strings.Replace(stack(table), "TableName: orders", "TableName: third", 1), func(w *world) int { return len(w.sim.State().Tables) }},
		{"gone meanwhile", "CreateTable", stack(table), stack(second), stack(table), func(w *world) int { return len(w.sim.State().Tables) }},
		{"generated", "CreateRole", stack(role), byKind, stack(role), func(w *world) int { return len(w.sim.State().Roles) }},
	} {
		t.Run(c.why, func(t *testing.T) {
			w := newWorld(t)
			w.deploy(c.from)
			w.sim.AddFault(awssim.Fault{Operation: c.op, Kind: awssim.Refused, Code: "ValidationException", Status: 400,
				Message: "1 validation error detected"})
			w.exits(deploy.ExitError, w.deploy(c.to))
			made := w.executed(c.op)
			if c.why == "gone meanwhile" {
				w.undoDrift()
				w.stranger("DeleteTable", map[string]any{"TableName": "orders"})
				w.elapse()
			}
			p := w.plan(w.graph(c.then))
			if len(p.Items) != 1 {
				t.Errorf("planned %+v", p.Items)
			}
			o := w.deploy(c.then)
			if c.why == "to a third" || c.why == "gone meanwhile" {
				made++
			}
			if o.Exit != 0 || c.left(w) != 1 || w.executed(c.op) != made || len(w.state().Records()) != 1 || len(w.state().Tombstones()) != 0 {
				t.Errorf("exit %d, %d left, %d made, %d records, %+v", o.Exit, c.left(w), w.executed(c.op), len(w.state().Records()), o.Items)
			}
			w.wantNoop(c.then)
		})
	}
}

// S23: after a crash in a replacement, the old template's plan explains the way back and keeps the old object.
func TestAPlanNeverDeletesTheFormerGenerationThatItWants(t *testing.T) {
	second := strings.Replace(stack(logs), "/orders/app", "/orders/second", 1)
	for _, kind := range []awssim.FaultKind{awssim.ExecutedUnanswered, awssim.NotExecutedUnanswered} {
		w := newWorld(t)
		w.deploy(stack(logs))
		w.dieAfter(second, 3, awssim.Fault{Operation: "CreateLogGroup", Kind: kind})
		for range 2 {
			for _, it := range w.plan(w.graph(stack(logs))).Items {
				if it.Action != action.Blocked {
					t.Errorf("%s: it is planned to %s %s: %s", kind, it.Action, it.Physical, it.Detail)
				}
			}
			w.elapse()
		}
	}
}
