package record

import (
	"slices"
	"strings"
)

// Early builds of version 0.1 had termination protection as their only guard, in CDK.Protected. Their plans must keep their
// fingerprints, so that member is read and never converted.

// Wanted returns the guards that a run with this basis stores.
func (b *Basis) Wanted() Guards {
	if b.CDK.Protected {
		return b.Guards.And(Protection)
	}
	return b.Guards
}

// protectedByEarlierRelease reports whether runs of those builds left termination protection on. In those
// builds, any deploy that was not refused could turn the protection off.
func protectedByEarlierRelease(runs []Run) bool {
	last := lastInEffect(runs, func(run *Run) bool {
		if run.Basis.CDK.Protected {
			return run.deploys() || run.Verb == VerbRebuild
		}
		return run.deploys() && !run.Refused
	})
	return last != nil && last.Basis.CDK.Protected
}

// earlierUnapprovedDelete starts the reason that version 0.1 stored for a delete without an approval.
const earlierUnapprovedDelete = "It was not approved; it needs --allow-delete "

// listsOnlyUnapprovedDeletes reports whether a run's problems prove that it left nothing but unapproved deletes. It
// substitutes for DeletesBlocked, which some builds of version 0.1 did not store. An unset ChangesLeft is no proof, because
// the earliest builds did not store that either.
func (run *Run) listsOnlyUnapprovedDeletes() bool {
	listsAll := len(run.Problems) > 0 && len(run.Problems) == run.Counts[countBlocked] && run.Counts[countSkipped] == 0
	isOther := func(p Problem) bool { return !strings.HasPrefix(p.Reason, earlierUnapprovedDelete) }
	return listsAll && !run.ChangesLeft && !slices.ContainsFunc(run.Problems, isOther)
}

// mayHaveLeftOnlyDeletes reports whether a deploy was blocked, but did not fail. For those builds, that is
// no proof that the deploy went live. It only keeps the deploy's revisions from being provisional, because they may be
// in service.
func (run *Run) mayHaveLeftOnlyDeletes() bool { return run.Verb == VerbDeploy && run.wasOnlyBlocked() }
