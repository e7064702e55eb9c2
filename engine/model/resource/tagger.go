package resource

import (
	"errors"
	"slices"
)

// TagChange is a change of nothing but an object's ownership tags.
type TagChange struct {
	Set    Tags
	Remove []string
}

// IsEmpty reports whether the change neither sets nor removes a tag.
func (c TagChange) IsEmpty() bool { return len(c.Set)+len(c.Remove) == 0 }

// IsShownBy reports whether an object's tags already reflect the change.
func (c TagChange) IsShownBy(tags Tags) bool {
	for name, text := range c.Set {
		if tags[name] != text {
			return false
		}
	}
	return !slices.ContainsFunc(c.Remove, func(name string) bool { return tags[name] != "" })
}

// Tagger is a Provider whose updates can disturb an object even if they change only tags, for example by restarting a
// database. Its Sync therefore returns no call for ownership tags alone, unless Change.ForceTags is set (S4).
type Tagger interface {
	// TagCalls returns calls that make the change through a tagging service, without an update. It returns an error if
	// that service cannot address the object.
	TagCalls(observed *Observation, c TagChange) ([]Call, error)
}

// IsTagger reports whether p is a Tagger.
func IsTagger(p Provider) bool {
	_, ok := p.(Tagger)
	return ok
}

// TagCalls returns the calls that change an object's ownership tags and have no other effect.
func TagCalls(p Provider, observed *Observation, c TagChange) ([]Call, error) {
	if tagger, ok := p.(Tagger); ok {
		return tagger.TagCalls(observed, c)
	}
	return p.Sync(Change{Key: observed.Key, Desired: observed.Params, Observed: observed, Own: c.Set, Disown: c.Remove})
}

// DeniedByOwnService reports whether the object's own service has denied one of p's TagCalls. It is false if the caller
// may not use the tagging service, because that says nothing about the permission to change the object.
func DeniedByOwnService(p Provider, err error) bool {
	e, ok := errors.AsType[*Error](err)
	if !ok || e.Kind != AccessDenied {
		return false
	}
	return e.Relayed || !IsTagger(p)
}
