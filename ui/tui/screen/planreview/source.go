package planreview

import (
	"path/filepath"
	"strings"

	"reclaim/engine/plan"
	"reclaim/engine/value"
)

// source names what a plan is made from: the template with its folder, and the parameters that were set. "" for a plan without a template.
func source(p *plan.Plan) string {
	if p.Template.Path == "" {
		return ""
	}
	dir, file := filepath.Split(p.Template.Path)
	set := p.SetParameters()
	return strings.TrimSuffix(filepath.Join(filepath.Base(dir), file)+" with "+plan.Assignments(set, set.Keys()), " with ")
}

// rival is the note about a last plan that has another source than the one shown, "" where it has the same.
func rival(shown, last *plan.Plan) string {
	if shown == nil || last == nil || shown.Verb == last.Verb && shown.Of == last.Of && shown.Template.Path == last.Template.Path &&
		value.Equal(value.OfMap(shown.Template.Parameters), value.OfMap(last.Template.Parameters)) {
		return ""
	}
	return strings.TrimSpace("somebody made another plan of this stack meanwhile: " + string(last.Verb) + " " + source(last))
}
