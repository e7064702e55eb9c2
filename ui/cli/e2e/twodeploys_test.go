package e2e

import (
	"bytes"
	"os"
	"slices"
	"syscall"
	"testing"

	"reclaim/engine/enginetest/testtool"
)

// S33: of two deploys at once, one gets the lock. Of two recoveries, one takes it. Nothing is created twice.
func TestOneOfTwoConcurrentRunsGetsTheLock(t *testing.T) {
	testtool.Concurrent(t)
	t.Parallel()
	w := newSlowWorld(t)
	w.example("checkout.yaml")
	release := w.stall("CreateRole")
	deploy := []string{"deploy", "checkout.yaml", "--yes", "--scope", scope, "--parallel", "1"}
	first, second := w.start(deploy...), w.start(deploy...)
	winner, loser := first, second
	select {
	case <-first.ended:
		winner, loser = second, first
	case <-second.ended:
	}
	if code := loser.wait(); code != 5 {
		t.Errorf("the one that came second exits %d, want 5\n%s", code, loser.stderr.String())
	}
	wants(t, "it", loser.stdout.String()+loser.stderr.String(), "running", "reclaim status checkout --follow")
	w.until("CreateRole is under way", func() bool { return w.sent("CreateRole") == 1 })
	winner.kill()
	release()

	held := w.status().Lock
	if held == nil || held.Owner.PID != winner.cmd.Process.Pid || held.Alive != "no" {
		t.Fatalf("the lock is %+v, want one of the dead process %d", held, winner.cmd.Process.Pid)
	}
	take := []string{"recover", "checkout", "--take-lock", held.RunID, "--yes", "--scope", scope}
	one, other := w.start(take...), w.start(take...)
	codes := []int{one.wait(), other.wait()}
	slices.Sort(codes)
	if !slices.Equal(codes, []int{0, 5}) {
		t.Errorf("two who took one lock at once exit %v, want one 0 and one 5\n%s\n%s", codes, one.stderr.String(), other.stderr.String())
	}
	w.exits(0, deploy...)
	s := w.sim.State()
	if w.sent("CreateRole") != 1 || len(s.Roles) != 1 || len(s.Apis) != 1 || len(s.LogGroups) != 1 {
		t.Errorf("CreateRole was sent %d times; the cloud holds %d roles, %d APIs and %d log groups, want one of each", w.sent("CreateRole"),
			len(s.Roles), len(s.Apis), len(s.LogGroups))
	}
	if after := w.status(); after.Lock != nil || len(after.Uncertain) > 0 {
		t.Errorf("at the end: %+v", after)
	}
	w.exits(0, "state", "check")
}

// S33, S34: a process on another machine can lose its lock while it runs. It then sends nothing more, and saves its late answer.
func TestALockTakenUnderALiveProcess(t *testing.T) {
	testtool.Concurrent(t)
	t.Parallel()
	w := newSlowWorld(t)
	p, release := w.waiting("--json")
	held := w.status().Lock
	p.signal(syscall.SIGSTOP)
	host, err := os.Hostname()
	must(t, err)
	key := "checkout/aws/123456789012/eu-west-1/sim-e2e/"
	const checksumSize = 5 // a value without a checksum is accepted
	must(t, editIn(w.path(".reclaim/store.db"), "holds", key, func(b []byte) []byte {
		return bytes.Replace(b[:len(b)-checksumSize], []byte(`"host":"`+host), []byte(`"host":"far-`+host), 1)
	}))
	if far := w.status().Lock; far.Alive != "unknown" {
		t.Fatalf("a process on another machine is %q", far.Alive)
	}
	w.exits(0, "recover", "checkout", "--take-lock", held.RunID, "--yes", "--scope", scope)
	w.exits(0, "deploy", "checkout.yaml", "--yes", "--scope", scope)
	before := w.exits(0, "state", "list", "--json").stdout
	release()
	p.resume(3)
	if after := w.exits(0, "state", "list", "--json").stdout; after != before {
		t.Errorf("it changed records; before:\n%s\nafter:\n%s", before, after)
	}
	if n := w.sent("CreateRole"); n != 1 {
		t.Errorf("CreateRole was sent %d times", n)
	}
}
