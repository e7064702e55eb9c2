package decide

import (
	"slices"

	"reclaim/engine/model/value"
	"reclaim/engine/support/lists"
)

// A release renames a function's handler, and is killed before it has sent the code. The next deploy reads the new
// handler beside the old code. If Lambda then refuses the new code, only the record knows which handler that old code
// has (S98).

// ParamsOfLiveCode returns the params that belong with the code which the object runs. Those are the ones that were read,
// except where an unfinished write has changed them, and has left the code as it was.
func (s *Subject) ParamsOfLiveCode() value.Map {
	r, obs := s.Record, s.Look.Obs
	if r.Pending == nil {
		return obs.Params
	}
	// After a failed update, a read may show code that never ran.
	hasOtherCode := !obs.Failed && slices.ContainsFunc(s.notShowing(r.Params), s.Provider.Schema().Witness.Covers)
	if hasOtherCode {
		return obs.Params
	}
	deployed := value.OfMap(r.Params)
	pending := value.OfMap(r.Pending)
	notPending := s.notShowing(r.Pending)
	params := value.OfMap(obs.Params)
	for _, path := range differingPaths("", deployed, pending) {
		isOurWrite := !overlaps(path, notPending) || s.halfWritten(path.Top())
		old := deployed.At(path)
		if isOurWrite && !old.HasSecret() { // The record has only a secret's reference.
			params = params.WithAt(path, old)
		}
	}
	return params.Fields()
}

// differingPaths returns the innermost paths at which two values differ. It does not look into lists.
func differingPaths(at value.Path, a, b value.Value) (paths []value.Path) {
	names := lists.Unique(slices.Concat(a.Fields().Keys(), b.Fields().Keys()))
	if len(names) == 0 && !value.Equal(a, b) {
		return []value.Path{at}
	}
	for _, name := range names {
		paths = append(paths, differingPaths(at.Child(name), a.Get(name), b.Get(name))...)
	}
	return paths
}
