package decide

import (
	"cmp"
	"maps"
	"slices"

	"reclaim/engine/diff"
	"reclaim/engine/model/value"
	"reclaim/engine/plan"
	"reclaim/engine/words"
)

// recordOnly names a change that needs no call. It must still be recorded, because destroy works from records alone (S6).
func (s Subject) recordOnly(it *plan.Item) string {
	r := s.Record
	switch {
	case r == nil:
		return ""
	case s.Policies != Policies{r.DeletionPolicy, r.UpdateReplacePolicy}:
		return words.Join(", ", policyChange("DeletionPolicy", r.DeletionPolicy, s.Policies.Deletion),
			policyChange("UpdateReplacePolicy", r.UpdateReplacePolicy, s.Policies.UpdateReplace))
	case r.ToDelete:
		return "DeletionPolicy"
	case !slices.Equal(r.DependsOn, s.Refs):
		return words.ItsDependencies.With().String()
	case s.Look.Obs != nil && s.outputsDiffer():
		return "outputs"
	}
	return cmp.Or(s.newlyOwnedMembers(it.Fields), s.newlyDeclared())
}

func policyChange(name, from, to string) string {
	if from == to {
		return ""
	}
	return words.PolicyChanges.With(name, cmp.Or(from, "none"), cmp.Or(to, "none")).String()
}

// outputsDiffer compares the recorded outputs with those read. Without the hash key, sensitive ones cannot be compared (S32).
func (s Subject) outputsDiffer() bool {
	return !maps.EqualFunc(s.Record.Output, s.Sealer.SealMap(s.Look.Obs.Output), func(recorded, read value.Value) bool {
		return value.Equal(recorded, read) || !s.Sealer.HasKey() && recorded.HasHash() && read.HasHash()
	})
}

// newlyOwnedMembers names a readable collection in which the template now lists members that already exist.
// The resource owns them from now on (S26).
func (s Subject) newlyOwnedMembers(fields []diff.Field) string {
	for _, f := range s.Provider.Schema().Params {
		if !f.Shared || slices.ContainsFunc(fields, func(d diff.Field) bool { return d.Path.Top() == f.Name && d.Verdict == diff.Blocked }) {
			continue
		}
		name := func(member value.Value) value.Value {
			if f.ItemKey != "" {
				return member.Get(f.ItemKey)
			}
			return member
		}
		want, have := s.Sealer.Seal(s.Desired[f.Name]), s.Record.Params[f.Name]
		for _, member := range want.Items() {
			if !slices.ContainsFunc(have.Items(), func(h value.Value) bool { return name(h).Equal(name(member)) }) {
				return f.Name
			}
		}
		for key := range want.Fields() {
			if _, ok := have.Fields()[key]; !ok {
				return f.Name
			}
		}
	}
	return ""
}

// newlyDeclared names a value that was set outside and that the template sets now. It needs no call, but drift goes by the record.
func (s Subject) newlyDeclared() string {
	r := s.Record
	if s.Look.Obs == nil || value.Equal(value.OfMap(r.Params), value.OfMap(s.Sealer.SealMap(s.Desired))) {
		return ""
	}
	after := plan.Outside(s.compare(s.Look.Obs).Fields)
	s.Desired = r.Params
	for _, before := range plan.Outside(s.compare(s.Look.Obs).Fields) {
		if !slices.ContainsFunc(after, func(f diff.Field) bool { return f.Path == before.Path }) {
			return string(before.Path)
		}
	}
	return ""
}
