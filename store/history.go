package store

import (
	"cmp"
	"context"
	"errors"
	"slices"

	"reclaim/engine/model/record"
)

// PutStep appends a step of the fence's execution and returns its sequence number.
func (t *tx) PutStep(step record.Step) (uint64, error) {
	if step.Stack.IsZero() {
		step.Stack = t.fence.Stack
	}
	if err := t.checkStack("step "+step.Name, step.Stack); err != nil {
		return 0, err
	}
	if step.Name == "" {
		return 0, errors.New("write step: it has no name")
	}
	step.Execution = t.fence.Execution
	step.Epoch = t.fence.Epoch
	var err error
	//seed:journal-number
	step.Seq, err = t.next(bucketJournal)
	if err != nil {
		return 0, err
	}
	key := numberedKey(step.Stack, step.Seq)
	if err := t.checkUnused(bucketJournal, key); err != nil {
		return 0, err
	}
	return step.Seq, t.put(bucketJournal, key, &step)
}

// Steps returns the stack's journal.
func (v *view) Steps(s record.StackID, from uint64, limit int) ([]record.Step, error) {
	return list(v, bucketJournal, s, number(from), limit, func(t *record.Step) record.StackID { return t.Stack })
}

// PutExecution writes the summary of an execution of the fence's stack.
func (t *tx) PutExecution(e record.Execution) error {
	if err := t.checkStack("run "+e.ID, e.Stack); err != nil {
		return err
	}
	if e.ID == "" {
		return errors.New("write run: it has no ID")
	}
	return t.putExecution(e)
}

func (t *tx) putExecution(e record.Execution) error {
	return t.put(bucketExecutions, executionKey(e.Stack, e.ID), e)
}

// Executions returns the stack's executions, oldest first.
func (v *view) Executions(s record.StackID) ([]record.Execution, error) {
	out, err := listThrough(v.caches.runs, v, bucketExecutions, s, "", 0, func(e *record.Execution) record.StackID { return e.Stack })
	slices.SortStableFunc(out, func(a, b record.Execution) int { return a.Began.Compare(b.Began) })
	// Clocks can disagree, so lock numbers decide (S12). Runs of older versions have none, and keep their place.
	byEpoch := func(a, b record.Execution) int { return cmp.Compare(a.Epoch, b.Epoch) }
	if slices.IsSortedFunc(out, byEpoch) {
		return out, err
	}
	numbered := slices.DeleteFunc(slices.Clone(out), func(e record.Execution) bool { return e.Epoch == 0 })
	slices.SortStableFunc(numbered, byEpoch)
	for i := range out {
		if out[i].Epoch != 0 {
			out[i] = numbered[0]
			numbered = numbered[1:]
		}
	}
	return out, err
}

// SaveDecision keeps a decision before it is carried out.
func (s *Store) SaveDecision(ctx context.Context, d record.Decision) error {
	if d.Stack.IsZero() || d.ID == "" {
		return errors.New("save decision: it needs a stack and a resource")
	}
	return s.writeUnlocked(&job{ctx: ctx, stack: d.Stack, f: func(t *tx) error { return t.putDecision(d) }})
}

// PutDecision writes a decision of the fence's stack; one with the same record, revision and time is replaced.
func (t *tx) PutDecision(d record.Decision) error {
	if err := t.checkStack("decision on "+d.ID, d.Stack); err != nil {
		return err
	}
	return t.putDecision(d)
}

func (t *tx) putDecision(d record.Decision) error {
	return t.put(bucketDecisions, decisionKey(d), d)
}

// Decisions returns the stack's decisions, oldest first.
func (v *view) Decisions(s record.StackID) ([]record.Decision, error) {
	out, err := list(v, bucketDecisions, s, "", 0, func(d *record.Decision) record.StackID { return d.Stack })
	slices.SortStableFunc(out, func(a, b record.Decision) int { return a.At.Compare(b.At) })
	return out, err
}
