package tui

import (
	"flag"
	"fmt"
	"maps"
	"math/rand/v2"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"reclaim/engine/app/repair"
	"reclaim/engine/app/stackinfo"
	"reclaim/engine/enginetest/testtool"
	"reclaim/engine/model/record"
	"reclaim/engine/support/command"
	"reclaim/engine/support/lists"
	"reclaim/ui/tui/widget"
)

// This file extends recovery_truth_test.go to sequences of commands, in which small successes follow larger failures.

var sequencesToPlay = flag.Int("sequences", 14, "how many sequences TestHomeIsQuietOnlyIfAllWorkIsDone plays")

// A subtest's name is its seed, so -run and RAPID_SEED repeat a failure.
func TestHomeIsQuietOnlyIfAllWorkIsDone(t *testing.T) {
	testtool.Long(t)
	t.Logf("RAPID_SEED=%d", testtool.Seed())
	for n := range *sequencesToPlay {
		t.Run(fmt.Sprint(n), func(t *testing.T) {
			inShortWorld(t, func(w *world) {
				s := &sequence{world: w, dice: rand.New(rand.NewPCG(testtool.Seed(), uint64(n))), written: roleValues{},
					requested: roleValues{}}
				s.play(n%2 == 0)
			})
		})
	}
}

// The app of a sequence has three stacks with two roles each. Each stack imports from the one before it.
var chainedStacks = []string{"data", "shop", "web"}

func rolesOf(stack string) []string { return []string{stack + "A", stack + "B"} }

// roleValues maps roles to their descriptions. A role that is deleted has "".
type roleValues map[string]string

// A sequence is a good release, a command that ends badly, and four more commands. With five, a release would be given up.
type sequence struct {
	*world
	dice  *rand.Rand
	edits int

	written   roleValues // in the templates
	requested roleValues // by the last command that covered each role; a role whose delete was given up has no entry
	good      roleValues // by the good release
	failed    *record.Run
}

// play ends with rollbacks if onlyDeploys is set, and otherwise with a deploy of each stack.
func (s *sequence) play(onlyDeploys bool) {
	s.edit(chainedStacks...)
	s.run(mishap{}, wholeApp(command.Deploy), chainedStacks...)
	s.good = s.deployed()
	if onlyDeploys || s.dice.IntN(2) == 0 {
		s.edit(chainedStacks...)
		s.failed = s.run(s.mishap(4), wholeApp(command.Deploy), chainedStacks...)
	} else {
		s.run(s.mishap(5), wholeApp(command.Destroy), chainedStacks...)
	}
	for range 4 {
		s.check()
		s.unlockAll()
		s.step(onlyDeploys)
	}
	s.check()
	s.unlockAll()
	if onlyDeploys {
		s.rollBackUntilQuiet()
		return
	}
	for _, stack := range chainedStacks {
		s.run(mishap{}, deployOf(stack), stack)
	}
	s.check()
	s.wantNoWork(s.open(""))
}

func deployOf(stack string) command.Invocation {
	return command.Invocation{Verb: command.Deploy, Targets: []string{stack}}
}

// edit gives each role of some stacks a value that no role has had.
func (s *sequence) edit(stacks ...string) {
	for _, stack := range stacks {
		var roles []string
		for _, name := range rolesOf(stack) {
			s.edits++
			s.written[name] = fmt.Sprint("v", 100+s.edits)
			properties := "Description: " + s.written[name]
			if at := slices.Index(chainedStacks, stack); at > 0 {
				properties += ", Tags: [{Key: uses, Value: !ImportValue " + chainedStacks[at-1] + "}]"
			}
			roles = append(roles, role(name, properties))
		}
		roles[1] = with("DependsOn: "+stack+"ARole", roles[1])
		roles[1] += fmt.Sprintf("\nOutputs: {Name: {Value: !Ref %sBRole, Export: {Name: %[1]s}}}", stack)
		s.write(stack+".yaml", roles...)
	}
	const app = "stacks: {data: {template: data.yaml}, shop: {template: shop.yaml}, web: {template: web.yaml}}"
	s.must(os.WriteFile("reclaim.yaml", []byte(app), 0o600))
}

// mishap returns a bad ending among the first calls of a command.
func (s *sequence) mishap(calls int) mishap {
	const killsPerCall = 5
	m := mishap{[]ending{killed, cancelled, denied}[s.dice.IntN(3)], 1 + s.dice.IntN(calls)}
	if m.ending == killed {
		m.occasion = m.occasion*killsPerCall + s.dice.IntN(killsPerCall)
	}
	return m
}

// step runs a random command. It prefers a stack that has failed, as a team would.
func (s *sequence) step(onlyDeploys bool) {
	stack := chainedStacks[s.dice.IntN(len(chainedStacks))]
	for _, st := range s.statuses() {
		if st.Last != nil && st.Last.HasStoppedShort() && s.dice.IntN(4) > 0 {
			stack = st.ID.Name
		}
	}
	var end mishap
	if s.dice.IntN(4) == 0 {
		end = s.mishap(2)
	}
	orphans := s.orphans()
	switch choice := s.dice.IntN(6); {
	case choice < 3 && len(orphans) > 0:
		last := orphans[len(orphans)-1]
		cleanUp := command.Invocation{Verb: command.Destroy, Targets: []string{last.Stack.Name}}
		cleanUp.Only = []string{last.ID}
		s.run(mishap{}, cleanUp)
	case choice == 3 && !onlyDeploys:
		s.run(s.mishap(3), wholeApp(command.Destroy), chainedStacks...)
	case choice == 0, !s.hasImportsOf(stack):
		s.edit(stack)
		s.run(s.mishap(3), wholeApp(command.Deploy), chainedStacks...)
	case choice == 1, choice == 4:
		s.edit(stack)
		limited := deployOf(stack)
		limited.Only = []string{stack + "ARole"}
		s.run(end, limited, stack)
	default:
		s.edit(stack)
		s.run(end, deployOf(stack), stack)
	}
}

// hasImportsOf reports whether a stack can be deployed alone, because the stack before it has an up-to-date export.
func (s *sequence) hasImportsOf(stack string) bool {
	at := slices.Index(chainedStacks, stack)
	return at == 0 || !slices.ContainsFunc(s.statuses(), func(st stackinfo.Status) bool {
		return st.ID.Name == chainedStacks[at-1] && (st.Live == nil || s.deployed()[st.ID.Name+"B"] == "" || st.Unfinished != nil)
	})
}

// run runs a command, and notes what it has requested of some stacks. It returns one of the command's runs, or nil.
func (s *sequence) run(m mishap, inv command.Invocation, stacks ...string) *record.Run {
	s.Logf("%v: %+v", inv.Args(), m)
	began := time.Now()
	s.runUntil(m, inv, nil)
	s.cloud.ClearFaults()
	time.Sleep(time.Hour)
	if len(s.runsSince(began)) == 0 {
		return nil
	}
	if inv.Verb == command.Deploy { // A deploy gives a destroy up.
		maps.DeleteFunc(s.requested, func(_, value string) bool { return value == "" })
	}
	for _, name := range slices.Concat(lists.Map(stacks, rolesOf)...) {
		switch {
		case inv.Verb == command.Destroy:
			s.requested[name] = ""
			s.failed = nil
		case len(inv.Only) == 0, slices.Contains(inv.Only, name+"Role"):
			s.requested[name] = s.written[name]
		}
	}
	return s.runSince(began)
}

func (s *sequence) deployed() roleValues {
	values := roleValues{}
	for _, name := range slices.Concat(lists.Map(chainedStacks, rolesOf)...) {
		for _, r := range s.cloud.State().Roles {
			if r.Name == "shop-"+strings.ToLower(name) {
				values[name] = *r.Description
			}
		}
	}
	return values
}

func (s *sequence) statuses() []stackinfo.Status {
	stacks, err := s.as("dev").StackInfo.Stacks(s.Context())
	s.must(err)
	return stacks
}

func (s *sequence) orphans() []repair.Orphan {
	list, err := s.as("dev").Repair.Orphans(s.Context(), repair.OrphanQuery{})
	s.must(err)
	return lists.Filter(list.Orphans, func(o repair.Orphan) bool { return o.Record != nil })
}

// check compares the cloud with the requests if home is quiet, and otherwise with the list of the failed release.
func (s *sequence) check() {
	u := s.open("").size(160, 50)
	defer func() {
		if s.Failed() {
			s.Fatal("\n" + u.screen())
		}
	}()
	for _, st := range u.m.home.stacks {
		if stackinfo.IsSameCommand(st.Interrupted, s.failed) {
			s.checkList(u.on(st.ID.Name).press("R").recovery())
			break
		}
	}
	if slices.ContainsFunc(u.m.home.stacks, (*stack).needsUser) || len(s.orphans()) > 0 {
		return
	}
	now := s.deployed()
	for name, want := range s.requested {
		if now[name] != want {
			s.Errorf("home needs nobody, but %s has %q instead of %q", name, now[name], want)
		}
	}
}

// checkList checks that each role which differs from the good release has a row, and that the DONE rows are true.
func (s *sequence) checkList(screen *recoveryScreen) {
	now := s.deployed()
	unlisted := maps.Clone(now)
	maps.DeleteFunc(unlisted, func(name, value string) bool { return s.good[name] == value })
	var heading string
	for _, row := range screen.list.Rows() {
		name := strings.TrimSuffix(row.Name, "Role")
		if row.Key == "" {
			heading = row.Name
		}
		isTrue := strings.Contains(row.Text, s.good[name]+" → "+now[name])
		if screen.isLive(heading, row) && !isTrue {
			s.Errorf("%s went from %s to %s, but its row says: %s", name, s.good[name], now[name], row.Text)
		}
		hasBegun := !strings.HasPrefix(row.Mark, widget.NotStarted) || row.Aside.Full == "begun"
		if hasBegun || isUndoing(row) {
			delete(unlisted, name)
		}
	}
	if len(unlisted) > 0 {
		s.Errorf("no row says that these roles have changed: %v", unlisted)
	}
}

// rollBackUntilQuiet presses Z on the app, at most once for each command.
func (s *sequence) rollBackUntilQuiet() {
	u := s.open("")
	for presses := 0; presses < 5 && slices.ContainsFunc(u.m.home.stacks, (*stack).needsUser); presses++ {
		u.on("reclaim.yaml").press("Z")
		s.Log("\n" + u.screen())
		u.approveOverwrites().press("D Y").finish()
		time.Sleep(time.Hour)
		u = s.open("")
	}
	s.wantNoWork(u)
}

// approveOverwrites ticks the rows of a rollback that take back an earlier deploy with --only.
func (u *user) approveOverwrites() *user {
	for _, row := range regexp.MustCompile(`\[ \] .*?(\w+Role) .*overwrites`).FindAllStringSubmatch(u.screen(), -1) {
		u.on(row[1]).press("space")
		u.enters(regexp.MustCompile(`To confirm, type (\S+Role)`).FindStringSubmatch(u.screen())[1])
	}
	return u
}

func (s *sequence) wantNoWork(u *user) {
	for _, st := range u.m.home.stacks {
		if st.needsUser() || st.Interrupted != nil || st.Retry != nil || st.Resume != nil {
			s.Fatalf("%s still has work:\n%s", st.ID.Name, u.screen())
		}
	}
}
