package prepare

import (
	"slices"
	"sync"

	"reclaim/engine/model/event"
	"reclaim/engine/support/lists"
)

// A Dispatcher starts each step of a plan set as soon as all that it comes after have succeeded, and none after a failure.
type Dispatcher struct {
	steps  []*Step
	after  map[*Step][]*Step // however indirectly, and only those among steps
	states map[*Step]StepState
	width  int

	pauses chan pause
	paused map[*Step]pause

	stopping sync.Map // has as keys the steps whose runs start nothing new; their own goroutines write it
}

// A pause is that of a step which lets other stacks go first.
type pause struct {
	step   *Step
	users  []string    // the stacks that it waits for
	resume chan string // gets the name of a user that has failed or could not start, or ""
}

// StepState is how far a Dispatcher has got with a step.
type StepState int

// The states of a step.
const (
	StepWaits StepState = iota
	stepRuns
	stepPaused // The steps that come after it may start.
	StepSucceeded
	StepFailed  // No further step starts, while those under way go on.
	StepPutBack // It needs a new plan. Only the steps that come after it are held up.
)

// NewDispatcher takes some steps of a plan set, in its order. A step that is left out keeps none waiting.
func (pl *Planner) NewDispatcher(steps []*Step) *Dispatcher {
	d := &Dispatcher{steps: steps, after: map[*Step][]*Step{}, states: map[*Step]StepState{}, width: pl.StacksAtOnce(),
		pauses: make(chan pause), paused: map[*Step]pause{}}
	for _, s := range steps {
		d.after[s] = lists.Filter(s.predecessors(), func(earlier *Step) bool { return slices.Contains(steps, earlier) })
	}
	return d
}

// Run returns when no step is under way and none may start. begin returns the work of a step, which gets a goroutine of its own,
// or nil if nothing more is to start. end says how that work went. Both are called on the caller's goroutine.
func (d *Dispatcher) Run(begin func(*Step) func(), end func(*Step) StepState) {
	ended := make(chan *Step)
	for {
		for s := d.next(); s != nil; s = d.next() {
			work := begin(s)
			if work == nil {
				break
			}
			d.states[s] = stepRuns
			go func() {
				work()
				ended <- s
			}()
		}
		if len(d.StepsIn(stepRuns)) == 0 && !d.resumeOne() {
			return
		}
		select {
		case s := <-ended:
			d.states[s] = end(s)
		case p := <-d.pauses:
			d.states[p.step] = stepPaused
			d.paused[p.step] = p
		}
	}
}

// Pause is called by a step's work before its clean-up. It returns when no other step can get any further without this one.
func (d *Dispatcher) Pause(s *Step, users []string) (behind string) {
	p := pause{step: s, users: users, resume: make(chan string)}
	d.pauses <- p
	return <-p.resume
}

// resumeOne lets a paused step go on, and reports whether there was one. Users go first, since what they delete may use the rest.
func (d *Dispatcher) resumeOne() bool {
	paused := d.StepsIn(stepPaused)
	if len(paused) == 0 {
		return false
	}
	free := lists.Filter(paused, func(s *Step) bool {
		return !slices.ContainsFunc(paused, func(other *Step) bool { return slices.Contains(d.paused[s].users, other.Name) })
	})
	next := paused[len(paused)-1] // of stacks that use each other
	if len(free) > 0 {
		next = free[len(free)-1]
	}
	d.states[next] = stepRuns
	d.paused[next].resume <- d.firstBehind(d.paused[next].users)
	return true
}

// firstBehind names one of some stacks that has failed or could not start, or is "".
func (d *Dispatcher) firstBehind(stacks []string) string {
	for _, s := range d.StepsIn(StepFailed, StepWaits) {
		if slices.Contains(stacks, s.Name) {
			return s.Name
		}
	}
	return ""
}

// Watch returns a sink for a step's run, which tells of a failure at once. The run itself may take minutes to finish its calls or roll back.
func (d *Dispatcher) Watch(s *Step) event.Sink {
	return event.SinkFunc(func(e event.Envelope) {
		if _, stops := e.Event.(event.Draining); stops {
			d.stopping.Store(s, true)
		}
	})
}

func (d *Dispatcher) isStopping(s *Step) bool {
	_, stops := d.stopping.Load(s)
	return stops
}

// next returns a step that may begin now, or nil.
func (d *Dispatcher) next() *Step {
	running := d.StepsIn(stepRuns)
	hasFailure := len(d.StepsIn(StepFailed)) > 0 || slices.ContainsFunc(running, d.isStopping)
	if hasFailure || len(running) == d.width {
		return nil
	}
	unfinished := func(s *Step) bool { return d.states[s] != StepSucceeded && d.states[s] != stepPaused }
	for _, s := range d.StepsIn(StepWaits) {
		if !slices.ContainsFunc(d.after[s], unfinished) {
			return s
		}
	}
	return nil
}

// Overlap reports whether two of some steps change something and can be under way together.
func (pl *Planner) Overlap(steps []*Step) bool {
	d := pl.NewDispatcher(steps)
	if slices.ContainsFunc(steps, func(s *Step) bool { return s.awaitsOthers(steps) }) {
		return true
	}
	changing := lists.Filter(d.steps, (*Step).changes)
	for i := 1; i < len(changing) && d.width > 1; i++ {
		if !slices.Contains(d.after[changing[i]], changing[i-1]) {
			return true
		}
	}
	return false
}

// StepsIn returns the steps that are in any of the states, in their order.
func (d *Dispatcher) StepsIn(states ...StepState) []*Step {
	return lists.Filter(d.steps, func(s *Step) bool { return slices.Contains(states, d.states[s]) })
}
