//go:build crash

package crashtest

import (
	"cmp"
	"flag"
	"fmt"
	"maps"
	"math/rand/v2"
	"os"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"reclaim/engine/enginetest/testtool"
	"reclaim/engine/model/record"
)

var (
	killsWanted = flag.Int("kills", 100,
		"kills: a fifth of them against moto, of which the first twenty at moments spread over a deploy; the others at drawn moments")
	killSeed = flag.Uint64("seed", testtool.Seed(), "of the moments; RAPID_SEED sets the default")

	pessimistic = flag.Bool("pessimistic", false, "run the random kills and the lives of a network on a pessimistic simulated cloud")
)

// phase is one run in the life of a stack, killed at a drawn moment.
type phase struct {
	verb string // as world.verb takes it
	name string
	// replaces lists the kinds that the command deletes, or all.
	replaces []string
	all      bool
	fresh    bool // the stack is deployed first, uncrashed
}

// life lists a stack's phases in order.
var life = []phase{
	{verb: "first", name: "deploy"},
	{verb: "updated", name: "update"},
	{verb: "replaced", name: "replace", replaces: []string{"role", "attachment", "log group", "permission"}},
	{verb: "destroy", name: "destroy", all: true},
	{verb: "rollback", name: "roll back", all: true, fresh: true},
}

// kill is the outcome of one kill.
type kill struct {
	phase    string
	fraction float64 // of the measured run
	point    string  // kind of the crash point passed last
	// uncertain are the creates that were sent, or about to be, and not acknowledged: "api executed", "role not executed".
	uncertain []string
}

// damage lists untracked, duplicated or wrongly deleted objects, and changed objects of strangers.
type damage struct{ lost, doubled, touched, deleted int }

// killLog collects a test's kills.
type killLog struct {
	mu     sync.Mutex
	want   int
	lives  int // begun
	kills  []kill
	missed map[string]int // by phase: the run had ended, or had not begun
	found  damage
}

// next gives a life's number, until there are enough kills.
func (s *killLog) next() (n int, more bool) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.lives++
	return s.lives, len(s.kills) < s.want
}

func (s *killLog) add(k kill) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.kills = append(s.kills, k)
}

func (s *killLog) miss(phase string) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.missed[phase]++
}

func (s *killLog) addDamage(d damage) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.found.lost += d.lost
	s.found.doubled += d.doubled
	s.found.touched += d.touched
	s.found.deleted += d.deleted
}

// spread is the number of kills of a deploy on moto.
const spread = 20

// TestKills kills at fractions of a measured run, so requests are in flight. A kill counts only while the process has the lock. The seed
// fixes the fractions, not the timing.
func TestKills(t *testing.T) {
	seed := *killSeed
	t.Logf("repeat with: -seed %d -kills %d", seed, *killsWanted)
	onMoto := max(*killsWanted/5, spread)
	t.Run("moto", func(t *testing.T) {
		var clouds []func(*testing.T) *world
		for range 2 {
			clouds = append(clouds, startMotoCloud(t).world)
		}
		t.Run("spread", func(t *testing.T) { killDeploys(t, clouds) })
		if onMoto > spread {
			t.Run("drawn", func(t *testing.T) { killLives(t, seed, onMoto-spread, clouds) })
		}
	})
	t.Run("simulated", func(t *testing.T) {
		killLives(t, seed, *killsWanted-onMoto, slices.Repeat([]func(*testing.T) *world{slowSim}, 5))
	})
}

// killDeploys kills a deploy at each of the spread moments, recovers it, and destroys it to nothing.
func killDeploys(t *testing.T, clouds []func(*testing.T) *world) {
	began := time.Now()
	s := &killLog{want: spread, missed: map[string]int{}}
	t.Run("lives", func(t *testing.T) {
		for i, open := range clouds {
			t.Run(fmt.Sprintf("worker %d", i+1), func(t *testing.T) {
				t.Parallel()
				measured := open(t)
				took := measured.measure(life[0])
				measured.finish("destroy")
				for n := i; n < spread; {
					t.Run(fmt.Sprintf("moment %d", n+1), func(t *testing.T) {
						w, fraction := open(t), (float64(n)+0.5)/spread
						if ended := s.killPhase(w, life[0], fraction, time.Duration(fraction*float64(took))); ended > 0 {
							took = ended // faster than measured: retry
						} else {
							n += len(clouds)
						}
						w.finish("destroy")
					})
					if t.Failed() {
						return
					}
				}
			})
		}
	})
	s.report(t, life[:1], time.Since(began))
}

// killLives runs one worker per cloud until there are enough kills.
func killLives(t *testing.T, seed uint64, want int, clouds []func(*testing.T) *world) {
	began := time.Now()
	s := &killLog{want: want, missed: map[string]int{}}
	t.Run("lives", func(t *testing.T) {
		for i, open := range clouds {
			t.Run(fmt.Sprintf("worker %d", i+1), func(t *testing.T) {
				t.Parallel()
				s.work(t, seed, open)
			})
		}
	})
	s.report(t, life, time.Since(began))
}

// slowSim is a simulated cloud with network latency.
func slowSim(t *testing.T) *world {
	w := newSimWorld(t)
	if *pessimistic {
		must(t, w.sim.Close())
		w.isPessimistic = true
		w.openCloud()
	}
	c := w.cloud.(*simCloud)
	c.at = withLatency(t, c.at, time.Millisecond, 4*time.Millisecond)
	w.scale, w.parallel = "0.03", "4"
	return w.world
}

// work repeats the stack's life cycle. The first pass only measures.
func (s *killLog) work(t *testing.T, seed uint64, open func(*testing.T) *world) {
	took := map[string]time.Duration{}
	t.Run("measured", func(t *testing.T) {
		w := open(t)
		for _, p := range life {
			took[p.name] = w.measure(p)
		}
	})
	for !t.Failed() { // one failure per worker is enough
		n, more := s.next()
		if !more {
			return
		}
		t.Run(fmt.Sprintf("life %d", n), func(t *testing.T) {
			w := open(t)
			for i, p := range life {
				fraction := rand.New(rand.NewPCG(seed, uint64(n*len(life)+i))).Float64()
				if ended := s.killPhase(w, p, fraction, time.Duration(fraction*float64(took[p.name]))); ended > 0 {
					took[p.name] = ended // faster than measured
				}
				if t.Failed() {
					return
				}
			}
		})
	}
}

// measure runs a phase and returns how long it had the lock.
func (w *world) measure(p phase) time.Duration {
	w.t.Helper()
	w.prepareFor(p)
	r, began := w.begin(p.verb)
	a := r.wait()
	took := w.lasted(began)
	if a.Exit != 0 {
		w.t.Fatalf("the uncrashed run ended with %d:\n%s", a.Exit, a.text)
	}
	return took
}

// lasted is the time from locking to the last crash point.
func (w *world) lasted(began time.Time) time.Duration {
	w.t.Helper()
	last, err := os.Stat(w.path("points"))
	must(w.t, err)
	return last.ModTime().Sub(began)
}

func (w *world) prepareFor(p phase) {
	w.t.Helper()
	if p.fresh {
		w.rerun("first")
	}
}

// begin starts a command and waits until it has the lock or has exited.
func (w *world) begin(verb string) (*run, time.Time) {
	w.t.Helper()
	const patience = 5 * time.Minute // It only ends a hang. moto loads each service at its first call.
	must(w.t, os.RemoveAll(w.path("points")))
	r := w.start([]string{"RECLAIM_CRASH_RECORD=" + w.path("points")}, w.verb(verb)...)
	for deadline := time.Now().Add(patience); time.Now().Before(deadline); time.Sleep(time.Millisecond) {
		if len(w.passed()) > 0 { // the first point is taking the lock
			return r, time.Now()
		}
	}
	r.cmd.Process.Kill()
	w.t.Fatalf("the run did not begin within %s:\n%s", patience, r.wait().text)
	return nil, time.Time{}
}

// passed are the points that the recorded run has passed so far.
func (w *world) passed() []string {
	b, _ := os.ReadFile(w.path("points"))
	return strings.Fields(string(b))
}

// killPhase kills a phase after a delay, recovers and checks the cloud. If the run ended first, it returns its duration.
func (s *killLog) killPhase(w *world, p phase, fraction float64, after time.Duration) (ended time.Duration) {
	w.t.Helper()
	w.prepareFor(p)
	there := w.cloud.objects(w.t)
	r, began := w.begin(p.verb)
	time.Sleep(time.Until(began.Add(after)))
	r.cmd.Process.Kill()
	killed := r.wait().killed
	there = append(there, w.cloud.objects(w.t)...)
	if records, lock := w.status(); killed && lock != nil {
		points := w.passed()
		point, _, _ := strings.Cut(points[len(points)-1], "@")
		k := kill{phase: p.name, fraction: fraction, point: point, uncertain: uncertain(records, there)}
		w.t.Logf("%s killed at %.2f, %s after its lock, last at %s: %q", p.name, fraction, after.Round(time.Millisecond), point, k.uncertain)
		s.add(k)
	} else {
		s.miss(p.name)
		ended = max(w.lasted(began), after/2, time.Millisecond) // on a busy machine, the test may see the start after the end
	}
	w.recover()
	w.rerun(p.verb)
	d := w.damage(p, there)
	s.addDamage(d)
	if d != (damage{}) {
		w.t.Errorf("%s killed at %.2f: %+v\nthe cloud held %v\nand holds      %v", p.name, fraction, d, there, w.cloud.objects(w.t))
		return ended
	}
	w.wantEnd(p.verb)
	return ended
}

// damage compares the cloud with its earlier state.
func (w *world) damage(p phase, there []object) (d damage) {
	w.t.Helper()
	now := w.cloud.objects(w.t)
	recorded := map[string]bool{}
	for _, r := range w.records() {
		recorded[r.Physical] = true
	}
	have, may := map[string]int{}, map[string]int{}
	if !p.all {
		for _, kind := range w.cloud.whole() {
			may[kind]++
		}
	}
	for _, o := range now {
		if have[o.kind]++; have[o.kind] > may[o.kind] {
			d.doubled++
		}
		if !recorded[o.physical] {
			d.lost++
		}
	}
	slices.SortFunc(there, func(a, b object) int { return cmp.Compare(a.physical, b.physical) })
	for _, o := range slices.Compact(there) {
		if !p.all && !slices.Contains(p.replaces, o.kind) && !slices.Contains(now, o) {
			d.deleted++
		}
	}
	if w.cloud.touched(w.t) != "" {
		d.touched++
	}
	return d
}

// uncertain reports which unacknowledged creates were executed.
func uncertain(records []record.Record, held []object) []string {
	of := map[string]string{"AWS::IAM::Role": "role", "AWS::Logs::LogGroup": "log group",
		"AWS::ApiGatewayV2::Api": "api", "AWS::Lambda::Function": "function",
		"AWS::Events::Rule": "rule", "AWS::DynamoDB::Table": "table", "AWS::ApiGatewayV2::Integration": "integration"}
	have := kinds(held)
	var out []string
	for _, r := range records {
		kind := of[r.Type]
		switch {
		case kind == "" || r.Status != record.Creating:
		case slices.Contains(have, kind):
			out = append(out, kind+" executed")
		default:
			out = append(out, kind+" not executed")
		}
	}
	return out
}

// report logs the results and fails if a phase had no kill.
func (s *killLog) report(t *testing.T, among []phase, took time.Duration) {
	phases, points, unsure := map[string]int{}, map[string]int{}, map[string]int{}
	for _, k := range s.kills {
		phases[fmt.Sprintf("%s, tenth %d", k.phase, int(k.fraction*10)+1)]++
		points[k.point]++
		for _, u := range k.uncertain {
			unsure[u]++
		}
	}
	t.Logf("%d kills in %s; not counted, because the run was not under way: %v\n"+
		"by phase and tenth of its run:\n%sby the last point passed:\n%screates left uncertain:\n%s",
		len(s.kills), took.Round(time.Second), s.missed, histogram(phases), histogram(points), histogram(unsure))
	t.Logf("asked of the cloud: %d lost, %d doubled, %d of a stranger touched, %d wrongly deleted",
		s.found.lost, s.found.doubled, s.found.touched, s.found.deleted)
	if t.Failed() {
		return
	}
	if len(s.kills) < s.want {
		t.Errorf("%d kills, want %d", len(s.kills), s.want)
	}
	for _, p := range among {
		if n := slices.IndexFunc(s.kills, func(k kill) bool { return k.phase == p.name }); n < 0 && s.want >= 2*len(among) {
			t.Errorf("no kill came while the program was to %s", p.name)
		}
	}
}

func histogram(n map[string]int) string {
	var b strings.Builder
	for _, k := range slices.Sorted(maps.Keys(n)) {
		fmt.Fprintf(&b, "  %-28s %4d %s\n", k, n[k], strings.Repeat("#", min(n[k], 60)))
	}
	return b.String()
}
