package decide

import (
	"slices"

	"reclaim/engine/model/action"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/plan"
	"reclaim/engine/recovery"
	"reclaim/engine/support/optional"
	"reclaim/engine/words"
)

// This file chooses the ownership tags that a move or a take-over writes (S4). Those tags name the store, the stack and
// the resource. The nonce, a random tag, identifies the create.
//
// For example, --move Audit=Trail changes a log group's resource tag, and keeps its nonce. --take-over adds the three
// ownership tags and no nonce, because no create of ours has made the group. A Tagger is a provider that writes these
// tags through a tagging service, because even an update of tags alone could, for example, restart a database.

// newAddress returns the tags with a moved object's address. The nonce stays, so the object is provably ours throughout.
// It returns nil if a Tagger could not tag the object at its import, because a denied tag would now fail a real update.
func (s *Subject) newAddress(obs *resource.Observation) resource.Tags {
	if resource.IsTagger(s.Provider) && s.LacksAdoptionTags(obs) {
		return nil
	}
	return resource.Tags{resource.TagStack: s.Stack.String(), resource.TagResource: resource.TagValueOf(s.ID)}
}

// TagsAfterMove returns the change that a Tagger tries once after a move. sent lists the params that the update's own
// calls write. The change is empty if those calls already carry the new address.
func (s *Subject) TagsAfterMove(obs *resource.Observation, sent []string) resource.TagChange {
	schema := s.Provider.Schema()
	needsTags := s.justMoved() && s.tagsOutdated(obs) && schema.HasTags()
	if !needsTags || !resource.IsTagger(s.Provider) || slices.Contains(sent, schema.TagParam) {
		return resource.TagChange{}
	}
	return resource.TagChange{Set: s.newAddress(obs)}
}

// TagsOfTakeOver returns the change that marks an object as taken over. It removes an old nonce, which a copy of this
// store would take for that of a recreated object.
func (s *Subject) TagsOfTakeOver(obs *resource.Observation) (c resource.TagChange) {
	if !s.Provider.Schema().HasTags() {
		return c
	}
	c.Set = recovery.Marks(s.storeID(), s.Stack, s.ID, "")
	if obs.Owner[resource.TagNonce] != "" {
		c.Remove = []string{resource.TagNonce}
	}
	return c
}

// HasFormerOwner reports whether an object that is taken over has tags of Reclaim that must be replaced. Otherwise the
// former owner would not see its loss, and could still change or delete the object.
func (s *Subject) HasFormerOwner(obs *resource.Observation) bool {
	isTagged := obs.Owner[resource.TagStore] != "" || obs.Owner[resource.TagNonce] != ""
	return isTagged && !s.TagsOfTakeOver(obs).IsShownBy(obs.Owner)
}

// ForcedTagUpdate returns the update that writes TagsOfTakeOver if a Tagger's own calls cannot. It has the template's
// params, so that the update repeats the write-only values.
func (s *Subject) ForcedTagUpdate(obs *resource.Observation) resource.Change {
	tags := s.TagsOfTakeOver(obs)
	return resource.Change{Key: obs.Key, Desired: s.Desired, Declared: s.Desired, Observed: obs,
		Own: tags.Set, Disown: tags.Remove, ForceTags: true, Omit: s.OmittedPaths(obs, nil)}
}

// previewTagCalls names a Tagger's calls for a change. It returns nil if the Tagger cannot address the object, which
// the run reports.
func (s *Subject) previewTagCalls(obs *resource.Observation, c resource.TagChange) []string {
	if c.IsEmpty() {
		return nil
	}
	return callNames(optional.Value(resource.TagCalls(s.Provider, obs, c)))
}

// planTagsOfTakeOver adds the calls with which a Tagger marks an object, if the item takes the object over.
func (s *Subject) planTagsOfTakeOver(it *plan.Item, obs *resource.Observation) error {
	takesOver := it.Action == action.Adopt || it.Status == record.Adopting
	if !takesOver || !resource.IsTagger(s.Provider) {
		return nil
	}
	tagCalls := s.previewTagCalls(obs, s.TagsOfTakeOver(obs))
	it.Calls = append(it.Calls, tagCalls...)
	if !s.HasFormerOwner(obs) {
		return nil
	}
	update, err := s.previewCalls(s.ForcedTagUpdate(obs), nil)
	for _, name := range update.names {
		if len(tagCalls) > 0 {
			name += " if tagging fails"
		}
		it.Calls = append(it.Calls, name)
	}
	if len(update.names) > 0 {
		it.Also(words.TagsByUpdate.With())
	}
	return err
}
