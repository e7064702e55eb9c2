package prepare

import (
	"slices"

	"reclaim/engine/input/project"
	"reclaim/engine/plan"
	"reclaim/engine/support/command"
	"reclaim/engine/support/lists"
)

// checkListedPatterns refuses the patterns of reclaim.yaml that a deploy of the stack would refuse.
func (sl *Selector) checkListedPatterns(t *Target) error {
	allowProblems := sl.Types.AllowProblems(t.project.Allowed(t.Name))
	guardProblems := sl.Types.PatternProblems(t.project.Entry(t.Name).Never, plan.GrantDelete)
	if problems := slices.Concat(allowProblems, guardProblems); len(problems) > 0 {
		return problems
	}
	return nil
}

// MustRunWhole reports whether no part of a plan may run alone. The flag overrides reclaim.yaml, which is only about deploys and destroys.
func (pl *Planner) MustRunWhole(flags command.Run, p *plan.Plan) (bool, error) {
	switch {
	case flags.AllOrNothing != nil:
		return *flags.AllOrNothing, nil
	case p.Verb == plan.VerbRollback || len(p.Removes) > 0:
		return false, nil
	}
	file, err := pl.Project()
	if err != nil && file.MayBeAllOrNothing() {
		return false, err
	}
	return file.AllOrNothing, nil
}

// Standing returns what reclaim.yaml approves for a plan, in addition to "yes". That is nothing unless the plan is of a deploy.
func (pl *Planner) Standing(p *plan.Plan) (plan.Allowance, error) {
	if p.Verb != plan.VerbDeploy {
		return plan.Allowance{}, nil
	}
	file, err := pl.Project()
	if err != nil {
		return plan.Allowance{}, err
	}
	allow := file.Allowed(p.Stack.Name)
	if problems := pl.Types.AllowProblems(allow); len(problems) > 0 {
		return plan.Allowance{}, problems
	}
	texts := func(patterns []project.Pattern) []string {
		return lists.Map(patterns, func(pattern project.Pattern) string { return pattern.Text })
	}
	return plan.Allowance{Revisions: allow.Revisions, Deletes: texts(allow.Deletes), Replaces: texts(allow.Replaces), Unguarded: texts(allow.Unguarded)}, nil
}
