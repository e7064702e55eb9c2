package decide

import (
	"slices"

	"reclaim/engine/diff"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/plan"
	"reclaim/engine/words"
)

// Cloud Control applies an update to a read, so the update must repeat the values that no read returns. To the handler,
// each of them is an edit. For example, a new tag on an IAM user sets the user's first password again. This file makes
// the plan show such values, and asks for approval where the repeat is known to destroy something (S25).

// RepeatedBy returns the unedited values that some calls send again. fields are those of the update's comparison.
func (s *Subject) RepeatedBy(calls []resource.Call, fields []diff.Field) (paths []value.Path) {
	for _, f := range fields {
		isUnedited := f.Verdict == diff.Unverified && f.By == diff.ByConfig && f.Desired.IsSet() && !f.Immutable
		isSent := func(c resource.Call) bool { return slices.ContainsFunc(c.WriteOnly, f.Path.Within) }
		isUnread := f.HasWriteOnlyPart() || s.Provider.Schema().IsWriteOnly(f.Path)
		if isUnedited && isUnread && slices.ContainsFunc(calls, isSent) {
			paths = append(paths, f.Path)
		}
	}
	return paths
}

// noteRepeated says which unedited values the item sends again.
func noteRepeated(it *plan.Item, repeated []value.Path) {
	for i := range it.Fields {
		if f := &it.Fields[i]; slices.Contains(repeated, f.Path) {
			f.Explain(words.FieldSentAgain.With(f.Path))
		}
	}
}

// lostByRepeating returns what an update destroys by sending these unedited values again.
func (s *Subject) lostByRepeating(repeated []value.Path) (lost words.Messages) {
	if s.createdByThisRun(s.Record) { // Nobody has used the object yet.
		return nil
	}
	for _, path := range repeated {
		if what := s.Provider.Schema().Resets[path]; what != "" {
			lost = append(lost, words.LosesByUpdate.With(what))
		}
	}
	return lost
}

// RepeatedSecrets returns a caveat for each of the repeated values that is a secret, unless its effect was approved.
// AWS may have put it in place of a secret that was rotated since.
func (s *Subject) RepeatedSecrets(repeated []value.Path) (caveats words.Messages) {
	if s.createdByThisRun(s.Record) {
		return nil
	}
	schema := s.Provider.Schema()
	for _, path := range repeated {
		isSecret := schema.IsWriteOnlySecret(path) || value.OfMap(s.Desired).At(path).HasSecret()
		if isSecret && schema.Resets[path] == "" {
			caveats = append(caveats, words.SecretSentAgain.With(path))
		}
	}
	return caveats
}
