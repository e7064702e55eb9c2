package e2e

import (
	"syscall"
	"testing"

	"reclaim/engine/enginetest/testtool"
)

// waiting starts a serial deploy that blocks in CreateRole until release is called.
func (w *world) waiting(args ...string) (p *process, release func()) {
	w.t.Helper()
	w.example("checkout.yaml")
	release = w.stall("CreateRole")
	p = w.start(append([]string{"deploy", "checkout.yaml", "--yes", "--scope", scope, "--parallel", "1"}, args...)...)
	w.until("CreateRole is under way", func() bool { return w.sent("CreateRole") == 1 })
	return p, release
}

func TestAnInterruptDrainsARun(t *testing.T) {
	testtool.Concurrent(t)
	t.Parallel()
	for sig, want := range map[syscall.Signal]int{syscall.SIGINT: 130, syscall.SIGTERM: 143, syscall.SIGHUP: 143} {
		t.Run(sig.String(), func(t *testing.T) {
			t.Parallel()
			w := newWorld(t)
			p, release := w.waiting("--json")
			begun := map[string]int{"CreateApi": w.sent("CreateApi"), "CreateLogGroup": w.sent("CreateLogGroup")}
			p.signal(sig)
			w.untilDraining()
			release()
			r := p.result()
			if r.code != want {
				t.Errorf("exit %d, want %d\n%s", r.code, want, r.stderr)
			}
			var o struct{ Items []struct{ ID, Result string } }
			r.decode(t, &o)
			results := map[string]string{}
			for _, it := range o.Items {
				results[it.ID] = it.Result
			}
			if results["CheckoutRole"] != "done" || results["Settings"] != "skipped" {
				t.Errorf("results are %v, want the role done, which was under way, and the settings skipped", results)
			}
			for op, n := range begun {
				if w.sent(op) != n {
					t.Errorf("%s was begun after the signal", op)
				}
			}
			after := w.status()
			if after.Lock != nil || len(after.Uncertain) > 0 || after.Counts["created"] == 0 {
				t.Errorf("after the drain status says %+v, want the role created, nothing uncertain and no lock", after)
			}
			wants(t, "the last run", after.Last.Result, "interrupted")
			w.exits(0, "deploy", "checkout.yaml", "--yes", "--scope", scope)
			if w.sent("CreateRole") != 1 {
				t.Errorf("CreateRole was sent %d times, want once", w.sent("CreateRole"))
			}
		})
	}
}

func TestASecondInterruptStopsNowAndNamesWhatIsUncertain(t *testing.T) {
	testtool.Concurrent(t)
	t.Parallel()
	w := newWorld(t)
	p, _ := w.waiting()
	p.signal(syscall.SIGINT)
	w.untilDraining()
	p.signal(syscall.SIGINT)
	r := p.result()
	if r.code != 3 { // uncertain takes precedence over 130
		t.Errorf("exit %d, want 3\n%s", r.code, r.stderr)
	}
	wants(t, "stdout", r.stdout, "CheckoutRole", "next:", "reclaim recover checkout")
	left := w.status()
	if len(left.Uncertain) != 1 || left.Uncertain[0] != "CheckoutRole" {
		t.Errorf("uncertain is %v, want the role", left.Uncertain)
	}
	line := []string{"recover", "checkout", "--yes", "--scope", scope}
	if left.Lock != nil {
		line = append(line, "--take-lock", left.Lock.RunID)
	}
	w.exits(0, line...)
	if n := len(w.sim.State().Roles); n != 1 || w.sent("CreateRole") != 1 {
		t.Errorf("%d roles and %d CreateRole, want one of each", n, w.sent("CreateRole"))
	}
	if after := w.status(); after.Lock != nil || len(after.Uncertain) > 0 {
		t.Errorf("after recover: %+v", after)
	}
}

// wantsOurs checks that the one uncertain create is proven ours, and returns what recover prints.
func (w *world) wantsOurs() string {
	w.t.Helper()
	var r struct{ Findings []struct{ Verdict string } }
	if w.exits(3, "recover", "checkout", "--json").decode(w.t, &r); len(r.Findings) != 1 || r.Findings[0].Verdict != "ours" {
		w.t.Errorf("findings are %+v, want one that is ours", r.Findings)
	}
	return w.exits(3, "recover", "checkout").stdout
}
