package stackinfo

import (
	"context"
	"slices"

	"reclaim/engine/input/project"
	"reclaim/engine/model/record"
	"reclaim/engine/plan"
	"reclaim/engine/support/fileutil"
)

// CurrentPlan returns the plan that best describes a stack's current state, or nil. That is the stack's last plan if it
// matches the template in this checkout. Otherwise, as for a plan of another branch, it is the last plan that ran.
func (si *Reader) CurrentPlan(ctx context.Context, id record.StackID) (*plan.Plan, error) {
	return si.Read(ctx, func(v record.View) (*plan.Plan, error) { return si.CurrentPlanIn(v, id) })
}

// CurrentPlanIn is CurrentPlan within a view. It leaves damaged entries for "state check" to report.
func (si *Reader) CurrentPlanIn(v record.View, id record.StackID) (*plan.Plan, error) {
	last, err := plan.LastUsable(v, id)
	if err != nil {
		return nil, err
	}
	runs, err := v.Runs(id)
	if err := record.SkipDamaged(err); err != nil {
		return nil, err
	}
	if last != nil && si.isOfThisCheckout(last, record.LastWithParameters(runs)) {
		return last, nil
	}
	for _, run := range slices.Backward(runs) {
		if run.Refused {
			continue
		}
		if p, err := plan.LoadUsable(v, run.Plan); p != nil || err != nil {
			return p, err
		}
	}
	return nil, nil
}

// isOfThisCheckout reports whether a plan was made from the stack's own template, with the content that the file has in
// this checkout now. deployed may be nil.
func (si *Reader) isOfThisCheckout(p *plan.Plan, deployed *record.Run) bool {
	switch {
	case p.Verb != plan.VerbDeploy:
		return true
	case si.CheckTemplateUnchanged(p) != nil:
		return false
	case deployed == nil || deployed.Verb == record.VerbImport || deployed.Template == p.Template.Path:
		return true
	}
	return deployed.Basis.Template == p.Basis.Template && fileutil.IsInside(project.Root(fileutil.WorkingDir()), p.Template.Path)
}
