package release

import (
	"reclaim/engine/model/record"
	"reclaim/engine/support/lists"
)

// This file has the one answer to "what did this run write?". For example, a deploy updates the queue Jobs, only
// records a new DeletionPolicy for the table Orders, and is denied its update of the topic News:
//
//	        Touched  Changed  Sent  Called  WasRefused
//	Jobs    yes      yes      yes   yes
//	Orders  yes      yes
//	News    yes                             yes
//
// The answer comes from the journal, which every version of Reclaim has written, also in a run that was killed.

// Writes sums up the journal of some runs by logical ID. The zero value has no writes.
type Writes map[string]tally

// A tally counts the steps of one logical ID.
type tally struct {
	calls, refusals int  // every refused call was first announced
	creates         bool // a create was begun
	drops           bool // an object was deleted
	hasOtherSteps   bool // the record was written
	endsInCall      bool // the last step announces a call
}

// WritesIn sums up some steps.
func WritesIn(steps []record.Step) Writes {
	w := Writes{}
	for i := range steps {
		w.add(&steps[i])
	}
	return w
}

// ReadWrites sums up what some runs of a stack have written together.
func ReadWrites(v record.View, stack record.StackID, runs ...string) (Writes, error) {
	if len(runs) == 0 {
		return nil, nil
	}
	journal, err := v.Steps(stack, 0, 0)
	return WritesIn(stepsOf(journal, runs)), err
}

// ReadWritesByRun returns what each of some runs of a stack has written, by the run's ID.
func ReadWritesByRun(v record.View, stack record.StackID, runs ...string) (map[string]Writes, error) {
	if len(runs) == 0 {
		return nil, nil
	}
	byRun := map[string]Writes{}
	for _, run := range runs {
		byRun[run] = Writes{}
	}
	journal, err := v.Steps(stack, 0, 0)
	for i := range journal {
		if w, isWanted := byRun[journal[i].RunID]; isWanted {
			w.add(&journal[i])
		}
	}
	return byRun, err
}

func (w Writes) add(step *record.Step) {
	if step.ID == "" { // The step is about the whole stack.
		return
	}
	t := w[step.ID]
	t.endsInCall = false
	switch {
	case step.IsRejectedCall():
		t.refusals++
	case step.IsCall():
		t.calls++
		t.endsInCall = true
	case step.IsCreate():
		t.creates = true
	case step.Deletes():
		t.drops = true
	default:
		t.hasOtherSteps = true
	}
	w[step.ID] = t
}

// Touched reports whether the runs have worked on a resource at all, even if AWS refused.
func (w Writes) Touched(id string) bool {
	_, hasSteps := w[id]
	return hasSteps
}

// Changed reports whether the runs have changed a resource's object or its record.
func (w Writes) Changed(id string) bool { return w.Sent(id) || w[id].hasOtherSteps }

// Sent reports whether the runs may have created, updated or deleted a resource's object.
func (w Writes) Sent(id string) bool { return w.Called(id) || w[id].creates || w[id].drops }

// Called reports whether the runs have made a call for an existing object, and AWS did not refuse it.
func (w Writes) Called(id string) bool { return w[id].calls > w[id].refusals }

// WasRefused reports whether the runs have made calls for an existing object, and AWS refused all of them.
func (w Writes) WasRefused(id string) bool { return w[id].refusals > 0 && !w.Called(id) }

// IsUnanswered reports whether the runs' last step for a resource announces a call, which may never have reached AWS.
func (w Writes) IsUnanswered(id string) bool { return w[id].endsInCall }

// SentIDs returns the sorted logical IDs for which Sent is true.
func (w Writes) SentIDs() []string { return lists.Filter(lists.SortedKeys(w), w.Sent) }
