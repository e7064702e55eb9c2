package describe

import (
	"fmt"
	"slices"

	"reclaim/engine/app/stackinfo"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// MayBeDown is the label of a group that is begun but unfinished, and the longest label of a condition.
const MayBeDown = "MAY BE DOWN"

// namesInSplit is how many resources each side of a split names.
const namesInSplit = 3

// splits returns a line for each split: "Role has changed, but not Worker. They must change together."
func (w ConditionWriter) splits(splits []stackinfo.Split) []ConditionLine {
	lines := lists.Map(splits, func(s stackinfo.Split) ConditionLine {
		return ConditionLine{Text: w.split(s) + ". They must change together.", IsDown: true}
	})
	if len(lines) > mostOutageLines+1 {
		rest := ConditionLine{Text: fmt.Sprintf("and %d more such groups; status --json has all", len(lines)-mostOutageLines), IsDown: true}
		lines = append(lines[:mostOutageLines], rest)
	}
	if len(lines) > 0 {
		lines[0].Label = MayBeDown
	}
	return lines
}

func (w ConditionWriter) split(s stackinfo.Split) string {
	some := func(subjects []stackinfo.Subject) string {
		return words.Some(lists.Map(subjects, w.name), namesInSplit)
	}
	have := " have"
	if len(s.Changed) == 1 {
		have = " has"
	}
	switch {
	case len(s.Changed)+len(s.Unchanged) == 0:
		return "Only some of " + some(s.Unsure) + " may have changed"
	case len(s.Changed) == 0:
		return some(s.Unsure) + " may have changed, but not " + some(s.Unchanged)
	case len(s.Unchanged) == 0:
		return some(s.Changed) + have + " changed, but maybe not " + some(s.Unsure)
	}
	return some(s.Changed) + have + " changed, but not " + some(slices.Concat(s.Unchanged, s.Unsure))
}
