package tui

import (
	"flag"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"reclaim/engine/enginetest/testtool"
	"reclaim/engine/support/command"
	"reclaim/engine/support/lists"
)

var stageStories = flag.Int("stage-stories", 6, "how many stories TestAStageLacksNothingOnlyIfItsPlanIsEmpty plays")

// A subtest's name is its seed, so -run and RAPID_SEED repeat a failure. Every other story uses a team store.
func TestAStageLacksNothingOnlyIfItsPlanIsEmpty(t *testing.T) {
	t.Logf("RAPID_SEED=%d", testtool.Seed())
	for n := range *stageStories {
		t.Run(fmt.Sprint(n), func(t *testing.T) {
			inWorld(t, func(w *world) {
				if n%2 == 1 {
					w.useTeamStore()
				}
				s := &stageStory{world: w, dice: rand.New(rand.NewPCG(testtool.Seed(), uint64(n))), delays: map[string]int{}}
				s.play()
			})
		})
	}
}

// A stageStory edits, commits, deploys and rolls back the app of stagedApp at random.
type stageStory struct {
	*world
	dice   *rand.Rand
	delays map[string]int // in the files, by queue; 0 stands for the first value
}

func (s *stageStory) pick(from []string) string { return from[s.dice.IntN(len(from))] }

func (s *stageStory) play() {
	s.stagedApp()
	s.deployStages()
	s.commitAs("begin")
	for range 14 {
		s.changeCheckout()
		stage := s.pick(shopStages)
		other := lists.Without(shopStages, stage)[0]
		before := s.delaysIn(other)
		if isOfOneStage := s.runIn(stage); isOfOneStage {
			s.hasDelays(other, before)
		}
		s.checkRows()
	}
}

// changeCheckout draws from two values, so that an edit often reverts another.
func (s *stageStory) changeCheckout() {
	for range s.dice.IntN(3) {
		queue := s.pick(shopQueues)
		s.delays[queue] = []int{1, 3}[s.dice.IntN(2)]
		s.setDelay(queue, s.delays[queue])
	}
	switch s.dice.IntN(5) {
	case 0:
		s.Log("leave the edits uncommitted")
	case 1:
		s.Log("squash")
		s.commitAs("edit")
		testtool.Git(s, ".", "reset", "--soft", "HEAD~2")
		s.commitAs("squash")
	default:
		s.commitAs("edit")
	}
	s.Log("the files have", s.wanted())
}

// runIn runs a command, and reports whether it was meant for only one stage.
func (s *stageStory) runIn(stage string) bool {
	inv := command.Invocation{Verb: command.Deploy, Targets: []string{".", stage}}
	switch s.dice.IntN(7) {
	case 0:
		inv.Targets = []string{"."}
	case 1:
		inv.Targets[1] += "/" + s.pick(shopStacks)
	case 2:
		inv.Targets[1] += "/" + s.pick(shopStacks)
		inv.Only = []string{s.pick([]string{"A", "B"})}
	case 3:
		s.Log("deploy", stage, "without its first row")
		s.inUI(stage, "P space D Y")
		return true
	case 4:
		s.Log("roll back", stage)
		s.inUI(stage, "Z D Y")
		return true
	case 5:
		return true
	}
	s.Log(inv.Args())
	s.runCommand(inv)
	return len(inv.Targets) > 1
}

// inUI presses keys on a stage's row. A key that does not apply only causes a message.
func (s *stageStory) inUI(stage, keys string) {
	u := s.open("")
	u.press("G").on(stage).press(keys).finish()
	u.m.finish()
}

func (s *stageStory) wanted() string {
	return strings.Join(lists.Map(shopQueues, func(queue string) string { return fmt.Sprint(max(s.delays[queue], 1)) }), " ")
}

// checkRows compares the cloud with the files, because a plan would itself be evidence for the next row.
func (s *stageStory) checkRows() {
	u := s.open("")
	defer u.m.finish()
	for _, row := range u.m.home.list.Rows() {
		cells := strings.Fields(row.Cells)
		if !slices.Contains(shopStages, row.Name) || len(cells) == 0 {
			continue
		}
		s.Log(row.Name, "has", s.delaysIn(row.Name), "and lacks", cells[0])
		if cells[0] == "0" && s.delaysIn(row.Name) != s.wanted() {
			s.Fatalf("%s lacks an edit:\n%s", row.Name, u.screen())
		}
	}
}
