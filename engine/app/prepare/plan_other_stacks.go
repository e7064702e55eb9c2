package prepare

import (
	"context"
	"slices"

	"reclaim/engine/app/stackinfo"
	"reclaim/engine/input/assembly"
	"reclaim/engine/model/record"
	"reclaim/engine/plan"
	"reclaim/engine/support/optional"
)

// An OtherStack is a stack of an app that a plan set leaves out.
type OtherStack struct {
	Path     string
	IsEdited bool // its template differs from that of its last deploy
}

// OtherStacks returns the stacks of a CDK app or reclaim.yaml that a set of new deploy plans leaves out. It reads only
// their templates and the store. Another stage never counts as edited, because it is meant to lag behind.
func (pl *Planner) OtherStacks(ctx context.Context, r *PlanSet) (others []OtherStack) {
	add := func(place assembly.Place, template string) {
		if slices.ContainsFunc(r.Steps, func(s *Step) bool { return s.Name == place.Name }) {
			return
		}
		isInStage := func(s *Step) bool { return s.Change.Target.CDK.Stage() == place.Stage }
		isRelated := place.Stage == "" || slices.ContainsFunc(r.Planned(), isInStage)
		others = append(others, OtherStack{Path: place.Path, IsEdited: isRelated && pl.differsFromDeploy(ctx, place.Name, template)})
	}
	switch t := r.Planned()[0].Change.Target; {
	case t.CDK != nil:
		for _, s := range t.CDK.Assembly.Stacks {
			add(s.Place(), s.Template)
		}
	case t.project.Stacks[t.Name].Name != "":
		for _, name := range t.project.Names() {
			add(assembly.Place{Name: name, Path: name}, t.project.Stacks[name].Template)
		}
	}
	return others
}

// differsFromDeploy reports whether a stack is deployed, but not with the content that a template file has now.
func (pl *Planner) differsFromDeploy(ctx context.Context, name, template string) bool {
	var deployed []stackinfo.PlannedTemplate
	for _, id := range optional.Value(pl.StacksNamed(ctx, name)) { // The result is only a hint.
		last := optional.Value(pl.LastDeploy(ctx, id))
		p := optional.Value(pl.Read(ctx, func(v record.View) (*plan.Plan, error) {
			return plan.LoadUsable(v, last.Plan)
		}))
		if p != nil {
			deployed = append(deployed, stackinfo.PlannedTemplate{Path: template, SHA256: p.Template.SHA256})
		}
	}
	return slices.ContainsFunc(deployed, stackinfo.PlannedTemplate.IsEdited)
}
