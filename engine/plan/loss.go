package plan

import (
	"slices"

	"reclaim/engine/record"
	"reclaim/engine/resource"
	"reclaim/engine/value"
	"reclaim/engine/words"
)

// guardUpdate asks for consent where writing these params destroys data (S25).
func (s Subject) guardUpdate(it *Item, obs *resource.Observation, write []string) {
	schema := s.Provider.Schema()
	var lost words.Facts
	for _, l := range schema.Losses {
		if !slices.Contains(write, l.Param) || s.partOfCreate(l.Param) {
			continue
		}
		have := obs.Params[l.Param]
		if _, unread := obs.Gaps[value.Path(l.Param)]; unread && s.Record != nil {
			have = s.Record.Params[l.Param]
		}
		f := schema.Param(l.Param)
		if l.When(orDefault(have, f), orDefault(s.Desired[l.Param], f)) {
			lost = append(lost, words.LosesByUpdate.With(l.What))
		}
	}
	if len(lost) > 0 && len(it.Calls) > 0 {
		//seed:lossy-update
		it.Needs = append(it.Needs, GrantDataLoss)
		it.lose(lost...)
	}
}

// partOfCreate reports whether writing a param only finishes the create that asked for it, such as a new log group's retention.
func (s Subject) partOfCreate(param string) bool {
	r := s.Record
	return r != nil && r.Origin != record.ByAdopt && r.Intent != nil && r.Intent.Params[param].IsSet() &&
		value.Equal(r.Intent.Params[param], s.Sealer.Seal(s.Desired[param]))
}

func orDefault(v value.Value, f *resource.Field) value.Value {
	if v.IsSet() && v.Kind() != value.Null {
		return v
	}
	return f.Default
}
