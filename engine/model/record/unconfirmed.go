package record

import (
	"slices"

	"reclaim/engine/model/value"
)

// UnconfirmedPaths returns the paths that a failed, unfinished or unapplied request has edited. Earlier releases stored
// only the names of the params, so a param without a stored path counts as a whole.
func (r *Record) UnconfirmedPaths() []value.Path {
	params := slices.Clone(r.PendingRollout.Changes())
	if r.InFlight != nil {
		params = append(params, r.InFlight.Sent.Params()...)
	}
	if r.FailedUpdate != nil {
		params = append(params, r.FailedUpdate.Sent.Params()...)
	}
	if r.Echo != nil {
		params = append(params, r.Echo.NotApplied...)
	}
	paths := slices.Clone(r.Unconfirmed)
	for _, name := range params {
		whole := value.Path("").Child(name)
		if !slices.ContainsFunc(paths, whole.Overlaps) {
			paths = append(paths, whole)
		}
	}
	return paths
}
