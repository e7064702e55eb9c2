//go:build long

package explore_test

import (
	"crypto/sha256"
	"encoding/json"
	"errors"
	"flag"
	"fmt"
	"maps"
	"math/rand/v2"
	"os"
	"regexp"
	"runtime"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"reclaim/engine/enginetest/testtool"
	"reclaim/engine/support/lists"
	"reclaim/engine/support/schedule"
)

var (
	faults = flag.Int("faults", 1, "how many faults may happen in one schedule of the exhaustive part")
	places = flag.String("at", "", "vary only the choices with these numbers, such as 2,36 from a failed schedule")
	hunt   = flag.String("hunt", "", "file in which TestHunt counts its schedules")
	long   = flag.Duration("for", 0, "how long the exhaustive part may take; 0: to the end")
	order  = flag.Uint64("order", 1, "seed for the order of the schedules in a level")
	names  = flag.String("scenario", quick, "regular expression of the scenarios to run")

	pessimistic = flag.Bool("pessimistic", false, "let the fake cloud refuse calls on new objects; see pessimistic_test.go")
)

func TestMain(m *testing.M) {
	flag.Set("rapid.nofailfile", "true")
	flag.Set("rapid.checks", "50")
	if testtool.Racing {
		flag.Set("rapid.checks", "15")
	}
	flag.Parse()
	schemas[typeNamed].Settles = *pessimistic
	testtool.Run(m)
}

// Failures of the explorer itself. They do not count as finding a bug.
const (
	endless = "it does not end" // for the panic when a schedule takes over a minute
	another = "the run is not the same again"
)

func broken(x *run) error {
	return errors.New(strings.Join(x.failures, "\n") + "\n\n" + strings.Join(x.trace, "\n"))
}

// explorer goes through the schedules of one scenario.
type explorer struct {
	scenario
	from    *world
	level   []variation      // schedules to run, all with the same number of non-default choices
	next    []variation      // schedules with one more
	visited map[[32]byte]int // states between processes, and the faults that were left there
}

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
	return x, nil
}

// turn runs up to n schedules of the current level and queues their variations for the next. It stops at a failure.
func (e *explorer) turn(t *testing.T, n int) {
	for ; n > 0 && len(e.level) > 0; n-- {
		x, err := e.once(choices{prefix: e.level[0].choices(), budget: *faults})
		e.level = e.level[1:]
		if err == nil && len(x.failures) > 0 {
			err = fmt.Errorf("%w\n\nthe schedule:\n%v", broken(x), &x.choices)
		}
		if err != nil {
			t.Errorf("%s\n%v", e.name, err)
			return
		}
		e.next = append(e.next, lists.Filter(x.variations(), variation.asked)...)
	}
}

// asked reports whether -at allows the variation.
func (v variation) asked() bool {
	return *places == "" || slices.Contains(strings.Split(*places, ","), strconv.Itoa(len(v.start)))
}

// deeper moves to the next level and shuffles it. It reports whether there is one.
func (e *explorer) deeper() bool {
	e.level, e.next = e.next, nil
	rand.New(rand.NewPCG(*order, 0)).Shuffle(len(e.level), func(i, j int) { e.level[i], e.level[j] = e.level[j], e.level[i] })
	return len(e.level) > 0
}

// place hashes everything that the rest of a schedule depends on.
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
	records := slices.Clone(s.Records())
	tombs := slices.Concat(s.Tombstones(), s.Unconfirmed)
	for i := range records {
		records[i].Rev, records[i].Seq, records[i].UpdatedAt = 0, 0, time.Time{}
	}
	for i := range tombs {
		tombs[i].Seq = 0
	}
	say(at)
	say(x.text.String())
	say(records)
	say(tombs)
	say(s.Lock != nil)
	say(x.evidence())
	for _, o := range x.cloud.objects {
		fmt.Fprintln(&b, o.typ, o.id, o.stranger, o.nonce, o.forID, o.maker, o.late, o.tampered,
			o.failed, o.blocked > 0, o.survived, o.cameBack, o.made.UTC().Format(time.RFC3339Nano))
		for _, v := range o.versions {
			fmt.Fprintln(&b, v.params, v.tags, v.gone, v.stranger, v.shown.After(x.clock.now))
		}
	}
	for _, r := range x.cloud.requests {
		fmt.Fprintln(&b, r.name, r.token, r.state, r.how, r.disclosed, r.at.UTC().Format(time.RFC3339Nano))
	}
	for _, d := range x.clock.due {
		fmt.Fprintln(&b, "due", d.at.Sub(x.clock.now).Truncate(time.Minute))
	}
	for _, nonce := range slices.Sorted(maps.Keys(x.owed)) {
		fmt.Fprintln(&b, "owed", nonce, x.owed[nonce].dead)
	}
	fmt.Fprintln(&b, len(x.late), x.adopt, x.risked, x.gaveUp, x.respelled, x.unwanted, x.accepts, x.tried, x.skipRecovery, x.back)
	return sha256.Sum256([]byte(x.normalize(b.String())))
}

var varying = regexp.MustCompile(`\d{4}-\d\d-\d\dT[0-9:.]+Z|[0-9a-f]{8,}|` +
	`\b(?:request|Key|Group|Named|Upsert|Token|Queue|Assigned|Natural|Child)-\d+\b`)

// normalize numbers random and counted names by their first use, and replaces times by their age.
func (x *run) normalize(text string) string {
	var out strings.Builder
	numbers, seen := map[string]string{}, map[string]string{}
	replace := func(s string) string {
		if at, err := time.Parse(time.RFC3339Nano, s); err == nil {
			limits := []time.Duration{0, window, callTime, 90 * time.Second, 5 * time.Minute, 50 * time.Minute, requestLife}
			age, _ := slices.BinarySearch(limits, x.clock.now.Sub(at))
			return "age " + strconv.Itoa(age)
		}
		if numbers[s] == "" {
			numbers[s] = "#" + strconv.Itoa(len(numbers))
		}
		return numbers[s]
	}
	for part := range strings.SplitAfterSeq(text, `"`) { // the pattern is slow, and few parts can match it
		if len(part) > len("Key-1") && strings.ContainsAny(part, "0123456789") {
			if seen[part] == "" {
				seen[part] = varying.ReplaceAllStringFunc(part, replace)
			}
			part = seen[part]
		}
		out.WriteString(part)
	}
	return out.String()
}

// quick selects the default scenarios: each type, command and shape once.
const quick = "^(Named/replace|Generated/create|Upsert/(create|replace)|(Token|Queue|Jobs|Key|Group)/create|" +
	"Assigned/(create|destroy|stale|made again)|(Natural|Key)/update|two/(parent and child|replacement|rolled)|three/parent)"

// Runs every schedule with at most -faults faults, simplest first. With -for, deeper levels are sampled evenly from all scenarios.
func TestEverySchedule(t *testing.T) {
	t.Parallel()
	only := regexp.MustCompile(*names)
	if testtool.Racing && *names == quick {
		only = regexp.MustCompile("^two/parent and child")
	}
	all, start := explorers(t, only), time.Now()
	t.Logf("repeat with -order %d", *order)
	if len(all) == 0 {
		t.Fatalf("no scenario matches %s", only)
	}
	played, minimum := 0, len(all)
	if *faults > 0 && *places == "" {
		minimum *= 2 // The first schedule of each scenario has no fault.
	}
	defer func() { testtool.WantPlayed(t, "schedules", played, minimum) }()
	for level := 0; len(all) > 0; level++ {
		if level == 1 { // the later levels vary only these
			for _, e := range all {
				e.level = testtool.Sample(t, 10, e.level)
			}
		}
		total := queued(all)
		for queued(all) > 0 && !t.Failed() && (level < 2 || *long == 0 || time.Since(start) < *long) {
			schedule.Each(t.Context(), len(all), runtime.GOMAXPROCS(0), func(i int) { all[i].turn(t, batch) })
		}
		played += total - queued(all)
		t.Logf("level %d: %d of %d schedules, after %v", level, total-queued(all), total, time.Since(start).Round(time.Second))
		if queued(all) > 0 || t.Failed() {
			return
		}
		all = slices.DeleteFunc(all, func(e *explorer) bool { return !e.deeper() })
	}
}

// batch is how many schedules of one scenario run before the next scenario's turn.
const batch = 20

func queued(all []*explorer) (n int) {
	for _, e := range all {
		n += len(e.level)
	}
	return n
}

// TestHunt searches for the seeded bug that is switched on. It writes the count as it goes, because the bug may panic.
func TestHunt(t *testing.T) {
	if *hunt == "" {
		t.Skip("TestMutants runs it")
	}
	count, err := os.Create(*hunt)
	must(t, err)
	defer count.Close()
	write := func(n int) {
		_, err := count.WriteAt([]byte(strconv.Itoa(n)), 0)
		must(t, err)
	}
	write(0)
	all := explorers(t, regexp.MustCompile(*names))
	for n := 1; len(all) > 0 && !t.Failed(); n++ {
		write(n)
		watchdog := time.AfterFunc(time.Minute, func() { panic(endless) })
		all[n%len(all)].turn(t, 1)
		watchdog.Stop()
		all = slices.DeleteFunc(all, func(e *explorer) bool { return len(e.level) == 0 && !e.deeper() })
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
	return &explorer{scenario: s, from: from, level: []variation{{}}, visited: map[[32]byte]int{}}, nil
}
