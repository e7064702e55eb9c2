// Package explore_test runs the engine through every schedule of what may go wrong, on a fake clock, a fake cloud and the real
// store.
//
// Its one rule: whatever could go another way is a choice, and a schedule is its choices.
package explore_test

import (
	"crypto/sha256"
	"encoding/json"
	"errors"
	"flag"
	"fmt"
	"maps"
	"os"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"sync/atomic"
	"testing"
	"time"
)

var (
	faults = flag.Int("faults", 1, "how many faults may happen in one schedule of the exhaustive part")
	hunt   = flag.String("hunt", "", "file for the number of schedules run: until something breaks; first those of the scenarios that -scenario names")
	long   = flag.Duration("for", 0, "how long the exhaustive part may take; 0: to the end")
	names  = flag.String("scenario", quick, "regular expression of the scenarios to run")
)

// Each run keeps to a folder of its own, also for what a store writes elsewhere when it cannot write to its own.
func TestMain(m *testing.M) {
	dir, err := os.MkdirTemp("", "explore-")
	if err == nil {
		err = os.Setenv("TMPDIR", dir)
	}
	if err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
	code := m.Run()
	os.RemoveAll(dir)
	os.Exit(code)
}

var errTime = errors.New("the time is over")

// What is wrong with the explorer, or with the machine, and not with the program.
const (
	endless = "it does not end" // a hunt panics with it when a schedule takes more than a minute
	another = "the run is not the same again"
)

func broken(x *run) error {
	return errors.New(strings.Join(x.wrong, "\n") + "\n\n" + strings.Join(x.trace, "\n"))
}

// explorer goes through the schedules of one scenario.
type explorer struct {
	scenario
	from      *world
	level     [][]int          // choices of the schedules to run, in each of which equally many things happen
	next      [][]int          // the same of those with one more
	visited   map[[32]byte]int // places between two processes, and how many faults could still happen there
	schedules int
}

// once runs one schedule.
func (e *explorer) once(c choices) (*run, error) {
	x, err := e.from.open(c)
	if err != nil {
		return nil, err
	}
	defer x.close()
	mine := map[[32]byte]bool{}
	e.play(x, func(at string) bool {
		if !x.fresh() || x.asleep != nil || e.visited == nil {
			return false
		}
		place := x.place(at)
		if left, been := e.visited[place]; been && left >= x.budget && !mine[place] {
			return true
		}
		e.visited[place], mine[place] = max(x.budget, e.visited[place]), true
		return false
	})
	if x.lost != "" {
		x.broken(another+": %s", x.lost)
	}
	e.schedules++
	return x, nil
}

// turn runs at most n of the schedules in which level things happen, and returns the first that breaks something. What can happen
// besides is for the next level.
func (e *explorer) turn(n int, until time.Time) (*run, error) {
	for ; n > 0 && len(e.level) > 0; n-- {
		if !until.IsZero() && time.Now().After(until) {
			return nil, errTime
		}
		prefix := e.level[0]
		e.level = e.level[1:]
		x, err := e.once(choices{prefix: prefix, budget: *faults})
		if err != nil || len(x.wrong) > 0 {
			return x, err
		}
		e.next = append(e.next, x.beside()...)
	}
	return nil, nil
}

// deeper goes on to the schedules in which one thing more happens; false when there are none.
func (e *explorer) deeper() bool {
	e.level, e.next = e.next, nil
	return len(e.level) > 0
}

// place is what the rest of a schedule depends on: state, cloud and what is under way, with names, IDs and times that mean the
// same made the same.
func (x *run) place(at string) [32]byte {
	var b strings.Builder
	say := func(v any) {
		raw, err := json.Marshal(v)
		if err != nil {
			x.broken("%v", err)
		}
		b.Write(raw)
		b.WriteByte('\n')
	}
	s := x.state()
	s.Records, s.Tombs = slices.Clone(s.Records), slices.Concat(s.Tombs, s.Unconfirmed)
	for i := range s.Records {
		s.Records[i].Rev, s.Records[i].Seq, s.Records[i].UpdatedAt = 0, 0, time.Time{}
	}
	for i := range s.Tombs {
		s.Tombs[i].Seq = 0
	}
	say(at)
	say(x.text.String())
	say(s.Records)
	say(s.Tombs)
	say(s.Hold != nil)
	say(x.evidence())
	for _, o := range x.cloud.objects {
		fmt.Fprintln(&b, o.typ, o.id, o.stranger, o.nonce, o.forID, o.maker, o.late, o.tampered, o.failed, o.blocked > 0, o.survived, o.cameBack, o.made.UTC().Format(time.RFC3339Nano))
		for _, v := range o.versions {
			fmt.Fprintln(&b, v.params, v.tags, v.gone, v.stranger, v.shown.After(x.clock.now))
		}
	}
	for _, r := range x.cloud.requests {
		fmt.Fprintln(&b, r.name, r.token, r.state, r.how, r.at.UTC().Format(time.RFC3339Nano))
	}
	for _, d := range x.clock.due {
		fmt.Fprintln(&b, "due", d.at.Sub(x.clock.now).Truncate(time.Minute))
	}
	for _, nonce := range slices.Sorted(maps.Keys(x.owed)) {
		fmt.Fprintln(&b, "owed", nonce, x.owed[nonce].dead)
	}
	fmt.Fprintln(&b, len(x.late), x.adopt, x.risked, x.gaveUp, x.unwanted, x.tried, x.hasty, x.back)
	return sha256.Sum256([]byte(x.alike(b.String())))
}

var varying = regexp.MustCompile(`\d{4}-\d\d-\d\dT[0-9:.]+Z|[0-9a-f]{8,}|\b(?:request|Key|Group|Named|Upsert|Token|Queue|Assigned|Natural|Child)-\d+\b`)

// alike replaces what is random or counted by the order in which it first stands, and times by how long ago they were.
func (x *run) alike(text string) string {
	first := map[string]string{}
	return varying.ReplaceAllStringFunc(text, func(s string) string {
		if at, err := time.Parse(time.RFC3339Nano, s); err == nil {
			for _, age := range []time.Duration{0, window, callTime, 90 * time.Second, 5 * time.Minute, 50 * time.Minute, requestLife} {
				if x.clock.now.Sub(at) <= age {
					return "at most " + age.String()
				}
			}
			return "long ago"
		}
		if first[s] == "" {
			first[s] = fmt.Sprintf("#%d", len(first))
		}
		return first[s]
	})
}

// quick are the scenarios of the ordinary test: each type, each verb and each shape once.
const quick = "^(Named/replace|Generated/create|Upsert/(create|replace)|(Token|Queue|Jobs|Key|Group)/create|Assigned/(create|destroy|stale)|Natural/update|two/(parent and child|replacement|rolled)|three/parent)"

// Every schedule of the scenarios, with at most as many faults as -faults says: in the test one, in make explore two. Those in
// which less happens come first.
func TestEverySchedule(t *testing.T) {
	only := regexp.MustCompile(*names)
	if racing && *names == quick {
		only = regexp.MustCompile("^two/parent and child")
	}
	all := explorers(t, only)
	var until time.Time
	if *long > 0 {
		until = time.Now().Add(*long)
	}
	var total atomic.Int64
	for level, more := 0, true; more && !t.Failed(); level++ {
		t.Run(fmt.Sprintf("%d things happen", level), func(t *testing.T) {
			for _, e := range all {
				if len(e.level) == 0 {
					continue
				}
				t.Run(e.name, func(t *testing.T) {
					t.Parallel()
					n, start := len(e.level), time.Now()
					x, err := e.turn(n, until)
					total.Add(int64(n - len(e.level)))
					if errors.Is(err, errTime) {
						t.Skipf("the time is over; %d of %d schedules are left", len(e.level), n)
					}
					if err != nil {
						t.Fatal(err)
					}
					if x != nil {
						t.Fatalf("%v\n\nthe schedule:\n%v", broken(x), &x.choices)
					}
					t.Logf("%d schedules, %v each", n, time.Since(start)/time.Duration(n))
				})
			}
		})
		more = false
		for _, e := range all {
			if len(e.level) == 0 {
				more = e.deeper() || more
			}
		}
	}
	t.Logf("%d schedules", total.Load())
}

// Hunt is what a seeded bug is looked for with: every schedule of every scenario, those in which less happens first, some of each
// scenario in turn, until something breaks. Scenarios in which the bug is likely to show come before the others.
func TestHunt(t *testing.T) {
	if *hunt == "" {
		t.Skip("it is run by TestMutants")
	}
	total := 0
	count := func() {
		if err := os.WriteFile(*hunt, []byte(strconv.Itoa(total)), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	count()
	hunts(t, explorers(t, regexp.MustCompile(*names)), func() { total++; count() })
}

// hunts runs the schedules of some scenarios until something breaks.
func hunts(t *testing.T, all []*explorer, count func()) {
	for len(all) > 0 {
		left := all
		for len(left) > 0 {
			var rest []*explorer
			for _, e := range left {
				for range 50 {
					count()
					dog := time.AfterFunc(time.Minute, func() { panic(endless) })
					x, err := e.turn(1, time.Time{})
					dog.Stop()
					if err != nil {
						t.Fatal(err)
					}
					if x != nil {
						t.Fatalf("%s\n%v\n\nthe schedule:\n%v", e.name, broken(x), &x.choices)
					}
					if len(e.level) == 0 {
						break
					}
				}
				if len(e.level) > 0 {
					rest = append(rest, e)
				}
			}
			left = rest
		}
		all = slices.DeleteFunc(all, func(e *explorer) bool { return !e.deeper() })
	}
}

func explorers(t *testing.T, only *regexp.Regexp) []*explorer {
	var all []*explorer
	for _, s := range scenarios() {
		if only.MatchString(s.name) {
			e, err := newExplorer(s)
			if err != nil {
				t.Fatal(err)
			}
			all = append(all, e)
		}
	}
	return all
}

func newExplorer(s scenario) (*explorer, error) {
	from, err := s.prepare()
	if err != nil {
		return nil, fmt.Errorf("prepare %s: %w", s.name, err)
	}
	return &explorer{scenario: s, from: from, level: [][]int{nil}, visited: map[[32]byte]int{}}, nil
}
