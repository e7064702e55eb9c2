package app

import (
	"strings"

	"reclaim/engine/input/project"
	"reclaim/engine/input/template"
	"reclaim/engine/model/names"
	"reclaim/engine/plan"
	"reclaim/engine/support/command"
	"reclaim/engine/words"
)

// Standing returns what reclaim.yaml approves for a plan, in addition to "yes". That is nothing unless the plan is of a deploy.
func (a *App) Standing(p *plan.Plan) (plan.Allowance, error) {
	if p.Verb != plan.VerbDeploy {
		return plan.Allowance{}, nil
	}
	file, err := a.Project()
	if err != nil {
		return plan.Allowance{}, err
	}
	var problems template.Problems
	checked := func(patterns []project.Pattern, grant plan.Grant) (texts []string) {
		for _, pattern := range patterns {
			if err := a.Types.CheckPattern(pattern.Text, grant); err != nil {
				pattern.At.Text = err.Error()
				problems = append(problems, pattern.At)
			}
			texts = append(texts, pattern.Text)
		}
		return texts
	}
	allow := file.Allowed(p.Stack.Name)
	standing := plan.Allowance{Revisions: allow.Revisions}
	standing.Deletes = checked(allow.Deletes, plan.GrantDelete)
	standing.Replaces = checked(allow.Replaces, plan.GrantReplace)
	standing.Unguarded = checked(allow.Unguarded, plan.GrantUnguarded)
	if len(problems) > 0 {
		return plan.Allowance{}, problems
	}
	return standing, nil
}

// CheckPattern refuses a pattern of an approval that can never fit. One that merely fits nothing today is fine.
func (t Types) CheckPattern(entry string, grant plan.Grant) error {
	pattern, order, ordered := strings.Cut(entry, "=")
	switch {
	case ordered && grant != plan.GrantReplace:
		return words.OrderOfNoReplacement.With(entry)
	case ordered && order != string(plan.DeleteFirst):
		return words.BadOrder.With(entry, plan.DeleteFirst)
	case !names.IsPattern(pattern) || strings.Contains(pattern, "*"):
		return nil
	}
	if _, ok := t.Lookup(pattern); !ok {
		return t.NotFound(pattern)
	}
	return nil
}

// mustRunWhole reports whether no part of a plan may run alone. The flag overrides reclaim.yaml, which is only about deploys and destroys.
func (a *App) mustRunWhole(flags command.Run, p *plan.Plan) (bool, error) {
	switch {
	case flags.AllOrNothing != nil:
		return *flags.AllOrNothing, nil
	case p.Verb == plan.VerbRollback || len(p.Removes) > 0:
		return false, nil
	}
	wd, err := a.Getwd()
	if err != nil {
		return false, err
	}
	return project.FindAllOrNothing(wd)
}
