package names

import (
	"fmt"
	"slices"
	"strings"
	"unicode"

	"reclaim/engine/support/command"
)

// Typed returns the word that stands for a resource on a command line or at a prompt: its name, or its logical ID if the name would
// need quotes or has a flag's separator.
func (t *Table) Typed(id string) string {
	name := t.Of(id)
	if !IsPlain(name) {
		return id
	}
	return name
}

// IsPlain reports whether a name needs no quotes, and has no flag's separator.
func IsPlain(name string) bool {
	return command.Quote(name) == name && !strings.ContainsAny(name, ",=")
}

// All returns all names, in the order in which the resources were given.
func (t *Table) All() []string {
	if t == nil {
		return nil
	}
	return t.OfEach(t.index().ids)
}

// Lookup returns the logical IDs that a typed word can mean. A logical ID means only itself. Any other word may be a
// name, a path that several resources share, or a whole construct path.
func (t *Table) Lookup(typed string) []string {
	if t.entry(typed) != nil {
		return []string{typed}
	}
	return t.where(func(id string, e *entry) bool {
		path := strings.TrimSuffix(typed, suffixed("", id))
		if e.construct != "" {
			return path == e.path || path == e.construct
		}
		return path == e.path || madeFrom(id, path)
	})
}

// LookupStem returns the logical IDs of the resources whose path has this Stem.
func (t *Table) LookupStem(stem string) []string {
	return t.where(func(_ string, e *entry) bool { return Stem(e.path) == stem })
}

// Pins reports whether a word that means a logical ID has that ID or its hash, so that no successor at the same path fits it too.
func Pins(typed, id string) bool { return typed == id || strings.HasSuffix(typed, suffixed("", id)) }

// Under returns the logical IDs of the resources inside a construct or a nested stack.
func (t *Table) Under(typed string) []string {
	prefix := strings.TrimSuffix(typed, "/") + "/"
	return t.where(func(id string, e *entry) bool {
		return strings.HasPrefix(id, prefix) || strings.HasPrefix(e.path, prefix)
	})
}

// HasIDFrom reports whether the CDK may have made a logical ID from a construct's path, or from that of a part of the
// construct. It is for resources whose paths are not known: Reports fits ReportsTable4A5B6C7D, but Rep does not.
func (t *Table) HasIDFrom(construct string) bool {
	fits := func(id string, _ *entry) bool {
		stem, hash := cutHash(id)
		rest, found := strings.CutPrefix(stem, AsID(construct))
		return hash != "" && found && rest != stem && (rest == "" || !unicode.IsLower(rune(rest[0])))
	}
	return len(t.where(fits)) > 0
}

func (t *Table) where(fits func(id string, e *entry) bool) (ids []string) {
	if t == nil {
		return nil
	}
	for _, id := range t.index().ids {
		if fits(id, t.entry(id)) {
			ids = append(ids, id)
		}
	}
	return ids
}

// Resolve returns the one logical ID that a typed word means. If several resources match, it prefers those that fits
// accepts. fits may be nil. A word without a match is returned unchanged, so that the caller can report where it
// looked.
func (t *Table) Resolve(typed string, fits func(id string) bool) (string, error) {
	found := t.Lookup(typed)
	if len(found) > 1 && fits != nil && slices.ContainsFunc(found, fits) {
		found = slices.DeleteFunc(found, func(id string) bool { return !fits(id) })
	}
	switch len(found) {
	case 0:
		return typed, nil
	case 1:
		return found[0], nil
	}
	for i, id := range found {
		found[i] = t.Typed(id)
	}
	return "", fmt.Errorf("%s matches several resources. Specify one: %s", typed, strings.Join(found, ", "))
}
