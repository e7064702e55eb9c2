package prepare

import (
	"strings"
	"testing"

	"reclaim/engine/app/workspace"
	"reclaim/engine/model/record"
	"reclaim/engine/plan"
)

func plannerWith(o workspace.Options) *Planner {
	return &Planner{Workspace: &workspace.Workspace{Options: o}}
}

func stepAfter(path string, after ...*Step) *Step {
	return &Step{Member: &Member{Path: path, Name: path}, After: after, Change: &Change{Plan: &plan.Plan{}}}
}

func wantSteps(t *testing.T, got []*Step, want string) {
	t.Helper()
	if paths := strings.Join(Paths(membersOf(got)), " "); paths != want {
		t.Errorf("got the steps %q, want %q", paths, want)
	}
}

// startNow returns the steps that may begin, as if they had.
func startNow(d *Dispatcher) (started []*Step) {
	for s := d.next(); s != nil; s = d.next() {
		d.states[s] = stepRuns
		started = append(started, s)
	}
	return started
}

func TestAStepWaitsAlsoThroughOneThatIsLeftOut(t *testing.T) {
	a := stepAfter("a")
	c := stepAfter("c", stepAfter("b", a))
	d := plannerWith(workspace.Options{}).NewDispatcher([]*Step{a, c})
	wantSteps(t, startNow(d), "a")
	d.states[a] = StepSucceeded
	wantSteps(t, startNow(d), "c")
}

func TestAStepThatNeedsANewPlanHoldsUpOnlyItsDependents(t *testing.T) {
	a, b := stepAfter("a"), stepAfter("b")
	d := plannerWith(workspace.Options{}).NewDispatcher([]*Step{a, b, stepAfter("after-a", a), stepAfter("after-b", b)})
	wantSteps(t, startNow(d), "a b")
	d.states[a] = StepPutBack
	d.states[b] = StepSucceeded
	wantSteps(t, startNow(d), "after-b")
}

func TestWithOneCallAtATimeStacksTakeTurns(t *testing.T) {
	a, b := stepAfter("a"), stepAfter("b")
	d := plannerWith(workspace.Options{Parallel: 1}).NewDispatcher([]*Step{a, b})
	wantSteps(t, startNow(d), "a")
	d.states[a] = StepFailed
	wantSteps(t, startNow(d), "")
}

func TestStacksThatMoveResourcesIntoTheSameStackTakeTurns(t *testing.T) { // S68
	x, y, other := stepAfter("x"), stepAfter("y"), stepAfter("other")
	for _, s := range []*Step{x, y} {
		s.Change.Plan.Moves = []record.Move{{From: record.Address{Stack: s.Name, ID: "R"}, To: record.Address{Stack: "z", ID: s.Name}}}
	}
	y.tieTo([]*Step{other, x})
	wantSteps(t, y.After, "x")
}
