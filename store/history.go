package store

import (
	"cmp"
	"context"
	"errors"
	"slices"

	"reclaim/engine/model/record"
	"reclaim/engine/support/lists"
)

// PutStep appends a step of the fence's run and returns its sequence number.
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
	step.RunID = t.fence.RunID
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

var stepTable = table[record.Step]{bucket: bucketJournal, stackOf: func(s *record.Step) record.StackID { return s.Stack }}

// Steps returns the stack's journal. Pages are not cached, so that reading a large journal in pages takes little memory.
func (v *view) Steps(s record.StackID, from uint64, limit int) ([]record.Step, error) {
	if from == 0 && limit == 0 {
		return sharedRows(v, stepTable, s)
	}
	return list(v, bucketJournal, s, number(from), limit, stepTable.stackOf)
}

// PutRun writes the summary of a run of the fence's stack.
func (t *tx) PutRun(run record.Run) error {
	if err := t.checkStack("run "+run.ID, run.Stack); err != nil {
		return err
	}
	if run.ID == "" {
		return errors.New("write run: it has no ID")
	}
	return t.putRun(run)
}

func (t *tx) putRun(run record.Run) error {
	return t.put(bucketRuns, runKey(run.Stack, run.ID), run)
}

var runTable = table[record.Run]{
	bucket:  bucketRuns,
	stackOf: func(run *record.Run) record.StackID { return run.Stack },
	order:   oldestFirst,
}

// Runs returns the stack's runs, oldest first.
func (v *view) Runs(s record.StackID) ([]record.Run, error) {
	return sharedRows(v, runTable, s)
}

// oldestFirst returns the indexes of runs in the order in which they began. It sorts indexes, because a run is large.
func oldestFirst(runs []record.Run) []int {
	order := make([]int, len(runs))
	for i := range order {
		order[i] = i
	}
	slices.SortStableFunc(order, func(a, b int) int { return runs[a].Began.Compare(runs[b].Began) })
	// Clocks can disagree, so lock numbers decide (S12). Runs of older versions have none, and keep their place.
	isNumbered := func(i int) bool { return runs[i].Epoch != 0 }
	numbered := lists.Filter(order, isNumbered)
	slices.SortStableFunc(numbered, func(a, b int) int { return cmp.Compare(runs[a].Epoch, runs[b].Epoch) })
	for place, i := range order {
		if isNumbered(i) {
			order[place] = numbered[0]
			numbered = numbered[1:]
		}
	}
	return order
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
