package plan

import (
	"slices"
	"strings"

	"reclaim/engine/model/action"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/verdict"
	"reclaim/engine/words"
)

// decideFound handles an unrecorded object that is at the key or carries our tags (S5).
func (s Subject) decideFound(it *Item, obs *resource.Observation) {
	schema := s.Provider.Schema()
	it.Key, it.Physical = obs.Key, schema.Physical(obs.Key)
	//seed:own-tags
	ours := s.ownTags(obs.Owner)
	switch {
	case s.ownCopy(obs):
		it.act(action.Reclaim, GrantChange, words.OwnCopy.With())
	case len(s.AbsentDeps) > 0:
		it.block(verdict.DependencyAbsent, words.ParentMissing.With(it.Physical, strings.Join(s.AbsentDeps, ", ")))
	case ours:
		it.act(action.Reclaim, GrantReclaim, words.YoursByTags.With())
		if s.Gone != nil {
			it.also(words.RecordedOneGone.With(s.Gone.Physical))
		}
	case s.adopts(it.Physical):
		it.act(action.Adopt, GrantAdopt, words.TakenOver.With(), s.owner(obs))
	default:
		taken := words.NameTaken
		if obs.Owner[resource.TagStore] == s.Stores[0] {
			taken = words.LetGoBefore
		}
		it.block(verdict.Foreign, taken.With(it.Physical), s.owner(obs))
		if s.taggedByAStore(obs.Owner) && s.State != nil && s.State.canRebuild() {
			it.also(words.RebuildAdvised.With())
		}
		it.also(takeOver(s.ID, it.Physical))
		it.Fields = s.compare(obs).Fields
		return
	}
	if it.Action != action.Blocked {
		s.planSync(it, obs)
	}
}

func takeOver(id, physical string) words.Fact {
	return words.TakeOverWith.With(approvalLine(GrantAdopt, id, physical))
}

// adopts reports whether the user asked to take this object over.
func (s Subject) adopts(physical string) bool {
	return s.Adopt != nil && (*s.Adopt == "" || *s.Adopt == physical)
}

// ownTags reports whether tags name our store, stack and resource. An ancestor store's tags prove nothing: it may still be in use (S4).
func (s Subject) ownTags(t resource.Tags) bool {
	store := t[resource.TagStore]
	return (store == s.Stores[0] || s.Stores[0] == anyStore) && s.taggedByAStore(t)
}

// taggedByAStore reports whether tags name this stack and resource, in whichever store.
func (s Subject) taggedByAStore(t resource.Tags) bool {
	return t[resource.TagStore] != "" && t[resource.TagStack] == s.Stack.String() && t[resource.TagResource] == s.ID
}

func (s Subject) owner(o *resource.Observation) words.Fact {
	switch {
	case !s.Provider.Schema().Taggable():
		return words.OwnerUntaggable.With()
	case o.Owner == nil:
		return words.OwnerUnreadable.With()
	case o.Owner[resource.TagStore] == s.Stores[0]:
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
func (s Subject) isStranger(obs *resource.Observation) bool { return !s.whyStranger(obs).IsZero() }

// whyStranger gives the reason for isStranger.
func (s Subject) whyStranger(obs *resource.Observation) words.Fact {
	same, known := s.Record.Identity.Same(obs.Identity)
	if known && !same {
		return words.AnotherOneNow.With(identityWords(s.Record.Identity), identityWords(obs.Identity))
	}
	nonce := s.Record.Nonce
	proven := known || nonce != "" && obs.Owner[resource.TagNonce] == nonce
	store := obs.Owner[resource.TagStore]
	//seed:other-store
	if store != "" && store != s.Stores[0] && !(proven && slices.Contains(s.Stores, store)) {
		return words.Retagged.With(store)
	}
	if !proven && nonce != "" && s.recordedSchema().Taggable() && obs.Owner != nil {
		return words.TagGone.With()
	}
	return words.Fact{}
}

// tagsLag reports whether only missing tags make the object look like a stranger's, while they may still appear (S12).
func (s Subject) tagsLag(obs *resource.Observation) bool {
	if obs == nil || !s.inWindow() || !s.recordedSchema().Untagged(obs) {
		return false
	}
	_, known := s.Record.Identity.Same(obs.Identity)
	return !known && s.isStranger(obs)
}
