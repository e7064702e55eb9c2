package plan

import (
	"slices"

	"reclaim/engine/model/record"
)

// Deployed is what a stack's runs say about the resources that are wanted. A plan that never ran has no part in it.
type Deployed struct {
	Run *record.Execution // the last deploy of the whole stack
	// Items are those of that run's plan, and what later runs wanted: a deploy of some resources, or an unfinished rollback.
	Items []Item
}

// LastDeployed returns nil if a stack's runs include no such deploy, or the store no longer has a usable plan of it.
func LastDeployed(v record.View, runs []record.Execution) (*Deployed, error) {
	run := record.LastWholeDeploy(runs)
	if run == nil {
		return nil, nil
	}
	p, err := LoadUsable(v, run.Plan)
	if err != nil || p == nil {
		return nil, err
	}
	deployed := &Deployed{Run: run, Items: p.Items}
	at := slices.IndexFunc(runs, func(e record.Execution) bool { return e.ID == run.ID })
	for _, later := range runs[at+1:] {
		hasTemplate := later.Verb == record.VerbDeploy || later.Basis.AsOf != ""
		if later.Refused || !hasTemplate {
			continue
		}
		p, err := LoadUsable(v, later.Plan)
		if err != nil || p == nil { // it may have wanted anything
			return nil, err
		}
		deployed.Items = append(deployed.Items, slices.DeleteFunc(p.Items, func(it Item) bool { return it.Removal })...)
	}
	return deployed, nil
}

// Dropped returns the IDs that the deployed template no longer has, and that its deploy was therefore to remove.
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
