package planner

import "context"

// verbs is a set of the kinds of plan.
type verbs uint8

const (
	verbDeploy    verbs = 1 << iota // of files or of a stored template; an import and an export plan one too
	verbRestore                     // a rollback to the template of an earlier deploy
	verbUndoRun                     // a rollback that only removes what one run has created
	verbUndoStack                   // the rollback of a stack that a release has added
	verbDestroy
	verbRemove // a destroy of some generations, such as orphans
	verbLeave  // a destroy that finds nothing, because CloudFormation has the stack
)

// A phase says what a pass is for.
type phase int

const (
	phaseBlock phase = iota
	phaseOrder
	phaseRequire
	phaseImply
	phaseCheck
	phaseNote
)

// A pass is one row of the table in passes.go.
type pass struct {
	phase phase
	verbs verbs
	run   any
}

func row[F func(*maker) | func(*maker, context.Context) | func(*maker, context.Context) error](p phase, v verbs, run F) pass {
	return pass{p, v, run}
}

// runPasses runs the passes of the plan's verb, until one fails.
func (m *maker) runPasses(ctx context.Context) error {
	for _, p := range passes {
		if p.verbs&m.verb == 0 {
			continue
		}
		switch run := p.run.(type) {
		case func(*maker):
			run(m)
		case func(*maker, context.Context):
			run(m, ctx)
		case func(*maker, context.Context) error:
			if err := run(m, ctx); err != nil {
				return err
			}
		}
	}
	return nil
}
