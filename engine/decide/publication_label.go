package decide

import (
	"slices"

	"reclaim/engine/diff"
	"reclaim/engine/model/action"
	"reclaim/engine/model/resource"
	"reclaim/engine/plan"
	"reclaim/engine/words"
)

// A SAM app sets VersionDescription to its commit, and a commit changes nothing of the function. Lambda can neither edit
// the description of a version, nor publish a second version of an unchanged function. So the version stays, with its earlier
// description (its "label"), and the deploy has a caveat. If the function does change, the new version gets the new label.

// keepLabel puts the recorded label into Desired if nothing else differs, and no new publication is possible.
func (s *Subject) keepLabel() {
	schema := s.Provider.Schema()
	if schema.Label == "" || !s.wantsRecordedObject() || s.oldProvider != nil || s.shared.graph == nil {
		return
	}
	recorded := s.Record.Params[schema.Label]
	editsOnlyLabel := slices.Equal(diff.Edited(schema, s.Desired, s.Record.Params, s.Sealer), []string{schema.Label})
	if editsOnlyLabel && !recorded.HasSecret() && s.hasNothingToPublish() {
		s.Desired = s.Desired.With(schema.Label, recorded)
		s.keptLabel = true
	}
}

// hasNothingToPublish reports whether a new publication would equal the subject's. In doubt, a deploy tries to publish,
// and keeps its publication if the service refuses. A run otherwise follows its plan.
func (s *Subject) hasNothingToPublish() bool {
	if s.run != nil {
		isReturnedTo := s.run.ReturnsTo == s.Record.Gen || s.run.RetainedToReclaim.Equal(s.Record.Key)
		return !s.run.Publishes || isReturnedTo
	}
	parts := s.shared.PartsOf(s.ID)
	knowsContents := len(parts) > 0 && s.shared.contentsOf(s.Record, s.Provider.Schema()) != nil
	isCertain := knowsContents && !slices.ContainsFunc(parts, s.mayHaveChangedOutside)
	return (isCertain || s.shared.isRollback()) && len(s.missedParts(s.Record)) == 0
}

// mayHaveChangedOutside reports whether a publication's part may have a value that its record does not show, such as code
// that another tool deploys.
func (s *Subject) mayHaveChangedOutside(part string) bool {
	if s.planned == nil || s.planned(part) == nil {
		return true
	}
	it := s.planned(part)
	copies := s.Provider.Schema().Copies
	isIgnored := func(m resource.Managed) bool { return m.Path != resource.AnyDrift && copies.Includes(m.Path) }
	hasDrifted := func(f diff.Field) bool { return f.Outside && copies.Includes(f.Path) }
	return slices.ContainsFunc(it.Managed, isIgnored) || slices.ContainsFunc(it.Fields, hasDrifted)
}

func (s *Subject) noteKeptLabel(it *plan.Item) {
	if s.keptLabel && it.Action != action.Blocked {
		it.Also(words.VersionKeepsLabel.With(s.ID, s.Provider.Schema().Label))
	}
}
