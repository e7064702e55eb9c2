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

// HasOnlyEarlierGuard reports whether CDK.Protected can express all of the run's guards, so that releases up to 70d41be6
// would obey them. Those releases keep the protection only for a CDK stack. A destroy or a rollback also qualifies,
// because it only repeats the stored guards.
func (h *Lock) HasOnlyEarlierGuard() bool {
	isOnlyProtected := !h.NeedsUpgrade && slices.Equal(h.Basis.Guards, Guards{Protection})
	return isOnlyProtected && (h.Basis.CDK.Stack != "" || h.Verb == VerbDestroy || h.Verb == VerbRollback)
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
