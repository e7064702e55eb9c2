package prepare

import (
	"slices"

	"reclaim/engine/input/project"
	"reclaim/engine/plan"
	"reclaim/engine/support/command"
)

// checkListedPatterns refuses the patterns of reclaim.yaml that a deploy of the stack would refuse.
func (sl *Selector) checkListedPatterns(stack string) error {
	file, err := sl.Project()
	if err != nil {
		return err
	}
	problems := slices.Concat(sl.Types.AllowProblems(file.Allowed(stack)), sl.Types.PatternProblems(file.Entry(stack).Never, plan.GrantDelete))
	if len(problems) > 0 {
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
	wd, err := pl.Getwd()
	if err != nil {
		return false, err
	}
	return project.FindAllOrNothing(wd)
}
