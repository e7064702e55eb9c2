package describe

import (
	"maps"
	"slices"
	"strings"

	"reclaim/engine/app/stackinfo"
	"reclaim/engine/deploy"
	"reclaim/engine/model/action"
	"reclaim/engine/model/event"
	"reclaim/engine/model/record"
	"reclaim/engine/plan"
	"reclaim/engine/release"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// This file words one line of the history. A release is one command, which has a run in each of its stacks. A deploy
// that has updated a role in each of two stacks reads:
//
//	deployed: ~ dataRole, ~ apiRole
//
// The first part is Release.Ending, and the second is Release.What. Start at TellRelease.

// editsNamed is how many edits a line of the history has.
const editsNamed = 3

// stacksNamed is how many of the stacks that never started are listed.
const stacksNamed = 5

// Release is one command of the history, in words.
type Release struct {
	stackinfo.Release
	Worst  *record.Run // the run that says most of how it ended
	Ending string      // "died, recovered"
	Commit string      // "" if it is not known, or if Ending has the commits
	Name   string      // see record.Git.Name; a rollback has "back to" and the name of its target. It may be ""
	Origin string      // see CommitOrigin; of the commit in Name
	Edits  []*Entry    // that its plans had, the most dangerous first; none once the store has dropped those
	// Attempts has the earlier attempts that are folded into this one, the newest first.
	Attempts []*Release
}

// TellRelease puts a command of the history into words.
func TellRelease(of stackinfo.Release) *Release {
	r := &Release{Release: of, Worst: &of.Runs[0], Attempts: lists.Map(of.Earlier, TellRelease)}
	// A later test overrides an earlier one: a run without an end is worse than a failed run, which is worse than any
	// other that stopped short.
	for _, says := range []func(record.Run) bool{
		func(run record.Run) bool { return run.Exit != deploy.ExitDone },
		func(run record.Run) bool { return Failed(&run) },
		func(run record.Run) bool { return run.Ended.IsZero() },
	} {
		if i := slices.IndexFunc(of.Runs, says); i >= 0 {
			r.Worst = &of.Runs[i]
		}
	}
	r.Ending = Ended(r.Worst)
	switch {
	case of.Lock != nil:
		r.Ending = Lock(&of.Lock.Lock, of.Lock.Alive).Row
	case r.lacksOnlyStacks():
		r.Ending = Verb(r.Worst) + " unfinished"
	case !r.Succeeded():
		r.Ending = Verb(r.Worst) + " " + r.Ending
	}
	r.addCommits()
	// A last run with another verb is, for example, the automatic rollback of a failed deploy.
	if last := &of.Runs[len(of.Runs)-1]; last.Verb != of.Runs[0].Verb && last != r.Worst {
		ending := Ended(last)
		hasGoneBack := last.Of != "" && !last.Ended.IsZero() && last.Exit == deploy.ExitDone
		if hasGoneBack && of.StaysInSomeStack() {
			ending = RolledBackInPart
		}
		r.Ending += ", " + ending
	}
	if n := len(of.Recoveries); n > 0 && of.Lock == nil {
		r.Ending += ", " + Ended(&of.Recoveries[n-1])
	}
	if len(of.Plans) > 0 {
		r.Edits = NewReview(PlanSet{Plans: of.Plans}).Edits()
	}
	return r
}

// addCommits sets Name, Origin and Commit, or extends the Ending of a finished rollback to "rolled back BAD to GOOD". A rollback stores
// the commit that it restores, and that commit alone would read as the one that was rolled back.
func (r *Release) addCommits() {
	first := &r.Runs[0]
	both := RollbackCommits(r.Reversal)
	named := first.Basis.Git
	if first.Of != "" && r.Reversal != nil {
		named = r.Reversal.To.Basis.Git
	}
	r.Name = named.Name()
	r.Origin = CommitOrigin(named)
	if first.Of != "" && r.Name != "" {
		r.Name = "back to " + r.Name
	}
	switch {
	case first.Of == "" || both == "":
		r.Commit = Commit(first).Row
	case r.Succeeded() && r.Lock == nil:
		r.Ending += " " + both
	default:
		r.Commit = both
	}
}

// RollbackCommits returns "BAD to GOOD", or "" if the commits are not known. r may be nil.
func RollbackCommits(r *release.Reversal) string {
	from, to, ok := r.Commits()
	if !ok {
		return ""
	}
	return from + " to " + to
}

// Succeeded reports whether all its runs have ended well, and no stack is missing.
func (r *Release) Succeeded() bool { return !r.Worst.HasStoppedShort() && len(r.Missing) == 0 }

// lacksOnlyStacks reports whether all its runs have ended well, but a stack never started.
func (r *Release) lacksOnlyStacks() bool { return !r.Worst.HasStoppedShort() && len(r.Missing) > 0 }

// Cause says why the release has not succeeded: its first failure, or else the stacks that never started. It may be "".
func (r *Release) Cause() string {
	if r.Lock == nil && r.lacksOnlyStacks() {
		return NeverStarted(r.Missing)
	}
	return Cause(event.Cause(r.Worst.Problems))
}

// NeverStarted names the stacks that a release never started.
func NeverStarted(stacks []record.StackID) string {
	listed := lists.Map(stacks, func(stack record.StackID) string { return stack.Name })
	return words.NeverStarted.With(words.Some(listed, stacksNamed)).String()
}

// What names the first edits, or else counts the results: "Handler: memory 128 → 512", "+ Partner, - Hourly and 8 more".
func (r *Release) What() string {
	switch {
	case len(r.Edits) == 0:
		return RunCounts(r.Worst)
	case r.Worst.LeftOut > 0:
		return r.editsByOutcome()
	case len(r.Edits) == 1 && r.Edits[0].Item().Action == action.Update:
		return r.Edits[0].Label + ": " + r.Edits[0].Change
	}
	return nameEdits("", r.Edits)
}

// nameEdits lists the first edits after a prefix, or is "" without any.
func nameEdits(prefix string, edits []*Entry) string {
	if len(edits) == 0 {
		return ""
	}
	return prefix + words.Some(lists.Map(edits, func(e *Entry) string { return e.Sign + " " + e.Label }), editsNamed)
}

// editsByOutcome is What for a release that has left changes out: "+ Partner; in part: ~ Api; not done: - Hourly".
func (r *Release) editsByOutcome() string {
	unsent, isComplete := r.unsentItems()
	isUnsent := func(e *Entry) bool { return unsent[e.Item()] }
	var others, inPart, notDone []*Entry
	for _, edit := range r.Edits {
		switch {
		case !slices.Contains(lists.Map(edit.Resources(), isUnsent), false):
			notDone = append(notDone, edit)
		case slices.ContainsFunc(edit.All(), isUnsent):
			inPart = append(inPart, edit)
		default:
			others = append(others, edit)
		}
	}
	if !isComplete {
		return words.Join("; ", nameEdits("not done: ", notDone), nameEdits("planned: ", append(inPart, others...)))
	}
	return words.Join("; ", nameEdits("", others), nameEdits("in part: ", inPart), nameEdits("not done: ", notDone))
}

// unsentItems returns the items that were blocked or not approved, and those that waited for them. isComplete is false
// if other items may not have run either. For example, a run stores only its first problems.
func (r *Release) unsentItems() (unsent map[*plan.Item]bool, isComplete bool) {
	unsent = map[*plan.Item]bool{}
	isComplete = true
	for _, step := range r.Plans {
		i := slices.IndexFunc(r.Runs, func(run record.Run) bool { return run.Stack == step.Plan.Stack })
		if i < 0 {
			return unsent, false
		}
		run := &r.Runs[i]
		wasApproved := func(it *plan.Item) bool {
			// A replacement that never began is stored with the old generation. So is the blocked delete after one that ran.
			isAnyGen := it.Action == action.Replace && run.ChangesLeft
			isBlocked := func(p record.Problem) bool {
				return p.ID == it.ID && (p.Gen == it.Gen || isAnyGen) && p.Result == string(event.Blocked)
			}
			return it.CanRun() && !run.Refused && !slices.ContainsFunc(run.Problems, isBlocked)
		}
		selection := step.Plan.Approve(wasApproved)
		for _, it := range slices.AppendSeq(selection.LeftOut, maps.Keys(selection.Waits)) {
			unsent[it] = true
		}
		isExplained := len(selection.LeftOut)+len(selection.Waits) >= count(run, event.Blocked)+count(run, event.Skipped)
		isComplete = isComplete && isExplained && (Partial(run) || !run.HasStoppedShort())
	}
	return unsent, isComplete
}

// RunIDs names each run with its stack: "Api e-3351e108, Workers e-bb6fe1ab; recovery: Api e-1c0ffee1".
func (r *Release) RunIDs() string {
	list := func(runs []record.Run) string {
		return strings.Join(lists.Map(runs, func(run record.Run) string { return run.Stack.Name + " " + run.ID }), ", ")
	}
	if len(r.Recoveries) == 0 {
		return list(r.Runs)
	}
	return list(r.Runs) + "; recovery: " + list(r.Recoveries)
}
