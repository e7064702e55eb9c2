package prepare

import (
	"context"
	"slices"

	"reclaim/engine/plan"
	"reclaim/engine/support/lists"
)

// LetGo gives the steps of a plan set new changes, whose plans retain some removed resources; see plan.Plan.LetGo. ids
// has the logical IDs for each step.
//
// The same plans and answers always give the same fingerprints, so a repeated command recognizes its earlier run. A
// deploy's new plans are saved, because history and a rollback read the plan of a run.
func (pl *Planner) LetGo(ctx context.Context, r *PlanSet, ids map[*Step][]string) error {
	steps := r.Planned()
	changes := make([]*Change, len(steps))
	first := len(steps)
	for i, step := range steps {
		rewritten, err := step.Change.Plan.LetGo(ids[step])
		if err != nil {
			return err
		}
		if rewritten != step.Change.Plan {
			first = min(first, i)
		}
		changes[i] = step.Change.withCopyOf(rewritten)
	}
	if err := renewFingerprints(changes[first:]); err != nil {
		return err
	}
	for i, step := range steps {
		_, isAnswered := ids[step] // If its answers were withdrawn, its own plan must be the newest again.
		if !isAnswered && changes[i].Plan.Fingerprint == step.Change.Plan.Fingerprint {
			continue
		}
		step.Change = changes[i]
		if step.Saved != nil {
			step.Change.wasDeployed = wasDeployed(step.Change.Plan, step.Change.runs)
		}
		if err := pl.saveIfDeploy(ctx, step.Change); err != nil {
			return err
		}
	}
	return nil
}

// withCopyOf returns a copy of the change with a copy of p, on which renewFingerprints may work.
func (c *Change) withCopyOf(p *plan.Plan) *Change {
	copied := *c
	copied.Plan = new(*p)
	copied.Plan.Fingerprint = c.Plan.Fingerprint
	copied.Plan.Basis.Answers = slices.Clone(p.Basis.Answers)
	return &copied
}

// saveIfDeploy stores the plan of a deploy as its stack's newest plan. The store keeps no plan of a destroy.
func (pl *Planner) saveIfDeploy(ctx context.Context, c *Change) error {
	if c.Plan.Verb != plan.VerbDeploy {
		return nil
	}
	return pl.save(ctx, c)
}

// Clone returns a plan set with the same plans, whose steps can get other changes without affecting r.
func (r *PlanSet) Clone() *PlanSet {
	clone := &PlanSet{Selection: r.Selection, Dropped: r.Dropped}
	cloneOf := map[*Step]*Step{}
	for _, step := range r.Steps {
		cloneOf[step] = new(*step)
		clone.Steps = append(clone.Steps, cloneOf[step])
	}
	for _, step := range clone.Steps {
		step.After = lists.Map(step.After, func(earlier *Step) *Step { return cloneOf[earlier] })
	}
	for _, step := range clone.Planned() {
		step.Change = new(*step.Change)
		if step.Change.PlanSet != nil {
			step.Change.PlanSet = clone
		}
	}
	return clone
}
