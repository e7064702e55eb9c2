package e2e

import (
	"bytes"
	"fmt"
	"strings"
	"testing"

	"reclaim/engine/enginetest/testtool"
	"reclaim/ui/cli"
)

func TestARunIsFollowedFromAnotherProcess(t *testing.T) {
	testtool.Concurrent(t)
	t.Parallel()
	w := newWorld(t)
	p, release := w.waiting()
	var shown result
	w.until("status says what is under way", func() bool { // events are written a few times a second
		shown = w.exits(0, "status", "checkout")
		return strings.Contains(shown.stdout, "CheckoutRole: creating (")
	})
	wants(t, "status", shown.stdout, "progress", " of 4 ", "under way", "CheckoutRole: creating (", "reclaim status checkout --follow")
	if strings.Contains(shown.stdout, "uncertain") {
		t.Errorf("what a living run works on is called uncertain:\n%s", shown.stdout)
	}
	var list []struct {
		Progress struct {
			Total    int
			UnderWay []struct{ ID, Phase string }
			Ended    bool
		}
	}
	w.exits(0, "status", "checkout", "--json").decode(t, &list)
	if pr := list[0].Progress; pr.Total != 4 || len(pr.UnderWay) == 0 || pr.Ended {
		t.Errorf("status --json says %+v", pr)
	}
	f := w.start("status", "checkout", "--follow")
	w.until("the follower shows the run", func() bool { return strings.Contains(f.stdout.String(), "4 resources, run e-") })
	if strings.Contains(f.stdout.String(), "CheckoutRole") {
		t.Errorf("the role was shown as done:\n%s", f.stdout.String())
	}
	release()
	w.until("the follower shows the role", func() bool { return strings.Contains(f.stdout.String(), "CheckoutRole") })
	if code := p.wait(); code != 0 {
		t.Fatalf("deploy: exit %d\n%s", code, p.stderr.String())
	}
	if r := f.result(); r.code != 0 || !strings.Contains(r.stdout, "4 done (exit 0)") {
		t.Errorf("the follower exits %d:\n%s%s", r.code, r.stdout, r.stderr)
	}
	wants(t, "status afterwards", w.exits(0, "status", "checkout", "--follow").stdout, "not locked")
}

func TestARunIsWatchedByLines(t *testing.T) {
	testtool.Concurrent(t)
	t.Parallel()
	w := newWorld(t)
	p, release := w.waiting()
	a, stdout, stderr := inDir(w.dir)
	a.Terminal = cli.Terminal{In: true, Out: true, Width: 80}
	a.Stdin = strings.NewReader("1\n9\nb\n")
	a.Stdout = writer(func(b []byte) (int, error) {
		if bytes.Contains(b, []byte("4 resources, run e-")) { // the run must not end before it is watched
			release()
		}
		return stdout.Write(b)
	})
	if code := a.Run(t.Context(), []string{"--plain", "--no-color"}); code != 0 {
		t.Errorf("exit %d", code)
	}
	wants(t, "the lines", stdout.String()+stderr.String(), "9. watch", "4 resources, run e-", "CheckoutRole", "4 done (exit 0)")
	if code := p.wait(); code != 0 {
		t.Errorf("deploy: exit %d\n%s", code, p.stderr.String())
	}
}

func TestFollowingARunThatIsKilledSaysSo(t *testing.T) {
	testtool.Concurrent(t)
	t.Parallel()
	w := newWorld(t)
	p, _ := w.waiting()
	f := w.start("status", "checkout", "--follow")
	w.until("the follower shows the run", func() bool { return strings.Contains(f.stdout.String(), "run e-") })
	w.until("the create is on disk", func() bool { // events are written a few times a second
		return strings.Contains(w.exits(0, "status").stdout, "under way  CheckoutRole: creating (")
	})
	p.kill()
	r := f.result()
	if r.code != 0 {
		t.Errorf("exit %d", r.code)
	}
	wants(t, "the follower", r.stdout, "lock", "--take-lock e-")
	wants(t, "status", w.exits(0, "status").stdout, "under way  CheckoutRole: creating (")
}

// A log without a terminal has a bounded number of lines, however many resources there are.
func TestTheLogOfALargeDeployIsBounded(t *testing.T) {
	testtool.Concurrent(t)
	t.Parallel()
	w := newWorld(t)
	var stack strings.Builder
	stack.WriteString("Parameters: {Mode: {Type: String, Default: '0644'}}\nResources:\n")
	for i := range 1000 {
		fmt.Fprintf(&stack, "  F%04d: {Type: Std::FS::File, Properties: {Path: ./out/%d, Content: x, Mode: !Ref Mode}}\n", i, i)
	}
	w.file("many.yaml", stack.String())
	for _, args := range [][]string{{"deploy", "many.yaml", "--yes"}, {"deploy", "many.yaml", "--yes", "--parameters", "Mode=0600"}} {
		r := w.exits(0, args...)
		if n := strings.Count(r.stdout+r.stderr, "\n"); n > 800 || !strings.Contains(r.stdout, "1000 done") {
			t.Errorf("%v prints %d lines", args, n)
		}
	}
	r := w.exits(4, "deploy", "many.yaml", "--stack", "other", "--yes")
	if n := strings.Count(r.stdout+r.stderr, "\n"); n > 800 {
		t.Errorf("1,000 foreign files are %d lines", n)
	}
}
