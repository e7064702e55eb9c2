package release

import (
	"slices"
	"strings"

	"reclaim/engine/model/names"
	"reclaim/engine/model/record"
	"reclaim/engine/plan"
	"reclaim/engine/support/optional"
)

// Versions up to 9a74cc00 stored the request of a run, but not its record.Release. These guesses serve those runs alone.

// wereOfOneProcess is right unless a screen has made several releases.
func wereOfOneProcess(x, y *record.Execution) bool {
	return x.Release == nil && y.Release == nil && x.Owner == y.Owner
}

// isSincePlanOf tells such a release from the earlier ones of its screen. It is false if the store no longer has the run's plan.
func isSincePlanOf(v record.View, run, other *record.Execution) bool {
	p := optional.Value(plan.Load(v, run.Plan))
	return p != nil && !other.Began.Before(p.MadeAt)
}

// nameAtPath is the name that the CDK gives a stack unless the app chooses another.
func nameAtPath(path string) string { return strings.ReplaceAll(path, "/", "-") }

// targetsFit reports whether the targets of an app's deploy are the whole app, or fit a stack. An app may have other stages too.
func targetsFit(run *record.Execution, stack string) bool {
	targets := run.Request.Targets
	namesWholeApp := len(targets) == 1 && targets[0] != run.Stack.Name
	fits := func(path string) bool { return names.Glob(nameAtPath(path))(stack) }
	return namesWholeApp || slices.ContainsFunc(targets, fits)
}
