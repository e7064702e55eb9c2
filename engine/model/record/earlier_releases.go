package record

import "slices"

// Releases up to 70d41be6 had termination protection as their only guard, in CDK.Protected. Their plans must keep their fingerprints,
// so that member is read and never converted.

// Wanted returns the guards that a run with this basis stores.
func (b *Basis) Wanted() Guards {
	if b.CDK.Protected {
		return b.Guards.And(Protection)
	}
	return b.Guards
}

// HasOnlyEarlierGuard reports whether those releases would obey all that a run stores, once it has CDK.Protected. Only the protection
// of a CDK app's stack lasts there, since a deploy of anything else lifts it. A destroy or a rollback only repeats what is stored.
func (h *Lock) HasOnlyEarlierGuard() bool {
	isOnlyProtected := !h.NeedsUpgrade && slices.Equal(h.Basis.Guards, Guards{Protection})
	return isOnlyProtected && (h.Basis.CDK.Stack != "" || h.Verb == VerbDestroy || h.Verb == VerbRollback)
}

// protectedByEarlierRelease goes by the rule of those releases: any deploy that was not refused could lift the protection.
func protectedByEarlierRelease(runs []Execution) bool {
	last := lastInEffect(runs, func(e *Execution) bool {
		if e.Basis.CDK.Protected {
			return e.deploys() || e.Verb == VerbRebuild
		}
		return e.deploys() && !e.Refused
	})
	return last != nil && last.Basis.CDK.Protected
}
