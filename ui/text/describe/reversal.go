package describe

import (
	"cmp"

	"reclaim/engine/app/prepare"
	"reclaim/engine/model/record"
	"reclaim/engine/release"
)

// ReleaseName names a deploy by its commit's subject. Outside git and in public text, it names the run.
func ReleaseName(deployed *record.Run) string {
	return cmp.Or(deployed.Basis.Git.Name(), release.Label(deployed))
}

// A Reversal has the releases on both sides of a planned rollback. Either may be nil.
type Reversal struct {
	Undone, Target *record.Run
	IsPartial      bool // only a part of Target was deployed
}

// ReversalOf returns a zero Reversal unless the plans are those of a rollback.
func ReversalOf(plans *prepare.PlanSet) Reversal {
	target, isPartial := plans.RollbackTarget()
	return Reversal{Undone: plans.RolledBackDeploy(), Target: target, IsPartial: isPartial}
}

// Reversal is ReversalOf, or zero if only the plans are known.
func (d PlanSet) Reversal() Reversal {
	if d.source == nil {
		return Reversal{}
	}
	return ReversalOf(d.source)
}

// TargetName returns a name of the target, and says if the rollback returns to only a part of that release.
func (r Reversal) TargetName(name string) string {
	if r.IsPartial {
		return "a part of " + name
	}
	return name
}
