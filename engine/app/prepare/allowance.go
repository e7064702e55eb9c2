package prepare

import (
	"cmp"
	"slices"

	"reclaim/engine/input/project"
	"reclaim/engine/model/record"
	"reclaim/engine/plan"
	"reclaim/engine/support/command"
	"reclaim/engine/support/lists"
	"reclaim/engine/support/optional"
)

// checkListedPatterns validates the stack's allow and never patterns in reclaim.yaml, as a deploy would.
func (sl *Selector) checkListedPatterns(t *Target) error {
	allowProblems := sl.Types.AllowProblems(t.project.Allowed(t.Name))
	guardProblems := sl.Types.PatternProblems(t.project.Entry(t.Name).Never, plan.ApprovalDelete)
	if problems := slices.Concat(allowProblems, guardProblems); len(problems) > 0 {
		return problems
	}
	return nil
}

// MustRunWhole reports whether the plan is all-or-nothing, so that it must not run in part. The flag overrides the
// reclaim.yaml setting, which applies only to deploys and whole-stack destroys. A plan for a stack that another store
// manages is all-or-nothing without that setting.
func (pl *Planner) MustRunWhole(flags command.Run, p *plan.Plan) (bool, error) {
	switch {
	case flags.AllOrNothing != nil:
		return *flags.AllOrNothing, nil
	case p.Verb == plan.VerbRollback || len(p.Removes) > 0:
		return false, nil
	case p.ManagedByOtherStore() != "":
		return true, nil
	}
	file, err := pl.Project()
	if err != nil && file.MayBeAllOrNothing() {
		return false, err
	}
	return file.AllOrNothing, nil
}

// Standing returns the approvals that reclaim.yaml gives for the plan's stack, in addition to --yes. They apply only
// to deploys.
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
	return plan.Allowance{Deletes: texts(allow.Deletes), Replaces: texts(allow.Replaces), Unguarded: texts(allow.Unguarded),
		EndHolds: allow.Redeploys}, nil
}

// RevisionsOf returns the value of --allow-revisions for a plan. Without that flag, a deploy takes the setting from
// reclaim.yaml.
func (pl *Planner) RevisionsOf(verb plan.Verb, stack record.StackID, flag *bool) *bool {
	if verb != plan.VerbDeploy {
		return flag
	}
	file := optional.Value(pl.Project()) // Standing reports a mistake in the file before any run.
	return cmp.Or(flag, file.Allowed(stack.Name).Revisions)
}
