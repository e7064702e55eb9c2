package record

import (
	"slices"
	"strings"
)

// Releases up to 70d41be6 had termination protection as their only guard, in CDK.Protected. Their plans must keep their fingerprints,
// so that member is read and never converted.

// Wanted returns the guards that a run with this basis stores.
func (b *Basis) Wanted() Guards {
	if b.CDK.Protected {
		return b.Guards.And(Protection)
	}
	return b.Guards
}

// protectedByEarlierRelease reports whether runs of releases up to 70d41be6 left termination protection on. In those
// releases, any deploy that was not refused could turn the protection off.
func protectedByEarlierRelease(runs []Execution) bool {
	last := lastInEffect(runs, func(e *Execution) bool {
		if e.Basis.CDK.Protected {
			return e.deploys() || e.Verb == VerbRebuild
		}
		return e.deploys() && !e.Refused
	})
	return last != nil && last.Basis.CDK.Protected
}

// earlierUnapprovedDelete starts the reason that releases up to 11847877 stored for a delete without an approval.
const earlierUnapprovedDelete = "It was not approved; it needs --allow-delete "

// listsOnlyUnapprovedDeletes reports whether a run's problems prove that it left nothing but unapproved deletes. It
// substitutes for DeletesBlocked, which releases up to 11847877 did not store. An unset ChangesLeft is no proof, because
// releases up to f8d782f8 did not store that either.
func (e *Execution) listsOnlyUnapprovedDeletes() bool {
	listsAll := len(e.Problems) > 0 && len(e.Problems) == e.Counts["blocked"] && e.Counts["skipped"] == 0
	isOther := func(p Problem) bool { return !strings.HasPrefix(p.Reason, earlierUnapprovedDelete) }
	return listsAll && !e.ChangesLeft && !slices.ContainsFunc(e.Problems, isOther)
}

// mayHaveLeftOnlyDeletes reports whether a deploy was blocked, but did not fail. For releases up to 11847877, that is
// no proof that the deploy went live. It only keeps the deploy's revisions from being provisional, because they may be
// in service.
func (e *Execution) mayHaveLeftOnlyDeletes() bool { return e.Verb == VerbDeploy && e.wasOnlyBlocked() }
