package e2e

import (
	"fmt"
	"slices"
	"syscall"
	"testing"

	"reclaim/engine/enginetest/testtool"
)

func TestASecondRunIsRefusedWhileTheFirstLives(t *testing.T) {
	testtool.Concurrent(t)
	t.Parallel()
	w := newWorld(t)
	p, release := w.waiting()
	held := w.status().Lock
	if held == nil || held.Alive != "yes" || held.Owner.PID != p.cmd.Process.Pid {
		t.Fatalf("the lock is %+v, want one of the living process %d", held, p.cmd.Process.Pid)
	}
	for _, args := range [][]string{
		{"deploy", "checkout.yaml", "--yes", "--scope", scope}, {"destroy", "checkout", "--yes", "--scope", scope},
		{"recover", "checkout", "--yes", "--scope", scope}, {"recover", "checkout", "--yes", "--scope", scope, "--take-lock", held.RunID},
	} {
		r := w.exits(5, args...)
		wants(t, fmt.Sprint(args), r.stdout+r.stderr, "running", fmt.Sprint("pid ", held.Owner.PID), "reclaim status checkout --follow")
	}
	r := w.exits(5, "lock", "clear", held.RunID)
	wants(t, "lock clear", r.stderr, "running", "--force")
	release()
	if code := p.wait(); code != 0 {
		t.Errorf("the first run exits %d, want 0\n%s", code, p.stderr.String())
	}
	if w.sent("CreateRole") != 1 {
		t.Errorf("CreateRole was sent %d times", w.sent("CreateRole"))
	}
}

// stalled is a deploy that was suspended during CreateRole, and whose lock was cleared.
func (w *world) stalled() (p *process, release func()) {
	w.t.Helper()
	p, release = w.waiting("--json")
	runID := w.status().Lock.RunID
	p.signal(syscall.SIGSTOP)
	w.exits(5, "recover", "checkout", "--take-lock", runID, "--yes", "--scope", scope) // it still seems alive
	w.exits(0, "lock", "clear", runID, "--force")
	return p, release
}

// resume resumes the process. It must change nothing, and report its lost lock.
func (p *process) resume(code int) {
	p.w.t.Helper()
	changes := p.w.changes()
	p.signal(syscall.SIGCONT)
	r := p.result()
	var o struct{ Exits []int }
	r.decode(p.w.t, &o)
	if r.code != code || !slices.Contains(o.Exits, 5) {
		p.w.t.Errorf("the stalled process exits %d and lists %v, want %d and 5 among them\n%s", r.code, o.Exits, code, r.stderr)
	}
	if p.w.changes() != changes {
		p.w.t.Errorf("it sent %d changing calls after its lock was gone", p.w.changes()-changes)
	}
}

// S33, S34: a process that lost its lock changes nothing more, and saves its late answer as evidence.
func TestAStalledProcessHandsItsAnswerOverAsEvidence(t *testing.T) {
	testtool.Concurrent(t)
	t.Parallel()
	w := newWorld(t)
	p, release := w.stalled()
	release()
	p.resume(3) // the role is uncertain by its record, and 3 comes before 5
	if left := w.status(); len(left.Uncertain) != 1 || left.Lock != nil {
		t.Fatalf("it left %+v, want the role uncertain, as its record says, and no lock", left)
	}
	wants(t, "the evidence", w.wantsOurs(), "created "+w.sim.State().Roles[0].ID)
}

func TestAStalledProcessChangesNothingAfterAnotherTookOver(t *testing.T) {
	testtool.Concurrent(t)
	t.Parallel()
	w := newSlowWorld(t)
	p, _ := w.stalled()
	w.exits(0, "recover", "checkout", "--yes", "--scope", scope)
	taken := w.status()
	if len(taken.Uncertain) > 0 || taken.Lock != nil {
		t.Fatalf("recover left %+v", taken)
	}
	p.resume(3) // it slept past the deadline of its call and never learns the answer
	if after := w.status(); after.Lock != nil || len(after.Uncertain) > 0 || after.Counts["created"] != taken.Counts["created"] {
		t.Errorf("it changed the store: %+v, before %+v", after, taken)
	}
}
