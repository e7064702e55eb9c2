package release

import (
	"strings"

	"reclaim/engine/model/record"
	"reclaim/engine/plan"
	"reclaim/engine/support/command"
	"reclaim/engine/support/lists"
	"reclaim/engine/support/optional"
)

// WithNewerParameters updates the --parameters values of an unfinished deploy for each stack that was deployed again
// since. For example, a deploy with db:Size=2 failed, and a hotfix then deployed db with Size=3. The suggested retry
// has db:Size=3, so that it does not revert the hotfix.
func WithNewerParameters(v record.View, stopped *record.Run, values []string) []string {
	var paths []string
	for _, value := range values {
		path, _, _ := strings.Cut(value, ":")
		paths = append(paths, path)
	}
	for _, path := range lists.Unique(paths) {
		stack, isMember := stackAt(stopped, path)
		if !isMember {
			continue
		}
		runs := optional.Value(v.Runs(stack))
		last := record.LastDeploy(runs)
		if last != nil && last.Of != "" { // A rollback uses its target's values.
			last = OriginOf(last, runs)
		}
		if last == nil || areOfSameCommand(last, stopped) || !last.Began.After(stopped.Began) {
			continue
		}
		for _, newer := range optional.Value(GivenAtDeploy(v, stack)) {
			newer = plan.Qualified(path, newer)
			values = append(lists.Filter(values, func(value string) bool { return command.NameOf(value) != command.NameOf(newer) }), newer)
		}
	}
	return values
}

// GivenAtDeploy returns the values of --parameters with which a stack was last deployed. After a rollback, they are the
// values of the rollback's target.
func GivenAtDeploy(v record.View, stack record.StackID) ([]string, error) {
	runs, err := v.Runs(stack)
	last := record.LastWithParameters(runs)
	if last == nil || err != nil {
		return nil, err
	}
	p, err := plan.LoadUsable(v, OriginOf(last, runs).Plan)
	if p == nil { // the store keeps only the newest plans
		return nil, err
	}
	return p.Template.Given, nil
}

// OriginOf returns the run whose templates and parameters run uses. For a rollback or a deploy with --as-of, that is the
// original deploy. Otherwise it is run itself.
func OriginOf(run *record.Run, runs []record.Run) *record.Run {
	for i := len(runs) - 1; i >= 0 && run.Basis.AsOf != ""; i-- {
		if runs[i].ID == run.Basis.AsOf {
			run = &runs[i]
		}
	}
	return run
}
