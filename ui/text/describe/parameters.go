package describe

import (
	"strings"

	"reclaim/engine/plan"
	"reclaim/engine/redact"
	"reclaim/engine/words"
)

// Parameters has one line for each stack that changes and has some.
func (r *Review) Parameters() []string {
	return r.parameterLines(func(t *plan.TemplateRef) []string { return t.Parameters.Keys() })
}

// ChangedParameters is Parameters without those that have the last deploy's value.
func (r *Review) ChangedParameters() []string {
	return r.parameterLines(func(t *plan.TemplateRef) []string { return t.Parameters.Without(t.Unchanged...).Keys() })
}

func (r *Review) parameterLines(listed func(*plan.TemplateRef) []string) (lines []string) {
	for _, s := range r.Stacks {
		text := r.parameters(s.Plan, listed(&s.Plan.Template))
		switch {
		case text == "":
		case !r.Several():
			lines = append(lines, text)
		case s.Changes:
			lines = append(lines, s.Path+": "+text)
		}
	}
	return lines
}

var parameterOrigins = []struct {
	origin plan.Origin
	words  string
}{
	{plan.FromCommandLine, "given"},
	{plan.FromEnvironment, "from the environment"},
	{plan.FromProject, "from reclaim.yaml"},
	{plan.FromSAMConfig, "from samconfig.toml"},
	{plan.FromCDKApp, "from the CDK app"},
	{plan.FromServerless, "from the Serverless package"},
	{plan.FromLastDeploy, "as last deployed"},
	{plan.FromDefault, "default"},
}

// parameters names a plan's parameters and where each value came from: "Stage=prod (given); Size=1 (default)".
func (r *Review) parameters(p *plan.Plan, names []string) string {
	var groups []string
	for _, o := range parameterOrigins {
		var assignments []string
		for _, name := range names {
			switch {
			case p.Template.Origins[name] != o.origin:
			case r.isPublic && redact.HidesParameter(&p.Template, name):
				assignments = append(assignments, name)
			default:
				assignments = append(assignments, plan.Assignments(p.Template.Parameters, []string{name}))
			}
		}
		if o.origin == plan.FromLastDeploy && p.HasNote(words.ParametersImported) {
			o.words = "from CloudFormation"
		}
		if len(assignments) > 0 {
			groups = append(groups, strings.Join(assignments, ", ")+" ("+o.words+")")
		}
	}
	return strings.Join(groups, "; ")
}
