package release

import (
	"cmp"
	"maps"
	"slices"

	"reclaim/engine/model/record"
	"reclaim/engine/support/command"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// This file keeps a rollback from taking back a hotfix that came after its release (S24). For example, a bad release
// edits the function Api, and somebody then fixes the queue Jobs with --only. The rollback of the release restores Api,
// and leaves Jobs. If the hotfix had edited Api too, restoring Api would need an approval.

// Hotfixes has the partial deploys that a rollback passes over, by the logical IDs of which they are the last writers.
type Hotfixes struct {
	Kept      map[string]*record.Run // none of the undone deploys has written the resource
	Contested map[string]*record.Run // one of them has, or its dependents can only go back with it
	// written has the logical IDs that each hotfix has written, by its run.
	written map[string][]string
	// undone has the logical IDs whose last writer is no hotfix.
	undone map[string]bool
}

// Has reports whether a run is one of the hotfixes.
func (h Hotfixes) Has(run string) bool { return isAmong(run, h.Kept) || isAmong(run, h.Contested) }

// KeepsAllOf reports whether a run is a hotfix of which the rollback takes nothing back.
func (h Hotfixes) KeepsAllOf(run string) bool {
	isTakenBack := func(id string) bool { return h.undone[id] || h.Contested[id] != nil }
	return len(h.written[run]) > 0 && !slices.ContainsFunc(h.written[run], isTakenBack)
}

func isAmong(run string, writers map[string]*record.Run) bool {
	return slices.ContainsFunc(slices.Collect(maps.Values(writers)), func(e *record.Run) bool { return e.ID == run })
}

// HotfixesAfter returns the hotfixes that the rollback of the run id meets on its way back to runs[target].
func HotfixesAfter(v record.View, runs []record.Run, target int, id string) (Hotfixes, error) {
	since := runs[target+1:]
	parts := lists.Where(since, func(e *record.Run) bool {
		return e.Verb == record.VerbDeploy && e.ID != id && e.IsFinishedPart()
	})
	if len(parts) == 0 {
		return Hotfixes{}, nil
	}
	stack := parts[0].Stack
	l, err := readDeployLog(v, stack)
	if err != nil {
		return Hotfixes{}, err
	}
	parts = lists.Filter(parts, func(e *record.Run) bool { return !l.isInReleaseOf(id, e.ID) && !l.isInReleaseOf(e.ID, id) })
	writes, err := ReadWritesByRun(v, stack, runIDs(since)...)
	if err != nil {
		return Hotfixes{}, err
	}
	found := Hotfixes{Kept: map[string]*record.Run{}, Contested: map[string]*record.Run{}}
	found.written = map[string][]string{}
	found.undone = map[string]bool{}
	for _, part := range parts {
		found.written[part.ID] = writes[part.ID].SentIDs()
	}
	isUndone := map[string]bool{} // by logical ID
	for i := range since {
		run := &since[i]
		for _, written := range writes[run.ID].SentIDs() {
			delete(found.Kept, written)
			delete(found.Contested, written)
			found.undone[written] = !slices.Contains(parts, run)
			switch {
			case found.undone[written]:
				restoresTarget := run.Basis.AsOf == runs[target].ID
				isUndone[written] = !restoresTarget
			case isUndone[written], slices.Contains(run.Unfollowed, written):
				found.Contested[written] = run
			default:
				found.Kept[written] = run
			}
		}
	}
	return found, nil
}

// WithoutLaterHotfixes returns those of a rollback's undone runs whose commits belong to the release of the run id. A later
// hotfix is a release of its own, so nobody should revert it with that one.
func WithoutLaterHotfixes(undone []*record.Run, runs []record.Run, id string) []*record.Run {
	return lists.Filter(undone, func(run *record.Run) bool {
		return !isFinishedHotfix(run) || indexOf(runs, run.ID) <= indexOf(runs, id)
	})
}

// CommitsOfLaterHotfixes returns the commits that only the later hotfixes among some undone runs have deployed. released is the result
// of WithoutLaterHotfixes. A hotfix with uncommitted edits has no commit of its own.
func CommitsOfLaterHotfixes(undone, released []*record.Run) (commits []string) {
	for _, run := range undone {
		git := run.Basis.Git
		isOfRelease := slices.ContainsFunc(released, func(other *record.Run) bool { return other.Basis.Git.Commit == git.Commit })
		if git.Commit != "" && !git.Dirty && !isOfRelease {
			commits = append(commits, git.Commit)
		}
	}
	return lists.Unique(commits)
}

// CommitsOfEarlierHotfixes returns the commits that were live as a hotfix in a stack of a release, when the first of its runs
// began. The release's rollback returns to them, even if another stack returns to an older commit.
func CommitsOfEarlierHotfixes(v record.View, released []*record.Run) (commits []string, _ error) {
	first := released[0]
	if first.Release == nil {
		return nil, nil
	}
	for _, stack := range membersOf(first.Release) {
		runs, err := v.Runs(stack)
		if err != nil {
			return nil, err
		}
		isSince := func(run record.Run) bool { return run.CommandID() == first.CommandID() || run.Began.After(first.Began) }
		if at := slices.IndexFunc(runs, isSince); at >= 0 {
			runs = runs[:at]
		}
		commits = append(commits, runningIn(runs, nil).Hotfixes...)
	}
	ofRelease := lists.Map(released, func(run *record.Run) string { return run.Basis.Git.Commit })
	return slices.DeleteFunc(commits, func(commit string) bool { return slices.Contains(ofRelease, commit) }), nil
}

func isFinishedHotfix(run *record.Run) bool {
	return run.Verb == record.VerbDeploy && hasSelection(run) && run.IsFinishedPart()
}

// hotfixesLeftBy returns the hotfixes after its release of which a rollback has taken nothing back, although it may not
// have used their templates. For example, it has left a policy in which both have added a grant. It is empty for any other run.
func hotfixesLeftBy(v record.View, runs []record.Run, rollback *record.Run) (left []*record.Run, _ error) {
	released, end := indexOf(runs, rollback.Of), indexOf(runs, rollback.ID)
	if released < 0 || end < released {
		return nil, nil
	}
	since := runs[released+1 : end+1]
	hotfixes := lists.Where(since, isFinishedHotfix)
	if len(hotfixes) == 0 {
		return nil, nil
	}
	writes, err := ReadWritesByRun(v, rollback.Stack, runIDs(since)...)
	if err != nil {
		return nil, err
	}
	for _, hotfix := range hotfixes {
		later := lists.Where(since[indexOf(since, hotfix.ID):], func(run *record.Run) bool { return !isFinishedHotfix(run) })
		isTakenBack := func(id string) bool {
			return slices.ContainsFunc(later, func(run *record.Run) bool { return hasSentWhole(run, writes[run.ID], id) })
		}
		if !slices.ContainsFunc(writes[hotfix.ID].SentIDs(), isTakenBack) {
			left = append(left, hotfix)
		}
	}
	return left, nil
}

// hasSentWhole reports whether a run with some writes has sent a resource all that its template has.
func hasSentWhole(run *record.Run, writes Writes, id string) bool {
	return writes.Sent(id) && !slices.Contains(run.Unapplied, id)
}

// keptBy returns the later hotfixes whose resources a rollback has left as they were, by logical ID.
func keptBy(runs []record.Run, rollback *record.Run) map[string]*record.Run {
	kept := map[string]*record.Run{}
	for id, layer := range rollback.Basis.Layers {
		if at := indexOf(runs, layer); at > indexOf(runs, rollback.Basis.AsOf) {
			kept[id] = &runs[at]
		}
	}
	return kept
}

// HotfixesOver returns the hotfixes that a stack has on top of the deploy target, by logical ID: those that a rollback to
// that deploy would meet, or has kept. A "deploy --as-of" is suggested where a rollback cannot go on, so it must not
// silently take them back either.
func HotfixesOver(v record.View, runs []record.Run, target string) (map[string]*record.Run, error) {
	at := indexOf(runs, target)
	released := cmp.Or(lists.Where(runs[at+1:], mayHaveApplied)...)
	if released == nil {
		return nil, nil
	}
	met, err := HotfixesAfter(v, runs, at, released.ID)
	if err != nil {
		return nil, err
	}
	found := map[string]*record.Run{}
	maps.Copy(found, met.Kept)
	maps.Copy(found, met.Contested)
	maps.DeleteFunc(found, func(_ string, writer *record.Run) bool { return writer.Basis.AsOf == target })
	if rollback := closingRollback(runs); rollback != nil && rollback.Basis.AsOf == target {
		maps.Copy(found, keptBy(runs, rollback))
	}
	return found, nil
}

// RefuseKeptHotfix returns an error if a run is a hotfix that the stack's closing rollback has kept, and otherwise nil.
// The hotfix's own rollback would return to the release that was rolled back.
func RefuseKeptHotfix(flags command.Flags, runs []record.Run, id string) error {
	rollback := closingRollback(runs)
	if rollback == nil || rollback.Refused {
		return nil
	}
	for _, hotfix := range keptBy(runs, rollback) {
		if hotfix.ID == id {
			return words.RollbackOfKeptHotfix.With(id, rollback.ID, flags.Line(command.Plan, "--as-of", rollback.Basis.AsOf)).AsRefusal()
		}
	}
	return nil
}

// isHotfix reports whether a deploy was meant to leave out a part of its stack, and has finished the rest.
func (l *deployLog) isHotfix(run *record.Run) bool {
	own := l.attemptOf[run.ID]
	return own != nil && own.isPartialByChoice() && run.IsFinishedPart()
}

// ReadLayers returns the layers of a stack after runs[at]. A run that did not store what it left out, because it was
// killed or is from an earlier version, has applied what it sent without a problem.
func ReadLayers(v record.View, runs []record.Run, at int) (record.Layers, error) {
	layers := record.LayersAfter(runs, at)
	unsummarized := layers.Unsummarized()
	writes, err := ReadWritesByRun(v, runs[at].Stack, lists.Map(unsummarized, func(e *record.Run) string { return e.ID })...)
	layers.Sent = map[string][]string{}
	for _, run := range unsummarized {
		hasProblem := func(id string) bool {
			mayBeUnsent := run.Ended.IsZero() && writes[run.ID].IsUnanswered(id)
			return mayBeUnsent || slices.ContainsFunc(run.Problems, func(p record.Problem) bool { return p.ID == id })
		}
		layers.Sent[run.ID] = slices.DeleteFunc(writes[run.ID].SentIDs(), hasProblem)
	}
	return layers, err
}
