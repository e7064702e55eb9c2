package stackinfo

import (
	"os"

	"reclaim/engine/model/record"
	"reclaim/engine/plan"
	"reclaim/engine/support/fileutil"
)

// A PlannedTemplate is a template file, with the digest of the content that was last planned.
type PlannedTemplate struct{ Path, SHA256 string }

// IsEdited reports whether the file has other content now. A file that cannot be read is not treated as edited,
// because the stack may belong to another checkout.
func (t PlannedTemplate) IsEdited() bool {
	content, err := os.ReadFile(t.Path)
	return err == nil && fileutil.Digest(content) != t.SHA256
}

// PlannedTemplateIn returns the template of a stack's last plan of the user's files, or the zero value. current is the
// result of CurrentPlanIn, and runs has the newest run first.
func (si *Reader) PlannedTemplateIn(v record.View, id record.StackID, current *plan.Plan, runs []record.Run) (PlannedTemplate, error) {
	var err error
	p := current
	switch {
	case p == nil: // The stack was only planned, and its template was edited since.
		p, err = plan.LastUsable(v, id)
	case !p.DeploysFiles():
		p, err = lastDeployOfFiles(v, runs)
	}
	if p == nil || !p.DeploysFiles() {
		return PlannedTemplate{}, err
	}
	if AppOf(p) != nil && p.Basis.Checkout.Base != "" { // cdk.out has whatever was synthesized last; see Gap instead.
		return PlannedTemplate{}, err
	}
	here := si.InThisCheckout(p).Template
	return PlannedTemplate{here.Path, here.SHA256}, err
}

// lastDeployOfFiles returns the plan of the newest deploy that did not use a stored template, or nil.
func lastDeployOfFiles(v record.View, runs []record.Run) (*plan.Plan, error) {
	for i := range runs {
		if run := &runs[i]; run.Verb == record.VerbDeploy && run.Basis.AsOf == "" {
			return plan.LoadUsable(v, run.Plan)
		}
	}
	return nil, nil
}
