package decide

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"reclaim/engine/diff"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/plan"
	"reclaim/engine/state"
	"reclaim/engine/words"
)

// This file handles updates that change only the record. For example, the user adds DeletionPolicy: Retain to a table.
// AWS gets no call, but a later destroy has no template, and would delete the table unless the record has the policy.

// recordOnly describes a change that needs no call, or returns "". Such a change must still be recorded, because
// destroy works from records alone (S6).
func (s *Subject) recordOnly(it *plan.Item) string {
	r := s.Record
	switch {
	case r == nil:
		return ""
	case s.Policies != policiesOf(r):
		return s.policyChanges()
	case s.members.isRealigned:
		return words.ItsID.With().String()
	case r.ToDelete:
		return "DeletionPolicy"
	case !slices.Equal(r.DependsOn, s.Refs):
		return words.ItsDependencies.With().String()
	case s.Look.Obs != nil && s.outputsDiffer(it):
		return "outputs"
	}
	// An edit that the object already shows needs no call, but the next edit is measured against it.
	deployed := s.Deployed(it.Fields, s.Look.Obs)
	var edits []string
	for _, name := range diff.Edited(s.Provider.Schema(), deployed, r.Params, s.Sealer) {
		if !isEmptyName(s.Provider.Schema().Param(name), r.Params[name]) {
			edits = append(edits, paramChange(name, r.Params[name], deployed[name]))
		}
	}
	return strings.Join(edits, ", ")
}

func (s *Subject) policyChanges() string {
	r := s.Record
	return words.Join(", ", textChange("DeletionPolicy", r.DeletionPolicy, s.Policies.Deletion),
		textChange("UpdateReplacePolicy", r.UpdateReplacePolicy, s.Policies.UpdateReplace))
}

// noteEndOfRetain warns that an update removes a Retain policy. It is for an update with other edits, whose fields do
// not show the policies.
func (s *Subject) noteEndOfRetain(it *plan.Item) {
	ends := func(was, now string) bool { return state.Keeps(was) && !state.Keeps(now) }
	if ends(s.Record.DeletionPolicy, s.Policies.Deletion) || ends(s.Record.UpdateReplacePolicy, s.Policies.UpdateReplace) {
		it.Also(words.RetainEnds.With(s.policyChanges()))
	}
}

// paramChange returns the name of an edited param, with its old and new values if both are short plain scalars or
// absent.
func paramChange(name string, from, to value.Value) string {
	before, plainBefore := from.Str()
	after, plainAfter := to.Str()
	plainBefore = plainBefore || from.IsNil()
	plainAfter = plainAfter || to.IsNil()
	if !plainBefore || !plainAfter || len(before)+len(after) > maxShownEdit {
		return name
	}
	return cmp.Or(textChange(name, before, after), name)
}

// maxShownEdit is how long the two values of paramChange may be together, so that they fit in a row.
const maxShownEdit = 60

// Deployed returns the params to record once the fields are written. A param that cannot be read or removed keeps its
// recorded value. latest is the newest read, or nil for an object that only a search has found. It is needed because a
// write may clear a param that could not be removed: a stream that switches to on-demand no longer has a ShardCount.
func (s *Subject) Deployed(fields []diff.Field, latest *resource.Observation) value.Map {
	out := s.Sealer.SealMap(s.Declared())
	for _, f := range fields {
		top := f.Path.Top()
		dropped := f.By == diff.ByConfig && f.Path == value.Path(top) && !f.Desired.IsSet()
		stillShown := f.Observed.IsSet() && (latest == nil || latest.Params[top].IsSet())
		stays := dropped && f.Verdict == diff.Unverified && stillShown
		if stays || f.Verdict == diff.Blocked {
			out = out.With(top, s.Record.Params[top])
		}
	}
	return out
}

func textChange(name, from, to string) string {
	if from == to {
		return ""
	}
	return words.PolicyChanges.With(name, cmp.Or(from, "none"), cmp.Or(to, "none")).String()
}

// outputsDiffer compares the recorded outputs with those read. Without the hash key, sensitive ones cannot be compared (S32).
func (s *Subject) outputsDiffer(it *plan.Item) bool {
	skip := s.idleOutputs(it)
	same := func(recorded, read value.Value) bool {
		incomparable := !s.Sealer.HasKey() && recorded.HasHash() && read.HasHash()
		return value.Equal(recorded, read) || incomparable
	}
	return !maps.EqualFunc(s.Record.Output.Without(skip...), s.Sealer.SealMap(s.Look.Obs.Output.Without(skip...)), same)
}
