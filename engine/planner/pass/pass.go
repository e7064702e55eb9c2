// Package pass defines a step of planning that looks at a whole plan, and the [Draft] on which such steps work.
//
// The planner first decides about each resource alone. Everything after that is a [Pass] in one [List], which is in
// planner/passes.go. For example, one pass sees that two new queues have the same name, and blocks both. A later one
// blocks the function that uses them.
package pass

import (
	"context"
	"path"
	"reflect"
	"runtime"
	"testing"

	"reclaim/engine/support/invariant"
)

// Verbs is a set of the kinds of plan.
type Verbs uint8

const (
	Deploy    Verbs = 1 << iota // of files or of a stored template; an import and an export plan one too
	Restore                     // a rollback to the template of an earlier deploy
	UndoRun                     // a rollback that only removes what one run has created
	UndoStack                   // the rollback of a stack that a release has added
	Destroy                     // of a whole stack
	Remove                      // a destroy of some generations, such as orphans
	Leave                       // a destroy that finds nothing, because CloudFormation has the stack
)

// A Phase says what a pass may do to the items. Any pass may add messages, and may fail.
type Phase string

const (
	PhaseBlock   Phase = "Block"
	PhaseOrder   Phase = "Order"
	PhaseMark    Phase = "Mark"
	PhaseRequire Phase = "Require"
	PhaseImply   Phase = "Imply"
	PhaseCheck   Phase = "Check"
	PhaseNote    Phase = "Note"
)

// Func is the function of a pass. It takes a context and returns an error only if it needs to.
type Func interface {
	func(*Draft) | func(context.Context, *Draft) | func(context.Context, *Draft) error
}

// A Pass is one step of planning.
type Pass struct {
	Phase Phase
	Verbs Verbs
	// ReadsApprovals is set if the pass calls Draft.NeedsOnlyYes.
	ReadsApprovals bool

	run any // a Func
}

// Block returns a pass that decides whether items run. Instead of blocking an item, it may order the item or make it
// need an approval.
func Block[F Func](v Verbs, run F) Pass { return Pass{Phase: PhaseBlock, Verbs: v, run: run} }

// Order returns a pass that says what waits for what, and what runs together.
func Order[F Func](v Verbs, run F) Pass { return Pass{Phase: PhaseOrder, Verbs: v, run: run} }

// Mark returns a pass that tells the run how to carry out items, with plan.Marks. It adds no edge and no group.
func Mark[F Func](v Verbs, run F) Pass { return Pass{Phase: PhaseMark, Verbs: v, run: run} }

// Require returns a pass that adds to the approvals that items need.
func Require[F Func](v Verbs, run F) Pass { return Pass{Phase: PhaseRequire, Verbs: v, run: run} }

// Imply returns a pass that says which of those approvals --yes gives.
func Imply[F Func](v Verbs, run F) Pass { return Pass{Phase: PhaseImply, Verbs: v, run: run} }

// Check returns a pass that may refuse the whole plan.
func Check[F Func](v Verbs, run F) Pass { return Pass{Phase: PhaseCheck, Verbs: v, run: run} }

// Note returns a pass that only describes the plan and its items.
func Note[F Func](v Verbs, run F) Pass { return Pass{Phase: PhaseNote, Verbs: v, run: run} }

// ReadingApprovals returns the pass, declared as one that asks what --yes approves. No later pass may change the answer.
func (p Pass) ReadingApprovals() Pass {
	p.ReadsApprovals = true
	return p
}

// Name returns the name of the pass's function, such as "guard.BlockClaimed".
func (p Pass) Name() string {
	return path.Base(runtime.FuncForPC(reflect.ValueOf(p.run).Pointer()).Name())
}

func (p Pass) call(ctx context.Context, d *Draft) error {
	switch run := p.run.(type) {
	case func(*Draft):
		run(d)
	case func(context.Context, *Draft):
		run(ctx, d)
	case func(context.Context, *Draft) error:
		return run(ctx, d)
	}
	return nil
}

// A List has passes in the order in which they run.
type List []Pass

// Run runs the passes of the draft's verb, until one fails. In tests, it panics if a pass does what its row forbids.
func (l List) Run(ctx context.Context, d *Draft) error {
	audit := audit{isOn: testing.Testing() && len(d.Plan.Items) <= mostAudited}
	for _, p := range l {
		if p.Verbs&d.Verb == 0 {
			continue
		}
		audit.begin(d)
		if err := p.call(ctx, d); err != nil {
			return err
		}
		invariant.Check(audit.end(p, d))
	}
	return nil
}
