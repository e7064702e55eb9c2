package release

import (
	"cmp"
	"slices"

	"reclaim/engine/model/event"
	"reclaim/engine/model/record"
	"reclaim/engine/support/lists"
)

// An Entry is one command in the history of some stacks.
type Entry struct {
	Runs       []record.Run // the oldest first, with automatic rollbacks; never empty
	Recoveries []record.Run // the recoveries that directly followed one of Runs
	Reversal   *Reversal    // set if one of Runs is a rollback to an earlier deploy
}

// Log returns what has run in some stacks, the newest command first. A run that names no release is a command of its own.
func Log(v record.View, stacks []record.StackID) ([]*Entry, error) {
	reversals, err := ReadReversals(v, stacks...)
	if err != nil {
		return nil, err
	}
	var entries []*Entry
	entryOf := map[string]*Entry{}       // by CommandID
	runsOf := map[*Entry][]*record.Run{} // A run is large, so it is copied only once, after sorting.
	for _, stack := range stacks {
		runs, err := v.Runs(stack)
		if err != nil {
			return nil, err
		}
		var entry *Entry // of the stack's previous run
		for i := range runs {
			run := &runs[i]
			if run.Verb == record.VerbRecover && entry != nil {
				entry.Recoveries = append(entry.Recoveries, *run)
				continue
			}
			entry = entryOf[run.CommandID()]
			if entry == nil {
				entry = &Entry{}
				entryOf[run.CommandID()] = entry
				entries = append(entries, entry)
			}
			runsOf[entry] = append(runsOf[entry], run)
			entry.Reversal = newerReversal(entry.Reversal, reversals[run.ID])
		}
	}
	for _, entry := range entries {
		runs := runsOf[entry]
		slices.SortStableFunc(runs, func(a, b *record.Run) int { return cmp.Or(a.Began.Compare(b.Began), turnOf(a)-turnOf(b)) })
		entry.Runs = lists.Map(runs, func(run *record.Run) record.Run { return *run })
	}
	slices.Reverse(entries)
	slices.SortStableFunc(entries, func(a, b *Entry) int { return b.Runs[0].Began.Compare(a.Runs[0].Began) })
	return entries, nil
}

// CountAdjacentAttempts returns how many entries of a Log belong to each release, the newest release first. Attempts
// are counted together only if no other command ran between them.
func CountAdjacentAttempts(v record.View, entries []*Entry) (counts []int, err error) {
	l := &deployLog{}
	var attempts []*attempt // of the release that is being counted
	for _, entry := range entries {
		deployed := cmp.Or(lists.Where(entry.Runs, isDeployOfRelease)...)
		if deployed != nil && slices.Contains(attempts, l.attemptOf[deployed.ID]) {
			counts[len(counts)-1]++
			continue
		}
		counts = append(counts, 1)
		attempts = nil
		if deployed == nil {
			continue
		}
		if l.attemptOf[deployed.ID] == nil {
			l, err = readDeployLog(v, deployed.Stack)
		}
		if err != nil {
			return nil, err
		}
		attempts = l.releaseOf(l.attemptOf[deployed.ID])
	}
	return counts, nil
}

// turnOf returns the index of a run's stack in its release, or -1.
func turnOf(run *record.Run) int {
	members := cmp.Or(run.Release, &record.Command{}).Stacks
	return slices.IndexFunc(members, func(m record.Member) bool { return m.Stack == run.Stack })
}

// Undoable returns the deploys of the command that may have changed something.
func (e *Entry) Undoable() []record.Run {
	return slices.DeleteFunc(slices.Clone(e.Runs), func(run record.Run) bool { return run.Verb != record.VerbDeploy || run.Refused })
}

// mayHaveChanged is false for a run that went live and ended without changing a resource, such as one that has only
// confirmed earlier deletes.
func mayHaveChanged(run *record.Run) bool {
	changes := run.Counts[string(event.Done)] + run.Counts[string(event.Kept)] + run.Counts[string(event.Uncertain)]
	return !run.WentLive() || run.Ended.IsZero() || changes > 0
}

// StaysInSomeStack reports whether the command has deployed a stack that it has not rolled back.
func (e *Entry) StaysInSomeStack() bool {
	return slices.ContainsFunc(e.Undoable(), func(deployed record.Run) bool {
		return !slices.ContainsFunc(e.Runs, func(run record.Run) bool { return run.Of != "" && run.Stack == deployed.Stack })
	})
}
