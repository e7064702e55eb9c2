package plan

import (
	"slices"

	"reclaim/engine/model/record"
)

// Deployed describes the resources that a stack should have, according to its past runs. Plans that never ran are
// ignored.
type Deployed struct {
	Run *record.Run // the last deploy of the whole stack, or a later rollback that left only deletes
	// Items holds the items of that deploy's plan, followed by the items of later partial deploys and unfinished
	// rollbacks. The removals of a later run are omitted, unless the run is a rollback that left only deletes.
	Items []Item
}

// LastDeployed loads the items of the last whole-stack deploy and of the runs after it. It returns nil if there is no
// such deploy, or if one of the plans is missing or unusable.
func LastDeployed(v record.View, runs []record.Run) (*Deployed, error) {
	run := record.LastWholeDeploy(runs)
	if run == nil {
		return nil, nil
	}
	p, err := LoadUsable(v, run.Plan)
	if err != nil || p == nil {
		return nil, err
	}
	deployed := &Deployed{Run: run, Items: p.Items}
	at := slices.IndexFunc(runs, func(other record.Run) bool { return other.ID == run.ID })
	for _, later := range runs[at+1:] {
		hasTemplate := later.Verb == record.VerbDeploy || later.Basis.AsOf != ""
		if later.Refused || !hasTemplate {
			continue
		}
		p, err := LoadUsable(v, later.Plan)
		if err != nil || p == nil { // Without this plan, the wanted resources are unknown.
			return nil, err
		}
		leftOnlyDeletes := later.IsRollbackInEffect() && later.Outcome() >= record.RunLive
		if leftOnlyDeletes {
			deployed.addRollback(&later, p)
			continue
		}
		deployed.Items = append(deployed.Items, slices.DeleteFunc(p.Items, func(it Item) bool { return it.Removal })...)
	}
	return deployed, nil
}

// addRollback replaces the items of the resources that a rollback's plan covers. The other items stay, because a
// rollback's plan omits what earlier deploys have left over. A resource whose removal is blocked is still needed, such
// as the last outbound rule of a security group.
func (d *Deployed) addRollback(run *record.Run, p *Plan) {
	items := slices.DeleteFunc(p.Items, func(it Item) bool { return it.Removal && !it.CanRun() })
	covered := map[string]bool{}
	for i := range items {
		covered[items[i].ID] = true
	}
	others := slices.DeleteFunc(d.Items, func(it Item) bool { return covered[it.ID] })
	d.Run = run
	d.Items = slices.Concat(others, items)
}

// Dropped returns the logical IDs that the last deploy planned to remove because its template no longer declares them.
func (d *Deployed) Dropped() map[string]bool {
	dropped := map[string]bool{}
	for i := range d.Items {
		if d.Items[i].Removal {
			dropped[d.Items[i].ID] = true
		}
	}
	for i := range d.Items {
		if !d.Items[i].Removal {
			delete(dropped, d.Items[i].ID)
		}
	}
	return dropped
}
