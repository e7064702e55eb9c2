package stackinfo

import (
	"context"
	"slices"

	"reclaim/engine/model/record"
	"reclaim/engine/support/fileutil"
	"reclaim/engine/support/lists"
)

// StacksOfLastRelease returns the stacks that the newest command in the working folder has selected, including the
// unchanged ones. It runs no app. If no stack comes from this folder, a local store's newest command counts instead.
func (si *Reader) StacksOfLastRelease(ctx context.Context) ([]record.StackID, error) {
	all, err := si.Stacks(ctx)
	if err != nil {
		return nil, err
	}
	folder, err := si.Getwd()
	if err != nil {
		return nil, err
	}
	live := lists.Filter(all, func(s Status) bool {
		isInRegion := si.Region == "" || si.Region == s.ID.Scope.Region
		mayHaveResources := newestRun(s) != nil && !s.Destroyed
		return mayHaveResources && isInRegion && si.InThisCloud(s.ID)
	})
	candidates := lists.Filter(live, func(s Status) bool { return fileutil.IsInside(folder, s.Template) })
	if candidates == nil && si.TeamStore() == nil {
		candidates = live
	}
	if candidates == nil {
		id, err := si.InferStack(ctx, "")
		return []record.StackID{id}, err
	}
	newest := slices.MaxFunc(candidates, func(a, b Status) int { return newestRun(a).Began.Compare(newestRun(b).Began) })
	release := newestRun(newest).Release
	members := lists.Filter(live, func(s Status) bool { return s.ID == newest.ID || (release != nil && release.Has(s.ID)) })
	return lists.Map(members, func(s Status) record.StackID { return s.ID }), nil
}

// newestRun returns a stack's run that is under way, or else its last one, or nil.
func newestRun(s Status) *record.Run {
	if s.Lock != nil {
		return new(s.Lock.Begun())
	}
	return s.Last
}
