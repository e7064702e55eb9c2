//go:build crash

// Package crashtest kills the real program, recovers as a user would, and checks the result in the cloud. It kills at every recorded crash
// point and at random moments. A point that is not reached fails the test; a moment that comes too late is drawn again.
// Neighbouring points whose kills leave the same behind share one recovery.
package crashtest

import (
	"errors"
	"flag"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"sync"
	"testing"
	"time"

	"reclaim/engine/enginetest/testtool"
	"reclaim/engine/model/record"
	"reclaim/engine/model/verdict"
	"reclaim/engine/support/crash"
	"reclaim/providers/awssim"
)

// worlds is the number of shards of a scenario. Recovery mostly waits, so more tests run at once than there are CPUs.
const worlds = 2

// buildProgram returns the path of the program with its crash points.
var buildProgram = sync.OnceValues(func() (string, error) { return testtool.Build("-tags", "crash") })

func TestMain(m *testing.M) {
	flag.Set("test.parallel", "8")
	testtool.Run(m)
}

// scenario is a command to kill, with its setup.
type scenario struct {
	name   string
	before []string // templates deployed first, by name
	stuck  string   // template deployed after them, whose Settings cannot move because a stranger's file is in the way
	failed string   // template deployed after them, whose last resource fails
	team   bool     // the store is a team's
	verb   string   // template to deploy, "destroy", or "rollback" of the last deploy
	// faults leave an uncertain create, for scenarios that kill a recover.
	faults []awssim.Fault
	kill   string // "deploy", "destroy", "rollback" or "recover": which command killPhase
}

var scenarios = []scenario{
	{name: "deploy", verb: "first", kill: "deploy"},
	{name: "update", before: []string{"first"}, verb: "updated", kill: "deploy"},
	{name: "replace", before: []string{"first"}, verb: "replaced", kill: "deploy"},
	{name: "destroy", before: []string{"first"}, verb: "destroy", kill: "destroy"},
	{name: "rollback", before: []string{"first"}, verb: "rollback", kill: "rollback"},
	{name: "rollback of a replacement", before: []string{"first"}, stuck: "moved", verb: "rollback", kill: "rollback"},
	{name: "way back", before: []string{"first"}, failed: "failing", verb: "rollback", kill: "rollback"},
	{name: "way back in a team", before: []string{"first"}, failed: "failing", team: true, verb: "rollback", kill: "rollback"},
	{name: "recover", verb: "first", kill: "recover", faults: []awssim.Fault{
		{Operation: "CreateRole", Kind: awssim.ExecutedUnanswered},
		{Operation: "CreateApi", Kind: awssim.ExecutedUnanswered},
		{Operation: "CreateLogGroup", Kind: awssim.NotExecutedUnanswered},
	}},
}

// prepare runs the setup.
func (w *simWorld) prepare(sc scenario) {
	const simWindow = 600 * time.Millisecond // 30 s at the world's scale
	w.t.Helper()
	if sc.team {
		w.shareStore()
	}
	for _, name := range sc.before {
		w.exits(0, w.verb(name)...)
	}
	if sc.stuck != "" {
		w.stick(sc.stuck)
		w.undoUpdates = true // Only that restores the output with the role's ARN.
	}
	if sc.failed != "" {
		w.exits(1, w.verb(sc.failed)...)
		w.undoUpdates = true
	}
	if sc.kill == "recover" {
		w.strand(sc)
	}
	if len(sc.before) > 0 { // a delete commits once more after the window, so every run must start after it
		time.Sleep(simWindow)
	}
}

// strand leaves creates uncertain by losing their answers.
func (w *simWorld) strand(sc scenario) {
	w.t.Helper()
	for _, f := range sc.faults {
		w.sim.AddFault(f)
	}
	w.exits(3, append(w.verb(sc.verb), "--strict")...)
}

func (w *simWorld) command(sc scenario) []string {
	if sc.kill == "recover" {
		w.use(sc.verb)
		return w.recoverArgs(w.lock())
	}
	return w.verb(sc.verb)
}

// record runs a command to its end and returns the points that it passed.
func (w *world) record(command []string) []string {
	w.t.Helper()
	a := w.reclaim([]string{"RECLAIM_CRASH_RECORD=" + w.path("points")}, command...)
	if a.Exit != 0 && !(command[0] == "recover" && a.Exit == 3) {
		w.t.Fatalf("the uncrashed run ended with %d:\n%s", a.Exit, a.text)
	}
	return w.passed()
}

func (w *world) killAt(point string, command []string) {
	w.t.Helper()
	if a := w.reclaim([]string{"RECLAIM_CRASH_AT=" + point}, command...); !a.killed {
		w.t.Fatalf("the run was not killed at %s:\n%s", point, a.text)
	}
}

// tally counts the kills, to check that none is missing.
type tally struct {
	mu    sync.Mutex
	kills map[string]int      // by scenario
	kinds map[crash.Point]int // by kind of point
	asked int                 // kills that needed a user's decision
}

var total = tally{kills: map[string]int{}, kinds: map[crash.Point]int{}}

func (c *tally) add(scenario, point string) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.kills[scenario]++
	kind, _, _ := strings.Cut(point, "@")
	c.kinds[crash.Point(kind)]++
}

func (c *tally) ask() {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.asked++
}

func TestEveryPoint(t *testing.T) {
	t.Parallel()
	began := time.Now()
	t.Run("scenarios", func(t *testing.T) {
		for _, sc := range scenarios {
			t.Run(sc.name, func(t *testing.T) {
				t.Parallel()
				killEverywhere(t, sc)
			})
		}
	})
	for _, k := range crash.Points() {
		if total.kinds[k] == 0 && !t.Failed() {
			t.Errorf("no kill at any point of kind %q: it is never passed", k)
		}
	}
	if total.kills["deploy"] > 0 && total.asked == 0 && !t.Failed() {
		t.Error("no kill of a deploy left anything to an operator")
	}
	t.Logf("kills by scenario %v, by kind of point %v, left to an operator %d, in %s",
		total.kills, total.kinds, total.asked, time.Since(began).Round(time.Second))
}

// killEverywhere records a scenario's points and shards them over identical worlds.
func killEverywhere(t *testing.T, sc scenario) {
	w := newSimWorld(t)
	w.prepare(sc)
	points := w.record(w.command(sc))
	if len(points) < 10 {
		t.Fatalf("only %d points were recorded: %v", len(points), points)
	}
	n := 0
	for part := range slices.Chunk(points, (len(points)+worlds-1)/worlds) {
		n++
		t.Run(fmt.Sprintf("world %d", n), func(t *testing.T) {
			t.Parallel()
			killAtEach(t, sc, part)
		})
	}
}

func killAtEach(t *testing.T, sc scenario, points []string) {
	w := newSimWorld(t)
	w.prepare(sc)
	start := t.TempDir()
	w.save(start)
	for _, p := range points {
		ok := t.Run(p, func(t *testing.T) {
			w.t = t
			defer func() { w.t = nil }()
			w.restore(start)
			isNew := w.killAnew(p, w.command(sc))
			total.add(sc.name, p)
			w.wantIntentBeforeCall(p)
			if !isNew {
				return
			}
			w.recoverAsking()
			if sc.verb == "rollback" {
				w.finishRollback(sc)
			} else {
				w.finish(sc.verb)
			}
		})
		if !ok {
			return // one failure per world is enough
		}
	}
}

// recoverAsking checks that an undecidable create exits with 3 and is not resent.
func (w *simWorld) recoverAsking() {
	w.t.Helper()
	unknown := ""
	for _, r := range w.records() {
		assigned := r.Type == "AWS::ApiGatewayV2::Api" || r.Type == "AWS::ApiGatewayV2::Integration"
		if last := r.Intent.Last(); assigned && r.Status == record.Creating && last != nil &&
			last.MaybeExecuted() && len(w.cloud.made(w.t, r.ID)) == 0 {
			unknown = r.ID
		}
	}
	a, created := w.recoverAlone()
	if unknown != "" {
		total.ask()
		if a.Exit != 3 || created != 0 {
			w.t.Fatalf("the create of %s may have been executed, and recover ended with %d, want 3, after %d creates by itself:\n%s",
				unknown, a.Exit, created, a.text)
		}
	}
	w.decide(a, created)
}

// wantIntentBeforeCall checks that a call is on disk before it is sent, a create as the newest generation's last attempt (S6).
func (w *simWorld) wantIntentBeforeCall(point string) {
	w.t.Helper()
	kind, rest, _ := strings.Cut(point, "@")
	id, n, _ := strings.Cut(rest, "#")
	if crash.Point(kind) != crash.BeforeSend {
		return
	}
	var calls []record.Step // recorded by the killed run, one per call
	w.reads(func(v record.View, of record.StackID) error {
		lock, _, lockErr := v.Lock(of)
		steps, err := v.Steps(of, 0, 0)
		for _, s := range steps {
			create := s.Name == record.StepCreating(id, s.Gen) && s.Detail == ""
			if s.ID == id && s.RunID == lock.RunID && (create || strings.HasSuffix(s.Name, ":before")) {
				calls = append(calls, s)
			}
		}
		return errors.Join(lockErr, err)
	})
	if strconv.Itoa(len(calls)) != n {
		w.t.Fatalf("killed at %s, and %d calls for %s are on disk: %+v", point, len(calls), id, calls)
	}
	last := calls[len(calls)-1]
	if last.Name != record.StepCreating(id, last.Gen) {
		return
	}
	var newest record.Record
	for _, r := range w.records() {
		if r.ID == id && r.Gen > newest.Gen {
			newest = r
		}
	}
	if newest.Gen != last.Gen || newest.Status != record.Creating || newest.Intent.Last() == nil || newest.Intent.Last().Outcome != verdict.Sent {
		w.t.Fatalf("killed at %s, and the newest record of %s does not say that its create is under way: %+v", point, id, newest)
	}
}

// killAtPoints kills a command at each of its points whose name has a text in it, each time in the world as it is now.
func (w *simWorld) killAtPoints(text string, command []string, then func(point string)) {
	w.t.Helper()
	start := w.t.TempDir()
	w.save(start)
	points := slices.DeleteFunc(w.record(command), func(p string) bool { return !strings.Contains(p, text) })
	if w.t.Log(points); len(points) < 4 {
		w.t.Fatal("too few points")
	}
	continued := 0
	for _, point := range points {
		w.restore(start)
		if w.killAnew(point, command) {
			then(point)
			continued++
		}
	}
	testtool.WantPlayed(w.t, "distinct kills", continued, 2)
}
