package decide

import (
	"cmp"
	"slices"

	"reclaim/engine/diff"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/plan"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// Cloud Control applies an update to its own read of the object, so an update can fail because of a value that the
// template never set. For example, RDS rejects the Iops that it has filled in for a small gp3 volume. The provider
// removes such known values, and the user lists others in reclaim.yaml, as in "omit: {Orders: [MonitoringInterval]}".
// This file chooses the paths to omit, and shows them in the plan, because omitting a value may reset it.

// Omitted returns the paths of a resource that the user wants left out of its updates. construct is its path in a CDK app, or "".
type Omitted func(id, construct string, schema *resource.Schema) []value.Path

// OmittedPaths returns the paths under omit: that a read has and the template does not set, and those of
// unedited write-only values. write has the params that the update changes. A path in a value that is not known yet
// is included, so that the plan shows all that the run may omit.
// The calls that complete a create omit nothing, because the plan could not show the values.
func (s *Subject) OmittedPaths(obs *resource.Observation, write []string) []value.Path {
	if s.shared.env.Omitted == nil || s.createdByThisRun(s.Record) {
		return nil
	}
	return lists.Filter(s.shared.env.Omitted(s.ID, s.construct, s.Provider.Schema()), func(path value.Path) bool {
		declared := value.OfMap(s.withoutReinstated(s.Desired)).At(path)
		if !declared.IsNil() && s.Provider.Schema().IsWriteOnly(path) {
			return declared.HasUnknown() || !s.editsWriteOnly(path, write)
		}
		mayBeUndeclared := declared.IsNil() || declared.Kind() == value.Unknown
		return mayBeUndeclared && !obs.At(path).IsNil()
	})
}

// editsWriteOnly reports whether an update must deliver the write-only value at a path. If the update changes the
// param around the value, only the record can show that the value itself is unedited.
func (s *Subject) editsWriteOnly(path value.Path, write []string) bool {
	if !slices.Contains(write, path.Top()) {
		return false
	}
	isWholeParam := string(path) == path.Top()
	if isWholeParam || s.Record == nil {
		return true
	}
	desired := s.Sealer.Seal(value.OfMap(s.Desired).At(path))
	differs := func(params value.Map) bool { return !value.Equal(desired, value.OfMap(params).At(path)) }
	return differs(s.Record.Params) || (s.Record.Pending != nil && differs(s.Record.Pending))
}

// SetOnlyByService returns resource.Change.IsSetOnlyByService for the fields of the update's comparison. Only the echo of
// an object that Reclaim has created shows what AWS filled in. That of an imported one may hold somebody's settings.
func (s *Subject) SetOnlyByService(fields []diff.Field) func(value.Path) bool {
	r := s.Record
	if r.Origin != record.ByCreate || r.Echo == nil || r.Echo.IsOfRebuild {
		return nil
	}
	in := s.Comparison(s.Look.Obs)
	return func(path value.Path) bool { return diff.IsSetOnlyByService(in, fields, path) }
}

// NameInSettings returns the name by which reclaim.yaml refers to the resource.
func (s *Subject) NameInSettings() string { return cmp.Or(s.construct, s.ID) }

// noteOmitted lists each omitted path with its current value, as a side effect of the update. A run refuses to omit
// values if its plan showed no such effect (S17).
func (s *Subject) noteOmitted(it *plan.Item, omitted []value.Path) {
	for _, path := range omitted {
		text := words.Omits.With(path, plan.ValueWords(diff.ObservedAt(it.Fields, path))).String()
		if s.Provider.Schema().IsWriteOnly(path) {
			text = words.OmitsWriteOnly.With(path).String()
		} else if s.Provider.Schema().Param(path.Top()) == nil {
			text = words.OmitsUnlisted.With(path).String()
		}
		it.SideEffects = append(it.SideEffects, plan.SideEffect{Kind: plan.Sent, Text: text})
	}
}

// noteOutsideLeftOut names the values that were set outside the template and that the update leaves out.
// Otherwise the plan would list them among the values that no deploy undoes (S29).
func noteOutsideLeftOut(it *plan.Item, leftOut []value.Path) {
	var lost []value.Path
	for i := range it.Fields {
		f := &it.Fields[i]
		if (f.Outside || f.Accepted) && slices.ContainsFunc(leftOut, f.Path.Within) {
			lost = append(lost, f.Path)
			f.Outside = false
			f.Folded = true
		}
	}
	if len(lost) > 0 {
		it.Also(words.OutsideNotKept.With(plan.JoinPaths(lost)))
	}
}
