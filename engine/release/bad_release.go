package release

import (
	"slices"

	"reclaim/engine/model/record"
	"reclaim/engine/plan"
	"reclaim/engine/support/lists"
)

// This file follows a release from its bad verdict until it is no longer live. For example, a deploy of api and jobs changes
// only api, and fails its test. Only api has a run that stores the verdict, but jobs is held too, because its next change
// would fail the same test. Two things end that state: a finished rollback, or a fix that passes its verification.

// A BadRelease has a bad verdict in one stack, and is still live there.
type BadRelease struct {
	Hold plan.Hold
	// Selected has the stacks that it holds: those that its deploy has selected, and those of its fixes that were bad too.
	Selected []record.StackID
}

// BadReleasesHolding returns the live bad releases that hold any of some stacks. app names the other stacks that may have the
// verdict. A stack that has left the app holds no others, because no deploy could end its hold.
func BadReleasesHolding(v record.View, stacks []record.StackID, app []string) (holding []BadRelease, _ error) {
	ofApp, err := stacksNamed(v, app)
	if err != nil {
		return nil, err
	}
	isAmongStacks := func(stack record.StackID) bool { return slices.Contains(stacks, stack) }
	for _, stack := range lists.Unique(slices.Concat(stacks, ofApp)) {
		live, err := badReleasesIn(v, stack)
		if err := record.SkipDamaged(err); err != nil {
			return nil, err
		}
		holding = append(holding, lists.Filter(live, func(bad BadRelease) bool { return slices.ContainsFunc(bad.Selected, isAmongStacks) })...)
	}
	return holding, nil
}

// HoldsOfBadReleases is BadReleasesHolding for one stack, in the app of its last deploy.
func HoldsOfBadReleases(v record.View, stack record.StackID) ([]plan.Hold, error) {
	runs, err := v.Runs(stack)
	if err != nil {
		return nil, err
	}
	live, err := BadReleasesHolding(v, []record.StackID{stack}, StacksOfApp(runs, nil))
	return lists.Map(live, func(bad BadRelease) plan.Hold { return bad.Hold }), err
}

// stacksNamed returns the store's stacks that have one of an app's names, in any account and Region.
func stacksNamed(v record.View, app []string) ([]record.StackID, error) {
	if len(app) == 0 {
		return nil, nil
	}
	type allStacks struct{}
	all, err := record.Derive(v, allStacks{}, v.Stacks)
	return lists.Filter(all, func(stack record.StackID) bool { return slices.Contains(app, stack.Name) }), err
}

func badReleasesIn(v record.View, stack record.StackID) ([]BadRelease, error) {
	type liveIn record.StackID
	return record.Derive(v, liveIn(stack), func() (live []BadRelease, _ error) {
		runs, err := v.Runs(stack)
		if len(lists.Where(runs, func(run *record.Run) bool { return run.Bad != nil })) == 0 {
			return nil, err
		}
		for _, r := range AllRejections(runs) {
			if r.EndedBy == nil && r.isLive() {
				live = append(live, BadRelease{Hold: r.Hold(), Selected: r.selected})
			}
		}
		return live, err
	})
}

// withVerdict adds the bad verdict on runs[at] to the open rejection that it names, or as a new one.
func withVerdict(all []*Rejection, runs []record.Run, at int) []*Rejection {
	judged := &runs[at]
	i := slices.IndexFunc(all, func(r *Rejection) bool { return r.EndedBy == nil && r.ID == judged.Bad.Hold })
	if i < 0 {
		i = len(all)
		all = append(all, &Rejection{ID: judged.Bad.Hold, Rejected: judged})
	}
	r := all[i]
	target := record.TargetBefore(runs, len(record.BeforeCommand(runs, r.Rejected.CommandID())))
	if target >= 0 {
		r.Span = reversalBetween(runs, target, at)
		r.start, r.hotfix = StartOfCommits(runs, target)
	}
	r.Undone = lists.Unique(append(r.Undone, lists.Where(runs[target+1:at+1], isAcceptedDeploy)...))
	r.extendTo(r.Undone)
	r.released = r.Undone
	r.verdict = judged.Bad
	r.Rollbacks = nil // An earlier rollback has not undone this deploy.
	r.selected = append(r.selected, judged.Stack)
	if judged.Release != nil {
		r.selected = lists.Unique(append(r.selected, membersOf(judged.Release)...))
	}
	return all
}

// extendTo makes the release's commits end with the last command among some of its deploys, such as a fix that has failed. It takes
// that command's first run, because a second round may have no commit.
func (r *Rejection) extendTo(deploys []*record.Run) {
	last := deploys[len(deploys)-1].CommandID()
	r.newest = deploys[slices.IndexFunc(deploys, func(run *record.Run) bool { return run.CommandID() == last })]
}

// isLive reports whether the release has a bad verdict, and no rollback of it has finished.
func (r *Rejection) isLive() bool {
	unfinished := r.Unfinished()
	isBack := len(r.Rollbacks) > 0 && (unfinished == nil || unfinished.LeftInPlace)
	return r.verdict != nil && !isBack
}

// isJudgedAmong reports whether the release has a bad verdict, and some deploys include any round of its command.
func (r *Rejection) isJudgedAmong(deploys []*record.Run) bool {
	isOfRelease := func(run *record.Run) bool { return run.CommandID() == r.Rejected.CommandID() }
	return r.verdict != nil && slices.ContainsFunc(deploys, isOfRelease)
}

// addFix ends the hold of a live release once a command with --end-hold has passed its verification. If that command has a
// second round, only the run of that round passes.
func (r *Rejection) addFix(deployed *record.Run) {
	if !deployed.IsSuccessfulDeploy() {
		return
	}
	if slices.Contains(deployed.Basis.EndsHolds, r.ID) {
		r.fix = deployed
	}
	if r.fix != nil && deployed.WatchPassed && deployed.CommandID() == r.fix.CommandID() {
		r.endBy(r.fix)
	}
}
