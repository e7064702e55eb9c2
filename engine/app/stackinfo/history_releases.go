package stackinfo

import (
	"context"
	"slices"

	"reclaim/engine/app/workspace"
	"reclaim/engine/model/record"
	"reclaim/engine/plan"
	"reclaim/engine/release"
)

// A Release is one command in the history of an app, with what it set out to change.
type Release struct {
	*release.Entry
	Plans plan.Bundle     // the plans that the store still has, except those of automatic rollbacks
	Lock  *workspace.Lock // a lock that one of its runs still holds, or nil
	// Missing are the stacks that the command meant to run, and never started.
	Missing []record.StackID
}

// Releases lists the commands that have run in some stacks, the newest first. It reads only the store.
func (si *Reader) Releases(ctx context.Context, stacks []record.StackID) ([]Release, error) {
	return workspace.Read(ctx, si.Workspace, func(v record.View) ([]Release, error) {
		entries, err := release.Log(v, stacks)
		if err != nil {
			return nil, err
		}
		var locks []*workspace.Lock
		for _, stack := range stacks {
			lock, err := si.LockOf(v, stack)
			if err != nil {
				return nil, err
			}
			if lock != nil {
				locks = append(locks, lock)
			}
		}
		releases := make([]Release, len(entries))
		for i, entry := range entries {
			releases[i], err = releaseOf(v, entry, locks)
			if err != nil {
				return nil, err
			}
		}
		return releases, nil
	})
}

func releaseOf(v record.View, entry *release.Entry, locks []*workspace.Lock) (Release, error) {
	missing, err := entry.NeverStarted(v)
	if err != nil {
		return Release{}, err
	}
	r := Release{Entry: entry, Missing: missing}
	for _, run := range entry.Runs {
		if i := slices.IndexFunc(locks, func(l *workspace.Lock) bool { return l.Execution == run.ID }); i >= 0 {
			r.Lock = locks[i]
		}
		p, err := plan.LoadUsable(v, run.Plan)
		if err != nil {
			return Release{}, err
		}
		if p != nil && run.Verb == entry.Runs[0].Verb {
			r.Plans = append(r.Plans, plan.Entry{Path: run.Stack.Name, Plan: p})
		}
	}
	return r, nil
}

// LastChange returns a run of the newest deploy command that may have changed a resource in one of the stacks, or nil.
// It reads only the store.
func (si *Reader) LastChange(ctx context.Context, stacks []record.StackID) (*record.Execution, error) {
	return workspace.Read(ctx, si.Workspace, func(v record.View) (*record.Execution, error) { return release.LastChange(v, stacks) })
}
