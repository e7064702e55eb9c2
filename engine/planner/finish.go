package planner

import (
	"reclaim/engine/model/record"
	"reclaim/engine/model/value"
	"reclaim/engine/plan"
)

// Unfinished holds the extra inputs for finishing a deploy from its stored source. Unlike with Stored, the template is
// not an earlier one, so it is planned like the user's files.
type Unfinished struct {
	Run  string     // the run whose command is finished
	Plan *plan.Plan // what that command meant to do in this stack
	Git  record.Git // the commit that it deployed
}

// describe makes a plan that of the unfinished deploy's files. The pipeline's next deploy then finds its own commit,
// and does not stop as it would after a rollback (S94).
func (u *Unfinished) describe(p *plan.Plan) {
	was := u.Plan
	p.Template.SHA256 = was.Template.SHA256
	p.Template.Sources = was.Template.Sources
	p.Basis.FromStore = u.Run
	p.Basis.Git = u.Git
	p.Basis.Checkout = was.Basis.Checkout
	p.Basis.Template = was.Basis.Template
	p.Basis.Repository = was.Basis.Repository
}

// repeatUnfinishedMarks gives the items of a finish the marks that only git could tell the unfinished deploy.
func (m *maker) repeatUnfinishedMarks() {
	if m.opts.Finishes == nil {
		return
	}
	find := m.opts.Finishes.Plan.Finder()
	for i := range m.plan.Items {
		it := &m.plan.Items[i]
		planned := find(it.ID, it.Gen)
		if planned == nil || !it.CanRun() {
			continue
		}
		it.Overwrites = planned.Overwrites
		it.Marks.OfMissingDeploy = planned.Marks.OfMissingDeploy
		removesSameObject := it.Action == planned.Action && it.ExistingID() == planned.ExistingID()
		if planned.Marks.ImpliedByYes && removesSameObject && !it.Marks.LosesMembers {
			it.Marks.ImpliedByYes = true
		}
	}
}

// reinstatesOf returns the displaced values that the unfinished deploy was sending back to a resource.
func (u *Unfinished) reinstatesOf(id string) value.Map {
	if planned := u.Plan.Item(id, 0); planned != nil {
		return planned.Reinstates
	}
	return nil
}
