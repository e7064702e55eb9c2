package plan

import (
	"slices"
	"strings"

	"reclaim/engine/record"
	"reclaim/engine/resource"
	"reclaim/engine/value"
	"reclaim/engine/words"
)

// Unmake returns the calls that come before a delete, or an error where a stranger's member would make the delete fail (S42).
func (s Subject) Unmake(d resource.Delete, obs *resource.Observation) ([]resource.Call, error) {
	var inTheWay []string
	for _, param := range s.recorded().Detaches {
		if names := s.strangers(s.recorded().Param(param), d.Recorded[param], obs); len(names) > 0 {
			inTheWay = append(inTheWay, param+": "+strings.Join(names, ", "))
		}
	}
	//seed:in-the-way
	if len(inTheWay) > 0 {
		return nil, words.MembersInTheWay.With(strings.Join(inTheWay, "; "))
	}
	return s.Provider.Unmake(d, obs)
}

// strangers names the members of a shared list that no record added.
func (s Subject) strangers(list *resource.Field, recorded value.Value, obs *resource.Observation) (names []string) {
	if obs == nil {
		return nil
	}
	id := func(member value.Value) value.Value {
		if list.ItemKey == "" || member.Sensitive() {
			return member
		}
		return member.Get(list.ItemKey)
	}
	secret := recorded.Sensitive() || slices.ContainsFunc(recorded.Items(), func(m value.Value) bool { return id(m).Sensitive() })
	for _, member := range obs.Params[list.Name].Items() {
		name := id(member)
		ours := func(m value.Value) bool { return value.Equal(id(m), name) }
		adds := func(by record.Record) bool { return addsMember(&by, s.Record, name) }
		switch {
		case slices.ContainsFunc(recorded.Items(), ours), s.State.has(adds):
		case secret: // this may be the member with the secret name
			names = append(names, name.AsSensitive().String())
		default:
			names = append(names, name.Reveal())
		}
	}
	return names
}
