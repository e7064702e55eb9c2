package runner

import (
	"reclaim/engine/input/project"
	"reclaim/engine/plan"
	"reclaim/engine/support/lists"
	"reclaim/engine/support/optional"
)

// Standing returns what reclaim.yaml approves for a plan, in addition to "yes". That is nothing unless the plan is of a deploy.
func (rn *Runner) Standing(p *plan.Plan) (plan.Allowance, error) {
	if p.Verb != plan.VerbDeploy {
		return plan.Allowance{}, nil
	}
	file, err := rn.Project()
	if err != nil {
		return plan.Allowance{}, err
	}
	allow := file.Allowed(p.Stack.Name)
	if problems := rn.Types.AllowProblems(allow); len(problems) > 0 {
		return plan.Allowance{}, problems
	}
	texts := func(patterns []project.Pattern) []string {
		return lists.Map(patterns, func(pattern project.Pattern) string { return pattern.Text })
	}
	return plan.Allowance{Revisions: allow.Revisions, Deletes: texts(allow.Deletes), Replaces: texts(allow.Replaces), Unguarded: texts(allow.Unguarded)}, nil
}

// RunsWhole reports whether a plan is all or nothing for this command, in order to show that.
func (rn *Runner) RunsWhole(p *plan.Plan) bool {
	return optional.Value(rn.planner.MustRunWhole(rn.Asked.Run, p))
}
