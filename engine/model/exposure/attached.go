package exposure

import (
	"regexp"
	"slices"

	"reclaim/engine/model/value"
)

// Attached reads a list of things that bring permissions along, such as managed policies or groups.
type Attached struct {
	Noun    string // "managed policy"
	Path    string
	Holders []string       // as in Policy
	Broad   *regexp.Regexp // the names that allow all actions of a service; may be nil
}

// Paths implements Rule.
func (a Attached) Paths() []string { return append([]string{a.Path}, a.Holders...) }

func (a Attached) compare(r Resource) []Change {
	return slices.Concat(a.missing(r, r.New, r.Old, false), a.missing(r, r.Old, r.New, true))
}

// missing returns the attachments that are in params and not in other.
func (a Attached) missing(r Resource, params, other value.Map, removed bool) []Change {
	otherHolders := r.holders(other, a.Holders)
	otherNames := r.names(value.OfMap(other), a.Path)
	var out []Change
	for _, holder := range r.holders(params, a.Holders) {
		for _, name := range r.names(value.OfMap(params), a.Path) {
			if slices.Contains(otherHolders, holder) && slices.Contains(otherNames, name) {
				continue
			}
			out = append(out, Change{Area: Permissions, Kind: Attachment, Effect: effectOf(removed, false, false), Path: property(a.Path),
				Subject: holder, Removed: removed, Setting: a.Noun, Resources: []string{name},
				Broad: !removed && a.Broad != nil && a.Broad.MatchString(name)})
		}
	}
	return out
}
