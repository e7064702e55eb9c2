package prepare

import (
	"context"
	"slices"

	"reclaim/engine/input/assembly"
	"reclaim/engine/model/record"
	"reclaim/engine/plan"
	"reclaim/engine/release"
	"reclaim/engine/support/lists"
	"reclaim/engine/support/optional"
)

// This file finds what a deploy leaves out: of a stage, which is tested only as a whole, or of the stacks that a live bad release
// holds. For example, main has an unreleased feature with its test, and a hotfix goes out with --only. The test would fail
// for the feature that the hotfix lacks.
//
// In each function, isPart reports whether a step leaves out changes.

// StepsToTest returns the changed steps of each stage that a command deploys whole, and whether it deploys any stage in part.
func (pl *Planner) StepsToTest(ctx context.Context, r *PlanSet, isPart func(*Step) bool) (tested []*Step, hasPart bool) {
	for _, steps := range lists.GroupBy(r.Planned(), (*Step).stage) {
		changed := lists.Filter(steps, (*Step).needsTest)
		omitsStack := slices.ContainsFunc(pl.stacksOfStage(ctx, steps[0]), r.omits)
		if len(r.Selection.Asked.Only) > 0 || omitsStack || slices.ContainsFunc(steps, isPart) {
			hasPart = hasPart || len(changed) > 0
		} else {
			tested = append(tested, changed...)
		}
	}
	return tested, hasPart
}

func (s *Step) needsTest() bool {
	p := s.Change.Plan
	return p.HasChanges() || p.Watch.Owed != "" || len(plan.BadLive(p.Holds)) > 0
}

// omits reports whether no round of the command selects a stack of this name.
func (r *PlanSet) omits(name string) bool {
	isStep := slices.ContainsFunc(r.Steps, func(s *Step) bool { return s.Name == name })
	return !isStep && !slices.ContainsFunc(r.Selection.release.Stacks, func(m record.Member) bool { return m.Stack.Name == name })
}

// BadReleasesIn returns the holds of the live bad releases that hold any stack of a deploy. missing names the stacks that
// a fix must send whole, and that this deploy does not.
func (pl *Planner) BadReleasesIn(ctx context.Context, r *PlanSet, isPart func(*Step) bool) (live []plan.Hold, missing []string, _ error) {
	deploys := lists.Filter(r.Planned(), func(s *Step) bool { return s.Change.Plan.Verb == plan.VerbDeploy && len(s.Change.Plan.Removes) == 0 })
	if len(deploys) == 0 {
		return nil, nil, nil
	}
	app := deploys[0].Change.Plan.Basis.AppStacks
	stacks := lists.Map(r.Steps, func(s *Step) record.StackID { return s.stackBeside(deploys[0]) })
	releases, err := pl.Read(ctx, func(v record.View) ([]release.BadRelease, error) {
		return release.BadReleasesHolding(v, stacks, app)
	})
	for _, bad := range releases {
		live = append(live, bad.Hold)
		for _, stack := range bad.Selected {
			at := slices.Index(stacks, stack)
			switch {
			case at < 0 && !slices.Contains(app, stack.Name): // It has left the app.
			case at < 0, len(r.Selection.Asked.Only) > 0:
				missing = append(missing, stack.Name)
			case r.Steps[at].Change == nil: // A later round plans it.
			case isPart(r.Steps[at]):
				missing = append(missing, stack.Name)
			case bad.Hold.Rejected.Basis.NeedsTest: // The fix could not be tested without the stacks that the stage has gained.
				missing = append(missing, lists.Filter(pl.stacksOfStage(ctx, r.Steps[at]), r.omits)...)
			}
		}
	}
	return live, lists.Unique(missing), err
}

// stacksOfStage names the stacks of a step's stage. Without CDK stages, those are the app's stacks for the same account.
func (pl *Planner) stacksOfStage(ctx context.Context, s *Step) (names []string) {
	p := s.Change.Plan
	switch {
	case s.Request.CDK != nil:
		for _, other := range s.Request.CDK.Assembly.Stacks {
			isOfAccount := other.Account == "" || other.Account == p.Stack.Scope.Account
			if other.Stage() == s.stage() && isOfAccount {
				names = append(names, other.Name)
			}
		}
		return names
	case len(p.Basis.AppStacks) > 0: // Only the store tells to which account a name belongs.
		return lists.Filter(p.Basis.AppStacks, func(name string) bool {
			runs := optional.Value(pl.Runs(ctx, record.StackID{Name: name, Scope: p.Stack.Scope}))
			return record.LastDeploy(runs) != nil && assembly.StageOfRuns(runs) == s.stage()
		})
	}
	file := optional.Value(pl.Project())
	return lists.Filter(file.Names(), func(name string) bool {
		listed := file.Stacks[name]
		return listed.Template != "" && listed.CheckScope(p.Stack.Scope) == nil
	})
}
