package tui

import (
	"cmp"
	"flag"
	"fmt"
	"maps"
	"math/rand/v2"
	"os"
	"slices"
	"strings"
	"testing"
	"time"

	gocmp "github.com/google/go-cmp/cmp"

	"reclaim/engine/enginetest/testtool"
	"reclaim/engine/plan"
	"reclaim/engine/support/command"
	"reclaim/engine/support/lists"
	"reclaim/providers/awssim"
	"reclaim/ui/tui/widget"
)

var days = flag.Int("days", 4, "how many random days to play")

// A developer saves, selects, unticks, deploys and restarts at random, while a colleague deploys fixes. A model of the
// rules predicts what the footer names, which rows P shows and ticks, and what the cloud has after Y.
func TestARandomDayDeploysWhatTheRulesSay(t *testing.T) {
	var seeds []uint64
	for i := range *days {
		seeds = append(seeds, testtool.Seed()+uint64(i))
	}
	for _, seed := range testtool.Sample(t, 4, seeds) {
		t.Run(fmt.Sprint("seed", seed), func(t *testing.T) {
			inShortWorld(t, func(w *world) { newDay(w, seed).play() })
		})
	}
}

var (
	dayStages    = []string{"prod", "staging"}
	dayResources = []string{"Jobs", "Mail", "Param"} // A parameter sets the last one, and the template sets the others.
)

// A spot is one resource of one stage. Each has one value, and the day never uses a new value twice.
type spot struct{ stage, id string }

type fix struct {
	spot
	value int
}

type day struct {
	*user
	dice    *rand.Rand
	isApp   bool
	counter int
	log     []string

	files, live map[spot]int
	fixes       []fix

	target   string        // what P must plan: a stage, or allStacks
	unseen   map[spot]bool // it has a colleague's fix that the developer has neither had nor tried to overwrite
	marked   map[spot]bool // the latest plan says that it overwrites a deploy
	accepted map[spot]bool // it is marked, and the user has ticked it in that plan
	declined map[spot]bool
	// The next deploy of a stage settles the record of a failed update, which ends an untick. So the day unticks none.
	mayHaveFailed map[spot]bool
}

func newDay(w *world, seed uint64) *day {
	d := &day{user: &user{world: w}, dice: rand.New(rand.NewPCG(seed, 0)), isApp: seed%2 == 0, counter: 100,
		files: map[spot]int{}, unseen: map[spot]bool{}, declined: map[spot]bool{}, mayHaveFailed: map[spot]bool{}}
	if seed%3 != 0 { // With a local store, deploys from this folder are the developer's own.
		w.useTeamStore()
		d.note("a team store")
	}
	w.Cleanup(func() {
		if w.Failed() || testing.Verbose() {
			w.Log(strings.Join(d.log, "\n"))
		}
	})
	for _, s := range spotsOf(allStacks) {
		d.files[s] = d.counter
	}
	d.live = maps.Clone(d.files)
	for _, stage := range dayStages {
		d.deployAsColleague(stage)
	}
	return d
}

func (d *day) note(format string, args ...any) { d.log = append(d.log, fmt.Sprintf(format, args...)) }

func spotsOf(target string) (spots []spot) {
	for _, stage := range dayStages {
		for _, id := range dayResources {
			if target == stage || target == allStacks {
				spots = append(spots, spot{stage, id})
			}
		}
	}
	return spots
}

func oneOf[T any](d *day, list []T) T { return list[d.dice.IntN(len(list))] }

func (d *day) play() {
	d.restart()
	steps := []func(){d.save, d.save, d.save, d.pull, d.fix, d.fix, d.wander, d.wander, d.plan, d.plan, d.plan, d.plan}
	for range 30 {
		if d.dice.IntN(15) == 0 {
			d.restart()
		}
		oneOf(d, steps)()
	}
}

// texts returns each file's content. The template has the values of one stage.
func (d *day) texts(values map[spot]int, stage string) map[string]string {
	group := func(id string, v any) string {
		return fmt.Sprintf("\n  %s: {Type: AWS::Logs::LogGroup, Properties: {LogGroupName: !Sub '${AWS::StackName}/%[1]s', "+
			"Tags: [{Key: v, Value: %v}]}}", id, v)
	}
	texts := map[string]string{"app.yaml": "Parameters: {V: {Type: String}}\nResources:" +
		group("Jobs", values[spot{stage, "Jobs"}]) + group("Mail", values[spot{stage, "Mail"}]) + group("Param", "!Ref V")}
	for _, stage := range dayStages {
		v := values[spot{stage, "Param"}]
		if d.isApp {
			entry := fmt.Sprintf("\n  %s: {template: app.yaml, parameters: {V: %d}}", stage, v)
			texts["reclaim.yaml"] = cmp.Or(texts["reclaim.yaml"], "stacks:") + entry
		} else {
			texts[stage+".json"] = fmt.Sprintf(`{"V": "%d"}`, v)
		}
	}
	return texts
}

func (d *day) writeFiles(values map[spot]int, stage string) {
	for file, text := range d.texts(values, stage) {
		d.must(os.WriteFile(file, []byte(text), 0o600))
	}
}

func (d *day) invocation(target string) command.Invocation {
	switch {
	case target == allStacks:
		return command.PlanOf("reclaim.yaml", "")
	case d.isApp:
		return command.PlanOf(target, "")
	}
	inv := command.PlanOf("app.yaml", target)
	inv.Parameters = []string{"file://" + target + ".json"}
	return inv
}

// deployAsColleague makes the cloud match d.live, from files that the developer never sees.
func (d *day) deployAsColleague(stage string) {
	time.Sleep(time.Second)
	d.writeFiles(d.live, stage)
	d.beginCommand(d.Context(), d.invocation(stage).As(command.Deploy))()
	d.writeFiles(d.files, stage)
	time.Sleep(time.Minute)
}

func (d *day) targets() []string {
	if d.isApp {
		return append([]string{allStacks}, dayStages...)
	}
	return dayStages
}

func (d *day) restart() {
	if d.m != nil {
		d.m.finish()
	}
	d.target = oneOf(d, d.targets())
	d.note("start with %s", d.target)
	d.user = d.openWith(new(d.invocation(d.target)))
	d.checkRows()
}

func (d *day) save() {
	d.counter++
	d.set(oneOf(d, spotsOf(allStacks)), d.counter)
}

// pull takes the colleague's last fix into the developer's files.
func (d *day) pull() {
	if len(d.fixes) > 0 && !slices.Contains(slices.Collect(maps.Values(d.declined)), true) {
		last := d.fixes[len(d.fixes)-1]
		d.set(last.spot, last.value)
	}
}

func (d *day) set(s spot, v int) {
	d.note("save %v = %d", s, v)
	before := d.texts(d.files, s.stage)
	for _, other := range spotsOf(allStacks) {
		if other == s || (other.id == s.id && s.id != "Param") {
			d.files[other] = v
			d.unseen[other] = d.unseen[other] && v != d.live[other]
		}
	}
	for file, text := range d.texts(d.files, s.stage) {
		if text != before[file] {
			d.saves(file, before[file], text)
		}
	}
}

func (d *day) fix() {
	s := oneOf(d, spotsOf(allStacks))
	d.counter++
	d.note("a colleague deploys %v = %d", s, d.counter)
	d.fixes = append(d.fixes, fix{s, d.counter})
	d.live[s] = d.counter
	d.deployAsColleague(s.stage)
	delete(d.declined, s)
	d.unseen[s] = d.team != nil
	d.wait(2 * time.Second)
}

// wander returns to the list, and may select another row and open one of its screens.
func (d *day) wander() {
	for len(d.m.screens) > 1 {
		d.press("esc")
	}
	d.wait(2 * time.Second)
	if d.dice.IntN(2) == 0 {
		d.target = oneOf(d, d.targets())
		d.types("gG").on(strings.Replace(d.target, allStacks, "reclaim.yaml", 1))
	}
	keys := oneOf(d, []string{"", "", "h", "o", "v", "?"})
	d.note("go to %s, and press %q", d.target, keys)
	if d.press(keys); keys == "?" {
		d.press("esc")
	}
}

func (d *day) plan() {
	d.note("P")
	if _, isRecovery := d.m.top().(*recoveryScreen); !isRecovery {
		d.sees("P plan " + d.target + " ? help")
	}
	d.press("P")
	d.checkRows()
	rows := d.rows()
	if len(rows) == 0 {
		return
	}
	if s := oneOf(d, rows); d.dice.IntN(3) == 0 && !d.mayHaveFailed[s] {
		d.toggle(s)
	}
	if d.dice.IntN(4) > 0 && slices.ContainsFunc(rows, d.isTicked) {
		d.confirm(lists.Filter(rows, d.isTicked))
	}
}

func (d *day) rows() []spot {
	return lists.Filter(spotsOf(d.target), func(s spot) bool { return d.files[s] != d.live[s] })
}

func (d *day) isTicked(s spot) bool { return d.accepted[s] || (!d.marked[s] && !d.declined[s]) }

// checkRows compares the plan on the screen with the model, and with the plan of the same command in a shell.
func (d *day) checkRows() {
	screen, isPlan := d.m.top().(*planScreen)
	if !isPlan || screen.planSet == nil {
		d.Fatalf("no plan:\n%s", d.screen())
	}
	d.marked = map[spot]bool{}
	d.accepted = map[spot]bool{}
	for _, st := range screen.stacks {
		for _, it := range st.itemsWhere((*plan.Item).OverwritesDeploy) {
			d.marked[spot{st.stack.Name, it.ID}] = true
		}
	}
	for _, s := range d.rows() {
		isOwn := d.team == nil
		if (d.unseen[s] && !d.marked[s]) || (isOwn && d.marked[s]) {
			d.Fatalf("%v has the wrong mark:\n%s", s, d.screen())
		}
	}
	describeRow := func(s spot, isTicked bool) string { return fmt.Sprint(s, d.live[s], d.files[s], isTicked) }
	want := lists.Map(d.rows(), func(s spot) string { return describeRow(s, d.isTicked(s)) })
	var got []string
	for _, st := range screen.stacks {
		for _, it := range st.itemsWhere((*plan.Item).CanRun) {
			got = append(got, describeRow(spot{st.stack.Name, it.ID}, st.ticked[it]))
		}
	}
	if slices.Sort(got); !slices.Equal(got, want) {
		d.Fatalf("the rows are %q, want %q\n%s", got, want, d.screen())
	}
	inShell, err := d.as("dev").Planner.Open(d.Context(), d.invocation(d.target))
	d.must(err)
	itemsOf := func(e plan.Entry) []string {
		return lists.Map(e.Plan.Items, func(it plan.Item) string { return e.Path + it.ID + asJSON(it.Fields) + asJSON(it.Overwrites) })
	}
	if diff := gocmp.Diff(lists.Map(inShell.Bundle(), itemsOf), lists.Map(screen.planSet.Bundle(), itemsOf)); diff != "" {
		d.Fatalf("reclaim plan has other items:\n%s", diff)
	}
}

func (d *day) toggle(s spot) {
	d.note("space on %v", s)
	screen := d.m.top().(*planScreen)
	if !screen.listing.flat {
		d.press("T")
	}
	screen.list.Seek(1, func(r *widget.Row) bool {
		row, isResource := r.Data.(*planRow)
		return isResource && row.Stack.Plan.Stack.Name == s.stage && row.Item().ID == s.id
	})
	d.press("space")
	if d.marked[s] {
		d.accepted[s] = !d.accepted[s]
	} else {
		d.declined[s] = !d.declined[s]
	}
}

func (d *day) confirm(sent []spot) {
	d.press("D").asked(true)
	dangers := fmt.Sprint(d.m.top().(*question).dangers.Wrap(200))
	for _, s := range lists.Filter(sent, func(s spot) bool { return d.marked[s] }) {
		d.note("overwrite %v", s)
		if !strings.Contains(dangers, fmt.Sprintf("%d → %d", d.live[s], d.files[s])) {
			d.Fatalf("%v is not among the dangers:\n%s", s, d.screen())
		}
	}
	fails := d.dice.IntN(6) == 0
	if fails {
		d.note("a failed deploy")
		d.fault(awssim.Denied, "TagResource", 1)
	}
	d.note("Y sends %v", sent)
	d.press("pgdown Y").finish().wait(2 * time.Second)
	d.checkCloud(sent, fails)
}

func (d *day) checkCloud(sent []spot, hasFailed bool) {
	for _, group := range d.cloud.State().LogGroups {
		stage, id, _ := strings.Cut(group.Name, "/")
		s := spot{stage, id}
		isUntouched := group.Tags["v"] == fmt.Sprint(d.live[s])
		if slices.Contains(sent, s) {
			d.mayHaveFailed[s] = hasFailed && isUntouched
		}
		if slices.Contains(sent, s) && !d.mayHaveFailed[s] {
			d.live[s] = d.files[s]
		}
		if group.Tags["v"] != fmt.Sprint(d.live[s]) {
			d.Fatalf("%v has %s, want %d\n%s", s, group.Tags["v"], d.live[s], d.screen())
		}
	}
	for _, s := range sent {
		delete(d.unseen, s)
	}
}
