package deploy

import (
	"errors"
	"slices"
	"strconv"
	"strings"

	"reclaim/engine/decide"
	"reclaim/engine/diff"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/plan"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// Cloud Control applies an update to its own read of the object, so AWS can reject an update because of a value that
// the template never set, such as the Iops of a small gp3 database. The provider removes the known ones, and those that
// the refusal names and only AWS has set. For any other, this file suggests "omit:" in reclaim.yaml. It also reports if
// leaving a value out has changed it.

// suggestOmit adds the entry for reclaim.yaml to a failure whose message mentions properties that the template does not set.
// If the message mentions no property, it lists what the update has carried besides the edit.
func suggestOmit(s *decide.Subject, end ending) ending {
	e, ok := errors.AsType[*resource.Error](end.why)
	switch {
	case !ok:
	case len(e.Undeclared) > 0:
		end.why = words.OmitSuggested.With(withoutPeriod{end.why}, plan.JoinPaths(e.Undeclared), s.NameInSettings(), inYAML(e.Undeclared))
	case len(e.Carried) > 0:
		end.why = words.CarriedListed.With(withoutPeriod{end.why}, plan.JoinPaths(e.Carried), s.NameInSettings())
	}
	return end
}

// inYAML returns paths as the items of a YAML list in brackets.
func inYAML(paths []value.Path) string {
	return strings.Join(lists.Map(paths, func(path value.Path) string {
		if strings.Contains(string(path), "[") {
			return strconv.Quote(string(path))
		}
		return string(path)
	}), ", ")
}

// withoutPeriod is an error whose message another sentence can follow.
type withoutPeriod struct{ error }

func (e withoutPeriod) Error() string { return strings.TrimSuffix(e.error.Error(), ".") }

func (e withoutPeriod) Unwrap() error { return e.error }

// uneditedCaveats returns the caveats about the unedited values that an update has lost, or has sent again.
func uneditedCaveats(s *decide.Subject, u preparedUpdate) (caveats words.Messages) {
	if vanished := u.Vanished(); len(vanished) > 0 {
		caveats = append(caveats, words.ValuesVanished.With(plan.JoinPaths(vanished)))
	}
	unrepeated := resource.CorrectionsOf(u.calls...).Unrepeated
	repeated := lists.Filter(s.RepeatedBy(u.calls, u.Fields), func(path value.Path) bool { return !slices.ContainsFunc(unrepeated, path.Within) })
	return append(caveats, s.RepeatedSecrets(repeated)...)
}

// omittedChanges returns a caveat for each value that the update has left out and thereby changed, or may have.
func omittedChanges(u preparedUpdate) (caveats words.Messages) {
	corrections := resource.CorrectionsOf(u.calls...)
	for _, path := range corrections.Unrepeated {
		caveats = append(caveats, words.NotRepeated.With(path))
	}
	omitted := union(resource.OmittedBy(u.calls), corrections.Removed)
	if len(omitted) == 0 || u.After == nil {
		return caveats
	}
	after := u.Input
	after.Observed = u.After
	fieldsAfter := diff.Compare(after).Fields
	for _, path := range omitted {
		if slices.EqualFunc(u.Observed.At("").AllAt(path), u.After.At("").AllAt(path), value.Equal) {
			continue
		}
		was := diff.ObservedAt(u.Fields, path)
		if was.IsNil() { // No field has a member of every item, or a member that the schema lacks.
			caveats = append(caveats, words.OmittedDiffers.With(path))
			continue
		}
		caveats = append(caveats, words.OmittedChanged.With(path, plan.ValueWords(was), plan.ValueWords(diff.ObservedAt(fieldsAfter, path))))
	}
	return caveats
}
