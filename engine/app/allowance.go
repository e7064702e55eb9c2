package app

import (
	"cmp"
	"slices"
	"strings"

	"reclaim/engine/input/project"
	"reclaim/engine/input/template"
	"reclaim/engine/model/names"
	"reclaim/engine/plan"
	"reclaim/engine/support/command"
	"reclaim/engine/support/lists"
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
	allow := file.Allowed(p.Stack.Name)
	if problems := a.Types.allowProblems(allow); len(problems) > 0 {
		return plan.Allowance{}, problems
	}
	texts := func(patterns []project.Pattern) []string {
		return lists.Map(patterns, func(pattern project.Pattern) string { return pattern.Text })
	}
	return plan.Allowance{Revisions: allow.Revisions, Deletes: texts(allow.Deletes), Replaces: texts(allow.Replaces), Unguarded: texts(allow.Unguarded)}, nil
}

// checkListedPatterns refuses the patterns of reclaim.yaml that a deploy of the stack would refuse.
func (a *App) checkListedPatterns(stack string) error {
	file, err := a.Project()
	if err != nil {
		return err
	}
	problems := slices.Concat(a.Types.allowProblems(file.Allowed(stack)), a.Types.patternProblems(file.Entry(stack).Never, plan.GrantDelete))
	if len(problems) > 0 {
		return problems
	}
	return nil
}

func (t Types) allowProblems(allow project.Allow) template.Problems {
	return slices.Concat(t.patternProblems(allow.Deletes, plan.GrantDelete), t.patternProblems(allow.Replaces, plan.GrantReplace),
		t.patternProblems(allow.Unguarded, plan.GrantUnguarded))
}

// patternProblems is CheckPattern for a list in reclaim.yaml.
func (t Types) patternProblems(patterns []project.Pattern, grant plan.Grant) (problems template.Problems) {
	for _, pattern := range patterns {
		if err := t.CheckPattern(pattern.Text, grant); err != nil {
			pattern.At.Text = err.Error()
			problems = append(problems, pattern.At)
		}
	}
	return problems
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
		return cmp.Or(template.CheckNotSAMType(pattern), t.NotFound(pattern))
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

// RunsWhole reports whether a plan is all or nothing for this command, in order to show that.
func (a *App) RunsWhole(p *plan.Plan) bool {
	whole, _ := a.mustRunWhole(a.Asked.Run, p) // Propose reports a broken reclaim.yaml
	return whole
}
