package deploy_test

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"reclaim/engine/deploy"
	"reclaim/engine/enginetest/testtool"
	"reclaim/engine/model/action"
	"reclaim/engine/model/event"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/verdict"
	"reclaim/engine/plan"
	"reclaim/providers/awssim"
)

// S19: --strict turns automatic recovery off.
func TestStrictRecoversNothingByItself(t *testing.T) {
	testtool.Concurrent(t)
	for _, kind := range []awssim.FaultKind{awssim.ExecutedUnanswered, awssim.NotExecutedUnanswered} {
		t.Run(string(kind), func(t *testing.T) {
			w := newWorld(t)
			w.dieAfter(stack(role), 2, awssim.Fault{Operation: "CreateRole", Kind: kind})
			must(t, w.store.ClearLock(t.Context(), w.stack, w.state().Lock.RunID))
			w.elapse()
			before := len(w.sim.Log())
			g := w.graph(stack(role))
			p := w.plan(g)
			o := w.run(deploy.Request{Plan: p, Graph: g, Approvals: approveAll(p), Strict: true})
			if sent := w.changing(before); o.Exit != deploy.ExitUncertain || len(sent) > 0 {
				t.Errorf("exit %d, sent %v", o.Exit, sent)
			}
		})
	}
}

// dieAfter deploys text in a process that dies after n acts (commits, changing calls, their answers).
func (w *world) dieAfter(text string, n int, faults ...awssim.Fault) {
	w.t.Helper()
	for _, f := range faults {
		w.sim.AddFault(f)
	}
	m := &mortal{left: n}
	e := w.env()
	g := w.graph(text)
	p := w.plan(g)
	m.wrap(&e)
	_, err := deploy.Run(w.t.Context(), e, approved(p, g))
	must(w.t, err)
	if w.state().Lock == nil {
		w.t.Fatal("the dead process left no lock")
	}
}

// S16: reclaiming decides only ownership. A replacement needs its own plan and approval.
func TestReclaimThenReplaceAreTwoApprovals(t *testing.T) {
	testtool.Concurrent(t)
	w := newWorld(t)
	w.dieAfter(stack(role), 4)
	lock := w.state().Lock.RunID
	before := len(w.sim.Log())
	o := w.recover(deploy.RecoverRequest{TakeLock: lock, Auto: true})
	if o.Exit != 0 || w.records()["Role"].Status == record.Creating {
		t.Fatalf("exit %d %+v", o.Exit, o.Items)
	}
	p := w.plan(w.graph(pathed(stack(role))))
	if it := p.Item("Role", 0); it.Action != action.Replace || it.Needs[0] != plan.ApprovalReplace {
		t.Errorf("planned %s %v", it.Action, it.Needs)
	}
	for _, sent := range w.changing(before) {
		if strings.HasPrefix(sent, "CreateRole") || strings.HasPrefix(sent, "DeleteRole ") {
			t.Errorf("recovering sent %s", sent)
		}
	}
}

// S33: taking over a lock raises the epoch and waits out calls that may be in flight.
func TestTakingALockWaitsForCallsInFlight(t *testing.T) {
	testtool.Concurrent(t)
	w := newWorld(t)
	w.dieAfter(stack(role), 1) // the intent is committed; the create is not sent
	old := w.state().Lock
	sentAt := w.records()["Role"].Intent.Attempts[0].SentAt
	var first time.Time
	w.hook().changing = func(string, string) error {
		if first.IsZero() {
			first = w.clock.Now()
			if now := w.state().Lock.Epoch; now <= old.Epoch {
				t.Errorf("epoch %d after %d", now, old.Epoch)
			}
		}
		return nil
	}
	w.exits(0, w.recover(deploy.RecoverRequest{TakeLock: old.RunID, Auto: true}))
	if first.Before(sentAt.Add(30 * time.Second)) { // the role's call deadline
		t.Errorf("the first call was sent %s after the dead holder's", first.Sub(sentAt))
	}
}

// S33: a locked stack refuses all changes and names the lock's owner.
func TestALockedStackRefusesChanges(t *testing.T) {
	testtool.Concurrent(t)
	w := newWorld(t)
	w.dieAfter(stack(role), 3)
	_, err := deploy.Run(t.Context(), w.env(), w.request(stack(role)))
	if held, ok := errors.AsType[*record.LockedError](err); !ok || held.Lock.RunID != w.state().Lock.RunID {
		t.Errorf("deploy: %v", err)
	}
	if _, err := deploy.Recover(t.Context(), w.env(), deploy.RecoverRequest{Stack: w.stack, TakeLock: "e-other", Auto: true}); err == nil {
		t.Error("a lock was taken under another name")
	}
}

// S36: a failed store write stops all changes. Unrecorded answers go to the emergency file.
func TestAStoreThatFailsMidRunStopsEverything(t *testing.T) {
	testtool.Concurrent(t)
	w := newWorld(t)
	full := errors.New("no space left on device")
	s := &failingStore{Store: w.store}
	w.hook().answered = func(_, call string, err error) error {
		if call == "create" {
			s.fails(fmt.Errorf("%w: %w", record.ErrWrite, full))
		}
		return err
	}
	e := w.env()
	e.Store = s
	o, err := deploy.Run(t.Context(), e, w.request(stack(role, strings.Replace(logs, "  Logs:", "  Logs:\n    DependsOn: Role", 1))))
	must(t, err)
	if o.Exit != deploy.ExitStore || w.executed("CreateLogGroup") != 0 || w.executed("PutRolePolicy") != 0 {
		t.Errorf("exit %d after %v", o.Exit, w.changing(0))
	}
	b, err := os.ReadFile(o.Emergency)
	must(t, err)
	if r := w.sim.State().Roles[0]; !strings.Contains(string(b), r.ID) || !strings.Contains(string(b), r.Tags["reclaim:nonce"]) {
		t.Errorf("the emergency file holds %s", b)
	}
	if w.state().Lock == nil {
		t.Error("the lock was given back over an acknowledgement that nobody recorded")
	}
}

// S8, S36: a created table is not reported as skipped if the store or lock is lost while it gets ready.
func TestACreatedResourceIsNotReportedAsSkipped(t *testing.T) {
	testtool.Concurrent(t)
	for why, c := range map[string]struct {
		err  error
		exit int
	}{
		"the disk is full": {fmt.Errorf("%w: no space left on device", record.ErrWrite), deploy.ExitStore},
		"the lock is lost": {record.ErrStale, deploy.ExitLocked},
	} {
		w := newWorld(t)
		s := &failingStore{Store: w.store}
		w.hook().reading = func(key resource.Key) resource.Key {
			if !w.records()["Table"].AckedAt.IsZero() {
				s.fails(c.err)
			}
			return key
		}
		e := w.env()
		e.Store = s
		o, err := deploy.Run(t.Context(), e, w.request(stack(table, role)))
		must(t, err)
		if o.Exit != c.exit || result(o, "Table") != event.Failed || result(o, "Role") != event.Skipped || len(w.sim.State().Tables) != 1 {
			t.Errorf("%s: exit %d, %d tables, %+v", why, o.Exit, len(w.sim.State().Tables), o.Items)
		}
	}
}

// S37: planning writes nothing to the store.
func TestPlanningLeavesTheStoreAsItIs(t *testing.T) {
	testtool.Concurrent(t)
	w := newWorld(t)
	w.deploy(whole)
	read := func() []byte {
		b, err := os.ReadFile(filepath.Join(w.dir, ".reclaim", "store.db"))
		must(t, err)
		return b
	}
	before := read()
	w.plan(w.graph(pathed(whole)))
	w.planDestroy()
	w.findings()
	if !bytes.Equal(before, read()) {
		t.Error("store.db changed")
	}
}

// S38: an unrecorded object whose dependency is missing is blocked, with its dependents.
func TestFoundWithoutARecordWhileItsDependencyIsAbsent(t *testing.T) {
	testtool.Concurrent(t)
	w := newWorld(t)
	w.undoDrift()
	tags := map[string]any{"reclaim:store": w.store.ID(), "reclaim:stack": w.stack.String(), "reclaim:resource": "Logs"}
	w.stranger("CreateLogGroup", map[string]any{"logGroupName": "/orders/app", "tags": tags})
	after := "\n    DependsOn: "
	text := stack(api, strings.Replace(logs, "  Logs:", "  Logs:"+after+"Api", 1), strings.Replace(plainFile, "  File:", "  File:"+after+"Logs", 1))
	p := w.plan(w.graph(text))
	if logs, file := p.Item("Logs", 0), p.Item("File", 0); logs.Reason != verdict.DependencyAbsent || file.Reason != verdict.DependencyBlocked {
		t.Errorf("Logs %s %s, File %s %s", logs.Action, logs.Reason, file.Action, file.Reason)
	}
	o := w.deploy(text)
	if result(o, "Logs") != event.Blocked || result(o, "File") != event.Skipped {
		t.Errorf("%+v", o.Items)
	}
	w.elapse() // and a recorded dependency that is gone is planned as a create
	w.stranger("DeleteApi", map[string]any{"apiId": w.records()["Api"].Physical})
	if it := w.plan(w.graph(text)).Item("Api", 0); it.Action != action.Create {
		t.Errorf("Api is planned to %s", it.Action)
	}
}

// S17: a saved plan keeps its fingerprint, and any changed byte is refused.
func TestAPlanIsNamedByItsContent(t *testing.T) {
	testtool.Concurrent(t)
	w := newWorld(t)
	w.deploy(whole)
	g := w.graph(pathed(whole))
	p, same := w.plan(g), w.plan(g)
	b, err := plan.Encode(p)
	must(t, err)
	back, err := plan.Decode(b)
	must(t, err)
	again, err := plan.Encode(back)
	must(t, err)
	if !bytes.Equal(b, again) {
		t.Errorf("encoded again it is\n%s\nand was\n%s", again, b)
	}
	if p.Item("Logs", 0).InputHash != same.Item("Logs", 0).InputHash {
		t.Error("the same look gives other facts")
	}
	if _, err := plan.Decode(bytes.Replace(b, []byte(`"replace"`), []byte(`"update"`), 1)); err == nil {
		t.Error("a changed plan is accepted")
	}
}

// The events of a run are numbered from 1 without a gap, begin with began and end with ended; S32: at any
// parallelism.
func TestEventsAreNumberedWithoutGaps(t *testing.T) {
	testtool.Concurrent(t)
	w := newWorld(t)
	w.deploy(whole)
	w.mu.Lock()
	defer w.mu.Unlock()
	for i, e := range w.events {
		if e.N != uint64(i+1) {
			t.Fatalf("event %d has number %d", i, e.N)
		}
	}
	if _, ok := w.events[0].Event.(event.Began); !ok {
		t.Errorf("the first is %T", w.events[0].Event)
	}
	if _, ok := w.events[len(w.events)-1].Event.(event.Ended); !ok {
		t.Errorf("the last is %T", w.events[len(w.events)-1].Event)
	}
}

// S10: a hard stop during a create reports it as uncertain, unlocks and leaves nothing running (synctest checks that).
func TestStopNowSaysWhatIsUncertain(t *testing.T) {
	testtool.Concurrent(t)
	synctest.Test(t, func(t *testing.T) {
		w := newWorld(t)
		w.sim.AddFault(awssim.Fault{Operation: "CreateRole", Kind: awssim.AnsweredLate, Delay: time.Minute})
		ctx, stop := context.WithCancel(t.Context())
		time.AfterFunc(10*time.Second, stop)
		o, err := deploy.Run(ctx, w.env(), w.request(whole))
		must(t, err)
		if o.Exit != deploy.ExitUncertain || result(o, "Role") != event.Uncertain || w.state().Lock != nil {
			t.Errorf("exit %d, %+v, hold %+v", o.Exit, o.Items, w.state().Lock)
		}
		if got := w.records()["Role"].Intent.Last().Outcome; got != verdict.MaybeRun {
			t.Errorf("the attempt is recorded as %s", got)
		}
		w.sim.ClearFaults()
		if o := w.deploy(whole); o.Exit != 0 || len(w.sim.State().Roles) != 1 {
			t.Errorf("the next deploy: exit %d, %d roles: %+v", o.Exit, len(w.sim.State().Roles), o.Items)
		}
	})
}

// S6, S8: a resource too large to record is refused before its create, since it would be lost.
func TestAResourceTooLargeToRecordIsRefusedBeforeItIsMade(t *testing.T) {
	testtool.Concurrent(t)
	w := newWorld(t)
	small := strings.Replace(strings.Replace(plainFile, "File:", "Other:", 1), "plain", "other", 1)
	big := strings.Replace(plainFile, `"a=b"`, `"`+strings.Repeat(`\x01`, 170<<10)+`"`, 1) // each is six bytes in a record
	for _, before := range []string{"", plainFile} {
		if before != "" {
			w.deploy(stack(before, small))
		}
		o := w.deploy(stack(big, small))
		b, _ := os.ReadFile(filepath.Join(w.dir, "out", "plain.env"))
		if len(b) > 3 || result(o, "File") != event.Blocked || o.Exit != deploy.ExitBlocked {
			t.Errorf("exit %d, File ended %s: %s; it holds %d bytes", o.Exit, result(o, "File"), reason(o, "File"), len(b))
		}
		if o.Emergency != "" || w.state().Lock != nil {
			t.Errorf("emergency file %q, hold %+v", o.Emergency, w.state().Lock)
		}
	}
}
