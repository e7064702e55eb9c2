package plan

import (
	"slices"
	"strings"

	"reclaim/engine/action"
	"reclaim/engine/record"
	"reclaim/engine/resource"
	"reclaim/engine/value"
	"reclaim/engine/verdict"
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
	if obs != nil {
		for _, o := range obs.Obstacles {
			if !s.goesFirst(func(by record.Record) bool { return clears(&by, s.Record, o) }) {
				return nil, o.Err
			}
		}
	}
	return s.Provider.Unmake(d, obs)
}

// goesFirst reports whether a matching record of this stack is deleted or moved before the subject is deleted.
func (s Subject) goesFirst(match func(record.Record) bool) bool {
	moves := s.Wanted || s.replaced()
	return slices.ContainsFunc(s.State.Records, func(r record.Record) bool { return (moves || !Keeps(r.DeletionPolicy)) && match(r) })
}

// clears reports whether deleting a record may remove an obstacle. A custom resource may empty what it depends on.
func clears(by, holder *record.Record, o resource.Obstacle) bool {
	if o.Type != "" {
		return by.Type == o.Type && by.Physical == o.Name
	}
	return by.Custom != nil && !resource.Native(by.Params) && !resource.KeepsData(by.Type, by.Params) &&
		(refersTo(by, holder) || slices.Contains(by.DependsOn, holder.Ref()))
}

// keepParts blocks the deletes that would strip an object which cannot be deleted, such as that of a full bucket's policy (S42).
// items[i] is about records[i].
func keepParts(records []*record.Record, items []*Item) {
	for i, holder := range records {
		if items[i] == nil || items[i].Reason != verdict.Unsupported {
			continue
		}
		for j, part := range records {
			if items[j] != nil && items[j].Action == action.Delete && service(part.Type) == service(holder.Type) &&
				slices.Contains(part.DependsOn, holder.Ref()) && refersTo(part, holder) {
				items[j].block(verdict.DependencyBlocked, words.WaitsForBlocked.With(holder.ID))
			}
		}
	}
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
		case slices.ContainsFunc(recorded.Items(), ours), s.goesFirst(adds):
		case secret: // this may be the member with the secret name
			names = append(names, name.AsSensitive().String())
		default:
			names = append(names, name.Reveal())
		}
	}
	return names
}
