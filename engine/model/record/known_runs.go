package record

import (
	"context"
	"slices"
)

// WithRuns returns a store whose reads show a stack's runs as the caller has already read them. It passes the runs on
// to the queries that a plan makes across stacks, such as Exports. A run must not use it, because the reads under a lock
// have to be fresh.
func WithRuns(st Store, stack StackID, runs []Execution) Store {
	return storeWithRuns{st, stack, runs}
}

type storeWithRuns struct {
	Store
	stack StackID
	runs  []Execution
}

func (s storeWithRuns) Read(ctx context.Context, read func(View) error) error {
	return s.Store.Read(ctx, func(v View) error { return read(viewWithRuns{v, s.stack, s.runs}) })
}

type viewWithRuns struct {
	View
	stack StackID
	runs  []Execution
}

func (v viewWithRuns) Executions(id StackID) ([]Execution, error) {
	if id != v.stack {
		return v.View.Executions(id)
	}
	return slices.Clone(v.runs), nil // A caller may reorder the list.
}
