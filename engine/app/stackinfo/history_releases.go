package stackinfo

import (
	"cmp"
	"context"
	"slices"

	"reclaim/engine/app/workspace"
	"reclaim/engine/model/record"
	"reclaim/engine/plan"
	"reclaim/engine/release"
	"reclaim/engine/support/lists"
	"reclaim/engine/support/optional"
)

// A Release is one command in the history of an app, with what it set out to change.
type Release struct {
	*release.Entry
	Plans plan.Bundle     // the plans that the store still has, except those of automatic rollbacks
	Lock  *workspace.Lock // a lock that one of its runs still holds, or nil
	// Missing are the stacks that the command meant to run, and never started.
	Missing []record.StackID
	// Earlier has the attempts that FoldAttempts has folded into this one, the newest first.
	Earlier []Release
}

// Releases lists the commands that have run in some stacks, the newest first. If the stacks are in one stage, it
// lists only that stage's part of each command. It reads only the store.
func (si *Reader) Releases(ctx context.Context, stacks []record.StackID) ([]Release, error) {
	return si.Read(ctx, func(v record.View) ([]Release, error) {
		v = release.WithinStageOf(v, stacks...)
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

// FoldAttempts moves the adjacent attempts of each release into the newest one. all is the result of Releases.
func (si *Reader) FoldAttempts(ctx context.Context, all []Release) (folded []Release, _ error) {
	counts, err := si.Read(ctx, func(v record.View) ([]int, error) {
		return release.CountAdjacentAttempts(v, lists.Map(all, func(r Release) *release.Entry { return r.Entry }))
	})
	for _, count := range counts {
		newest := all[0]
		newest.Earlier = all[1:count]
		folded = append(folded, newest)
		all = all[count:]
	}
	return folded, err
}

// RunsAsReleases returns each run of a stack's history as a release of its own, in the same order.
func (si *Reader) RunsAsReleases(ctx context.Context, h History) ([]Release, error) {
	return si.Read(ctx, func(v record.View) ([]Release, error) {
		releases := make([]Release, len(h.Runs))
		for i, run := range h.Runs {
			plans, err := plansOfRun(v, &run)
			if err != nil {
				return nil, err
			}
			releases[i] = Release{Entry: &release.Entry{Runs: h.Runs[i : i+1], Reversal: h.Reversals[run.ID]}, Plans: plans}
		}
		return releases, nil
	})
}

// plansOfRun returns the part of its plan that a run selected, or nil if the store no longer has the plan.
func plansOfRun(v record.View, run *record.Run) (plan.Bundle, error) {
	p, err := plan.LoadUsable(v, run.Plan)
	if p == nil {
		return nil, err
	}
	selected := cmp.Or(optional.Value(p.Select(run.Only)), p)
	return plan.Bundle{{Path: run.Stack.Name, Plan: selected}}, nil
}

func releaseOf(v record.View, entry *release.Entry, locks []*workspace.Lock) (Release, error) {
	missing, err := entry.NeverStarted(v)
	if err != nil {
		return Release{}, err
	}
	r := Release{Entry: entry, Missing: missing}
	for _, run := range entry.Runs {
		if i := slices.IndexFunc(locks, func(l *workspace.Lock) bool { return l.RunID == run.ID }); i >= 0 {
			r.Lock = locks[i]
		}
		plans, err := plansOfRun(v, &run)
		if err != nil {
			return Release{}, err
		}
		if run.Verb == entry.Runs[0].Verb {
			r.Plans = append(r.Plans, plans...)
		}
	}
	return r, nil
}

// LastChange returns a run of the newest deploy command that may have changed a resource in one of the stacks, or nil.
// If the stacks are in one stage, the run's Release names that stage. It reads only the store.
func (si *Reader) LastChange(ctx context.Context, stacks []record.StackID) (*record.Run, error) {
	return si.Read(ctx, func(v record.View) (*record.Run, error) {
		return release.LastChange(release.WithinStageOf(v, stacks...), stacks)
	})
}

// NextToUndo returns the result of release.NextToUndo for an unfinished deploy, within a stage unless that is "". It
// reads only the store.
func (si *Reader) NextToUndo(ctx context.Context, deployed *record.Run, stage string) (*record.Run, error) {
	return si.Read(ctx, func(v record.View) (*record.Run, error) {
		return release.NextToUndo(release.Within(v, stage), deployed)
	})
}

// RunOfWholeRelease returns the run to name in "rollback --release", so that the rollback also covers the attempts that
// have corrected a deploy. The result may be another stack's run, of the stage unless that is "". Use it only for a
// rollback that the user reviews.
func (si *Reader) RunOfWholeRelease(ctx context.Context, stack record.StackID, run, stage string) (string, error) {
	return si.Read(ctx, func(v record.View) (string, error) {
		return cmp.Or(release.RunToOffer(release.Within(v, stage), stack, run), run), nil
	})
}
