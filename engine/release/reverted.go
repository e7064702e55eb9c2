package release

import (
	"cmp"
	"slices"
	"time"

	"reclaim/engine/model/record"
	"reclaim/engine/support/lists"
)

// This file says between which commits git must look for a release's edits. For example, commit A is deployed, and commit
// B only edits the README, so its deploy stores no run. The release of commit C has then edited what differs from B.

// ReversalOf returns the way back from the deploy runs[at], or nil if the stack had no release before it.
func ReversalOf(runs []record.Run, at int) *Reversal {
	target := record.TargetBefore(runs, at)
	if target < 0 {
		return nil
	}
	return reversalBetween(runs, target, at)
}

// reversalBetween returns the way back from runs[at] to runs[target].
func reversalBetween(runs []record.Run, target, at int) *Reversal {
	first := cmp.Or(cmp.Or(lists.Where(runs[target+1:at], mayHaveApplied)...), &runs[at])
	return &Reversal{From: &runs[at], To: OriginOf(&runs[target], runs), Since: first.Basis.Checkout.Since}
}

// LastReversals returns the ways back from a stack's last release, the newest first. There are several if deploys have
// failed since the last one that went live, because such a deploy may be an attempt of the revert itself.
func LastReversals(runs []record.Run) (reversals []*Reversal) {
	for at := range slices.Backward(runs) {
		run := &runs[at]
		if run.Verb != record.VerbDeploy || run.Refused || !mayHaveChanged(run) {
			continue
		}
		if reversal := ReversalOf(runs, at); reversal != nil {
			reversals = append(reversals, reversal)
		}
		if run.WentLive() {
			break
		}
	}
	return reversals
}

// HasAppliedSince reports whether a run may have changed a stack after a time.
func HasAppliedSince(runs []record.Run, t time.Time) bool {
	last := newestMatch(runs, mayHaveApplied)
	return last != nil && (!t.After(last.Began) || t.Before(last.Ended))
}
