package record

// Releases up to 70d41be6 had termination protection as their only guard, in CDK.Protected. Their plans must keep their fingerprints,
// so that member is read and never converted.

// Wanted returns the guards that a run with this basis stores.
func (b *Basis) Wanted() Guards {
	if b.CDK.Protected {
		return b.Guards.And(Protection)
	}
	return b.Guards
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
