package decide

import (
	"slices"

	"reclaim/engine/model/value"
)

// JointPolicies returns the value of a role's inline policies that has both the old and the new grants. ok is false if the
// update drops no grant, or if its revokes must not wait (S98).
func (s *Subject) JointPolicies() (joint value.Value, ok bool) {
	inline := s.Provider.Schema().InlinePolicies
	if inline == nil || s.Record == nil || s.Look.Obs == nil {
		return value.Value{}, false
	}
	isOfPolicies := func(path value.Path) bool { return path.Top() == inline.Param }
	if slices.ContainsFunc(s.live.restored, isOfPolicies) { // A rollback restores a manual fix, which the record does not get.
		return value.Value{}, false
	}
	written := []value.Value{s.Record.Params[inline.Param], s.Record.Pending[inline.Param]}
	return inline.Join(written, s.Look.Obs.Params, s.Desired)
}

// EditsRoleLimits reports whether the update of a role or of its inline policy changes who has the role's grants, or how
// far they reach.
func (s *Subject) EditsRoleLimits() bool {
	inline := s.Provider.Schema().InlinePolicies
	isUpdate := s.Wanted && s.Record != nil
	return inline != nil && isUpdate && inline.EditsLimits(s.Record.Params, s.Desired)
}

// WithPolicies returns a copy of the subject that wants other inline policies.
func (s *Subject) WithPolicies(policies value.Value) *Subject {
	other := *s
	other.Desired = s.Desired.With(s.Provider.Schema().InlinePolicies.Param, policies)
	return &other
}
