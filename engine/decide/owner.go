package decide

import (
	"slices"
	"strings"

	"reclaim/engine/diff"
	"reclaim/engine/model/action"
	"reclaim/engine/model/exposure"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/model/verdict"
	"reclaim/engine/plan"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// This file says whether an object in AWS is ours. A matching name proves nothing. There are two questions:
//   - Without a record (decideFound): a log group already has the name that the template wants. If its tags name our
//     store, stack and resource, the plan offers to reclaim it. Otherwise it blocks until the user passes --take-over.
//   - With a record (whyStranger): somebody has deleted our role and created another of the same name. That role is a
//     "stranger", and no run may change or delete it without a take-over.
//
// The nonce is a random tag that each create puts on its object. An ancestor is a store from which this one was moved,
// copied or rebuilt.

// decideFound handles an unrecorded object that is at the key or carries our tags (S5).
func (s *Subject) decideFound(it *plan.Item, obs *resource.Observation) {
	schema := s.Provider.Schema()
	it.Key = obs.Key
	it.Physical = schema.Physical(obs.Key)
	it.OtherStore = s.otherStore(obs)
	//seed:own-tags
	ours := s.OwnTags(obs.Owner) || s.taggedByThisStack(obs)
	missing := s.missingParents(obs)
	switch {
	case s.ownCopy(obs):
		it.Act(action.Reclaim, plan.ApprovalChange, words.OwnCopy.With())
	case len(missing) > 0:
		it.Block(verdict.DependencyAbsent, words.ParentMissing.With(it.Physical, strings.Join(missing, ", ")))
	case ours:
		why := words.YoursByTags.With()
		if s.wasLetGo(obs.Key) && !s.reclaims && !s.userAskedToTakeOver(it.Physical) {
			why = words.LetGoHasName.With(it.Physical)
		}
		it.Act(action.Reclaim, plan.ApprovalReclaim, why)
		noteCloudFormationTags(it, obs)
		if s.Gone != nil {
			it.Also(words.RecordedOneGone.With(s.Gone.Physical))
		}
	case s.userAskedToTakeOver(it.Physical):
		it.Act(action.Adopt, plan.ApprovalAdopt, words.TakenOver.With(), s.owner(obs))
	default:
		taken := words.NameTaken
		if obs.Owner[resource.TagStore] == s.storeID() {
			taken = words.LetGoBefore
		}
		it.Block(verdict.Foreign, taken.With(it.Physical), s.owner(obs))
		if schema.Setting.OfParent() {
			it.Explain(words.SettingTaken.With(schema.Setting.Value, it.Physical))
		}
		if s.TaggedByAStore(obs.Owner) && s.shared.atStart.Empty() {
			it.Also(words.StoreMoveAdvised.With())
			it.Also(words.RebuildAdvised.With())
			it.Marks.StackIsInOtherStore = true
		}
		s.recogniseRetained(it, obs)
		it.Also(s.probableMaker(obs)...)
		it.Also(s.takeOverAdvice(obs)...)
		it.Fields = s.compare(obs).Fields
		return
	}
	if it.Action != action.Blocked {
		s.planSync(it, obs)
		s.reclaimAfterRollback(it, obs)
	}
}

// noteCloudFormationTags warns if an object with our tags also has those of a CloudFormation stack.
func noteCloudFormationTags(it *plan.Item, obs *resource.Observation) {
	if stack := obs.Owner[resource.TagCloudFormation]; stack != "" {
		it.Also(words.AlsoInCloudFormation.With(stack))
	}
}

// missingParents returns the absent dependencies without which an object cannot be the one that the template
// describes (S38). If the user has asked to take the object over, a revision is left out if the object can be switched
// to it in place, as an alias can to a new version. The resource's own retained object has outlived its dependencies,
// so none is missing unless a property awaits its value. Its own retained policy may await a value too, because a
// policy only mentions other resources, and its key identifies what it is attached to.
func (s *Subject) missingParents(obs *resource.Observation) []string {
	awaited := plan.Awaited(value.OfMap(s.Desired))
	awaitsParent := slices.ContainsFunc(s.absentDeps, func(id string) bool { return slices.Contains(awaited, id) })
	isOwnObject := !awaitsParent && s.ownTombstone(obs) != nil
	if isOwnObject || s.isOwnRetainedPolicy(obs) {
		return nil
	}
	isNamed := s.userAskedToTakeOver(s.Provider.Schema().Physical(obs.Key))
	absent := lists.Filter(s.absentDeps, func(id string) bool { return !s.isOnlyNamedAfter(id) })
	if !isNamed || len(absent) == 0 || s.shared.graph == nil {
		return absent
	}
	fields := s.compare(obs).Fields
	return lists.Filter(absent, func(id string) bool {
		isTiedTo := func(f diff.Field) bool { return f.Immutable && slices.Contains(plan.Awaited(f.Desired), id) }
		return !s.shared.graph.Resource(id).Schema.Revision || slices.ContainsFunc(fields, isTiedTo)
	})
}

// isOnlyNamedAfter reports whether a dependency only lends its name to the resource, as a function does to its log group.
// The resource can exist without such a dependency.
func (s *Subject) isOnlyNamedAfter(id string) bool {
	return s.shared.graph != nil && s.shared.graph.Resource(id).Type == s.Provider.Schema().NamedAfter
}

// isOwnRetainedPolicy reports whether an object is a policy at the key where this logical ID has retained one.
func (s *Subject) isOwnRetainedPolicy(obs *resource.Observation) bool {
	isIt := func(tombstone record.Tombstone) bool { return tombstone.ID == s.ID && tombstone.Key.Equal(obs.Key) }
	return exposure.IsAttachedPolicy(s.Provider.Schema().Exposure) && slices.ContainsFunc(s.retainedOfType(), isIt)
}

// userAskedToTakeOver reports whether the user has asked to take this object over. A request without an ID covers whichever object is
// found for the resource.
func (s *Subject) userAskedToTakeOver(physical string) bool {
	return s.adopt != nil && (*s.adopt == "" || *s.adopt == physical)
}

// OwnTags reports whether tags name our store, stack and resource. An ancestor store's tags prove nothing: it may still be in use (S4).
func (s *Subject) OwnTags(t resource.Tags) bool {
	store := t[resource.TagStore]
	return (store == s.storeID() || s.storeID() == anyStore) && s.TaggedByAStore(t)
}

// TaggedByAStore reports whether tags name this stack and resource, in whichever store.
func (s *Subject) TaggedByAStore(t resource.Tags) bool {
	return t[resource.TagStore] != "" && t[resource.TagStack] == s.Stack.String() && t[resource.TagResource] == resource.TagValueOf(s.ID)
}

// otherStore returns the ID of the store that has deployed this same stack according to an object's tags. It returns ""
// for our own store and its ancestors.
func (s *Subject) otherStore(o *resource.Observation) string {
	store := o.Owner[resource.TagStore]
	if slices.Contains(s.stores, store) || o.Owner[resource.TagStack] != s.Stack.String() {
		return ""
	}
	return store
}

// owner returns a message that says who owns an object, according to its tags.
func (s *Subject) owner(o *resource.Observation) words.Message {
	switch {
	case !s.Provider.Schema().Taggable():
		return words.OwnerUntaggable.With()
	case o.Owner == nil:
		return words.OwnerUnreadable.With()
	case o.Owner[resource.TagStore] == s.storeID():
		return words.OwnerThisStore.With(o.Owner[resource.TagResource], o.Owner[resource.TagStack])
	case o.Owner[resource.TagStore] != "":
		return words.OwnerStore.With(o.Owner[resource.TagStore], o.Owner[resource.TagResource], o.Owner[resource.TagStack])
	case len(o.Owner.Foreign()) > 0:
		return words.OwnerTags.With(strings.Join(o.Owner.Foreign(), ", "))
	default:
		return words.OwnerNone.With()
	}
}

// isStranger reports whether the object at the recorded key is not the recorded one.
func (s *Subject) isStranger(obs *resource.Observation) bool { return !s.whyStranger(obs).IsZero() }

// IsRecorded reports whether a later read still shows an object that a delete of the record may remove (S20).
func (s *Subject) IsRecorded(obs *resource.Observation) bool {
	return !s.isStranger(obs) && s.outsideChanges(obs) == ""
}

// whyStranger returns the reason why the object at the recorded key is not ours, or a zero message if it is treated as
// ours. There are four reasons: it has another identity, as a role that was deleted and created again has another
// RoleId; another store has tagged it; CloudFormation's tags have replaced ours, as after an export that a backup does
// not know of; or it has no identity to compare, and our nonce is gone from its tags.
//
// A zero message is not proof. An object with neither identity nor tags always passes, so a delete also checks
// outsideChanges.
func (s *Subject) whyStranger(obs *resource.Observation) words.Message {
	same, known := s.Record.Identity.Same(obs.Identity)
	if known && !same {
		return words.AnotherOneNow.With(identityWords(s.Record.Identity), identityWords(obs.Identity))
	}
	nonce := s.Record.Nonce
	hasOurNonce := nonce != "" && obs.Owner[resource.TagNonce] == nonce
	proven := known || hasOurNonce
	store := obs.Owner[resource.TagStore]
	// An ancestor store may still be in use, so its tags need a proof. An imported object has no nonce to offer, but an object
	// that the ancestor has created in its place would have one (S4).
	stillImported := nonce == "" && obs.Owner[resource.TagNonce] == ""
	inherited := s.taggedByAncestor(obs) && (proven || stillImported)
	//seed:other-store
	if store != "" && store != s.storeID() && !inherited {
		return words.Retagged.With(store)
	}
	if stack := s.CloudFormationByTags(obs); stack != "" && nonce != "" {
		return words.CFNExportTagsOfExport.With(stack)
	}
	tagsRead := s.recordedSchema().Taggable() && obs.Owner != nil
	if !proven && nonce != "" && tagsRead {
		return words.TagGone.With()
	}
	return words.Message{}
}

// taggedByAncestor reports whether an object's tags name a store from which this one was moved, copied or rebuilt.
func (s *Subject) taggedByAncestor(obs *resource.Observation) bool {
	return slices.Contains(s.stores[1:], obs.Owner[resource.TagStore])
}

// mayBeInherited reports whether an object that isStranger rejects could still be the recorded one. It has an ancestor's tags,
// and no unique ID shows that the recorded object is gone.
func (s *Subject) mayBeInherited(r *record.Record, obs *resource.Observation) bool {
	return s.taggedByAncestor(obs) && !r.Identity.Differs(obs.Identity)
}

// CloudFormationByTags returns the ID of the CloudFormation stack whose tag a recorded object has instead of our tags,
// or "". That tag remains after its stack is deleted, so on an imported object it may date from before the import.
func (s *Subject) CloudFormationByTags(obs *resource.Observation) string {
	if obs == nil || s.Record == nil {
		return ""
	}
	hasOurNonce := s.Record.Nonce != "" && obs.Owner[resource.TagNonce] == s.Record.Nonce
	if hasOurNonce || obs.Owner[resource.TagStore] != "" {
		return ""
	}
	return obs.Owner[resource.TagCloudFormation]
}

// LacksAdoptionTags reports whether an object that was imported or taken over could have a store's tags, and has none.
func (s *Subject) LacksAdoptionTags(obs *resource.Observation) bool {
	if obs == nil || s.Record == nil || s.Record.Origin != record.ByAdopt {
		return false
	}
	tagsRead := s.recordedSchema().HasTags() && obs.Owner != nil
	return tagsRead && obs.Owner[resource.TagStore] == ""
}

// tagsLag reports whether the object seems not to be ours only because its tags are missing, while they may still
// appear (S12).
func (s *Subject) tagsLag(obs *resource.Observation) bool {
	if obs == nil || !s.inWindow() || !s.recordedSchema().Untagged(obs) {
		return false
	}
	_, known := s.Record.Identity.Same(obs.Identity)
	return !known && s.isStranger(obs)
}
