package release

import (
	"cmp"
	"sync"

	"reclaim/engine/model/record"
	"reclaim/engine/support/lists"
)

// Label names a deploy in a message: "e-5c6b32bd (commit 1a2b3c4d)", or only its ID if the commit is not known.
func Label(deployed *record.Run) string {
	if deployed.Basis.Git.Commit == "" {
		return deployed.ID
	}
	return deployed.ID + " (commit " + deployed.Basis.Git.Short() + ")"
}

// A Reversal has the deploy that a rollback undoes, and the deploy that it returns to.
type Reversal struct {
	From, To *record.Run
	// Since is a later commit than To's that also matched the stack, or ""; see record.Checkout.Since.
	Since string
}

// ReadReversals returns the deploys of each rollback in some stacks, by the rollback's ID. It omits the rollbacks that
// only delete. To is the deploy whose commit the stack runs again, which may be another stack's; see Sightings.LastMatch.
func ReadReversals(v record.View, stacks ...record.StackID) (map[string]*Reversal, error) {
	readSightings := sync.OnceValues(func() (Sightings, error) { return ReadSightings(v, stacks...) })
	reversals := map[string]*Reversal{}
	for _, stack := range stacks {
		runs, err := v.Runs(stack)
		if err != nil {
			return nil, err
		}
		for _, rollback := range lists.Where(runs, func(run *record.Run) bool { return run.Of != "" }) {
			undone, target := indexOf(runs, rollback.Of), indexOf(runs, rollback.Basis.AsOf)
			if undone < 0 || target < 0 {
				continue
			}
			sightings, err := readSightings()
			if err != nil {
				return nil, err
			}
			reversals[rollback.ID] = &Reversal{From: &runs[undone], To: sightings.LastMatch(&runs[target], runs)}
		}
	}
	return reversals, nil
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
// different commits, because a deploy may cover only some of them.
func newerReversal(x, y *Reversal) *Reversal {
	if x != nil && y != nil && y.To.Began.After(x.To.Began) {
		return y
	}
	return cmp.Or(x, y)
}
