//go:build crash

package crashtest

import (
	"flag"
	"fmt"
	"math/rand/v2"
	"os"
	"regexp"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"reclaim/engine/deploy"
	"reclaim/engine/enginetest/network"
	"reclaim/providers/awssim"
	"reclaim/providers/providertest"
)

var livesWanted = flag.Int("lives", 4, "of the CDK network on the simulated cloud; moto and ministack each get a twentieth, rounded down")

const (
	livesScale = 0.05
	// lateReads is how long the simulated cloud's reads miss a new object, before livesScale.
	lateReads = 5 * time.Second
	// maxRuns is how often a pipeline repeats its command after a kill. A plan that had to wait for a late read cannot approve what follows.
	maxRuns = 3
)

// TestLivesOfANetwork deploys, updates and destroys the app of testdata/vpc, and kills each of these at a drawn call. The same command
// with --resume must finish the work: no decision, no further approval. The cloud must then have each object exactly once.
func TestLivesOfANetwork(t *testing.T) {
	t.Logf("repeat with: -seed %d -lives %d", *killSeed, *livesWanted)
	t.Run("simulated", func(t *testing.T) {
		var clouds []*providertest.Backend
		for range min(*livesWanted, 8) { // Most of a life is waiting.
			clouds = append(clouds, lateCloud(t))
		}
		liveOn(t, *livesWanted, clouds...)
	})
	if each := *livesWanted / 20; each > 0 {
		t.Run("moto", func(t *testing.T) { liveOn(t, each, providertest.Moto(t)) })
		t.Run("ministack", func(t *testing.T) { liveOn(t, each, providertest.Ministack(t)) })
	}
}

// lateCloud starts a simulated cloud whose reads lag.
func lateCloud(t *testing.T) *providertest.Backend {
	sim, err := awssim.New(awssim.Config{Scale: livesScale, Pessimistic: *pessimistic,
		Lag: map[string]time.Duration{"ec2": lateReads, "iam": lateReads}})
	must(t, err)
	t.Cleanup(func() { sim.Close() })
	url, err := sim.Listen("127.0.0.1:0")
	must(t, err)
	return &providertest.Backend{URL: url, Session: providertest.OpenAt(t, url)}
}

// lifeCount is what the lives on one kind of cloud have come to.
type lifeCount struct{ begun, passed, kills, repeats atomic.Int64 }

// liveOn shares lives among clouds. Each life leaves its cloud as it found it, so a cloud is given up after a failure.
func liveOn(t *testing.T, lives int, clouds ...*providertest.Backend) {
	var count lifeCount
	var workers sync.WaitGroup
	for _, b := range clouds {
		scope, err := b.Session.Verify(t.Context())
		must(t, err)
		scope.Endpoint = "" // Each life calls its own proxy.
		census := openEmulator(t, b)
		workers.Go(func() {
			for n := count.begun.Add(1); n <= int64(lives); n = count.begun.Add(1) {
				passed := t.Run(fmt.Sprint("life ", n), func(t *testing.T) {
					l := &networkLife{count: &count, dice: rand.New(rand.NewPCG(*killSeed, uint64(n)))}
					proxy, err := network.Start(b.URL, l.carry)
					must(t, err)
					defer proxy.Close()
					l.networkWorld = newNetworkWorld(t, &providertest.Backend{URL: proxy.URL}, scope.String(), census)
					if b.Name == "ministack" {
						l.dropDefaultRulesDescription()
					}
					l.live()
				})
				if !passed {
					return
				}
				count.passed.Add(1)
			}
		})
	}
	workers.Wait()
	t.Logf("%d of %d lives ended without a person, after %d kills; %d commands had to be repeated once more",
		count.passed.Load(), lives, count.kills.Load(), count.repeats.Load())
}

// networkLife is one life. All its calls pass through carry.
type networkLife struct {
	*networkWorld
	count *lifeCount
	dice  *rand.Rand

	mu        sync.Mutex
	victim    *os.Process
	callsLeft int  // until the kill
	delivers  bool // the call at which the victim dies reaches the cloud
}

func (l *networkLife) live() {
	// The numbers are a little below the changing calls of each command, so that no kill comes too late.
	l.killAndResume(l.deploy("first"), 36)
	l.wantRelease("first", networkOf(4, 80, 5432))
	l.killAndResume(l.deploy("second"), 20)
	l.wantRelease("second", networkOf(6, 443, 3306))
	l.killAndResume(l.destroy(), 34)
	l.awaitReads()
	l.wantCloud(map[string]int{})
	if left := l.records(); len(left) > 0 {
		l.t.Errorf("%d records are left, such as %s", len(left), left[0].ID)
	}
}

// dropDefaultRulesDescription edits both releases for ministack, which cannot change a rule's description.
// A group that is killed right after its create still has EC2's default rule, which would only get the CDK's description.
func (l *networkLife) dropDefaultRulesDescription() {
	description := regexp.MustCompile(`"Description": *"Allow all outbound traffic by default",`)
	for _, release := range []string{"first", "second"} {
		path := l.path("stack/out/" + release + "/" + stack + ".template.json")
		text, err := os.ReadFile(path)
		must(l.t, err)
		must(l.t, os.WriteFile(path, description.ReplaceAll(text, nil), 0o644))
	}
}

func (l *networkLife) awaitReads() { time.Sleep(time.Duration(livesScale * float64(lateReads))) }

func (l *networkLife) wantRelease(release string, want map[string]int) {
	l.t.Helper()
	l.awaitReads()
	l.wantCloud(want)
	l.exits(0, "plan", "out/"+release, "--detailed-exitcode")
}

// killAndResume kills a command at one of its first calls, and repeats it as a pipeline would.
func (l *networkLife) killAndResume(command []string, calls int) {
	l.t.Helper()
	l.mu.Lock()
	killed := l.start(nil, command...)
	l.victim = killed.cmd.Process
	l.callsLeft = 1 + l.dice.IntN(calls)
	l.delivers = l.dice.IntN(2) == 0
	l.mu.Unlock()
	if a := killed.wait(); !a.killed {
		l.t.Fatalf("the run ended before its kill:\n%s", a.text)
	}
	l.count.kills.Add(1)
	for n := 1; ; n++ {
		a := l.reclaim(nil, append(command, "--resume")...)
		switch {
		case a.Exit == 0:
			return
		case a.Exit != deploy.ExitBlocked || n == maxRuns:
			l.t.Fatalf("run %d after the kill ended with %d:\n%s", n, a.Exit, a.text)
		}
		l.t.Logf("run %d after the kill stopped: %s", n, a.Problems)
		l.count.repeats.Add(1)
	}
}

// carry delivers each changing call, and kills the program at the drawn one. The calls beside that one are cut off wherever they are.
func (l *networkLife) carry(call *network.Call) {
	l.mu.Lock()
	l.callsLeft--
	victim, due, delivers := l.victim, l.callsLeft == 0, l.delivers
	l.mu.Unlock()
	if due && delivers {
		call.Deliver()
	}
	switch {
	case due:
		victim.Kill()
	case !call.SenderIsGone():
		call.Deliver()
	}
}
