package release

import (
	"cmp"

	"reclaim/engine/model/record"
)

// Label names a deploy in a message: "e-5c6b32bd (commit 1a2b3c4d)", or only its ID if the commit is not known.
func Label(deployed *record.Execution) string {
	if deployed.Basis.Git.Commit == "" {
		return deployed.ID
	}
	return deployed.ID + " (commit " + deployed.Basis.Git.Short() + ")"
}

// A Reversal has the deploy that a rollback undoes, and the deploy that it returns to.
type Reversal struct {
	From, To *record.Execution
}

// ReversalOf returns the deploys of a rollback. It returns nil for a rollback that only deletes, and for any other run.
// runs are all runs of the rollback's stack, oldest first.
func ReversalOf(run *record.Execution, runs []record.Execution) *Reversal {
	if run.Basis.AsOf == "" {
		return nil
	}
	undone := indexOf(runs, run.Of)
	if undone < 0 {
		return nil
	}
	return &Reversal{From: &runs[undone], To: OriginOf(run, runs)}
}

// Commits returns the abbreviated commits of both deploys, with a run's ID instead of an unknown commit. A partial
// target is "part of 1a2b3c4d". ok is false if r is nil, or if the commits do not tell the deploys apart.
func (r *Reversal) Commits() (from, to string, ok bool) {
	if r == nil || r.From.Basis.Git.Is(r.To.Basis.Git) {
		return "", "", false
	}
	to = r.To.Basis.Git.Short()
	if to != "" && r.To.IsFinishedPart() {
		to = "part of " + to
	}
	return cmp.Or(r.From.Basis.Git.Short(), r.From.ID), cmp.Or(to, r.To.ID), true
}

// newerReversal returns the reversal with the newer target. Either may be nil. The stacks of a release can return to
// different commits, because a deploy skips an unchanged stack.
func newerReversal(x, y *Reversal) *Reversal {
	if x != nil && y != nil && y.To.Began.After(x.To.Began) {
		return y
	}
	return cmp.Or(x, y)
}
