package resource

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"reclaim/engine/model/value"
)

// Key identifies an object in its service's API. It maps the names of params or outputs to their values.
type Key map[string]string

// Equal reports whether both address the same object.
func (k Key) Equal(o Key) bool { return maps.Equal(k, o) }

// HasPart reports whether text is one whole part of the key. An empty text never is.
func (k Key) HasPart(text string) bool {
	return text != "" && slices.Contains(slices.Collect(maps.Values(k)), text)
}

// Machine returns the ID of the machine that has a local object, or "" for an object in the cloud.
func (k Key) Machine() string { return k[machinePart] }

// machinePart is the part of a local type's key that has the machine's ID instead of a param.
const machinePart = "Machine"

// KeyByParams reports whether the params determine the key, so that the key is known before the create.
func (s *Schema) KeyByParams() bool {
	for _, k := range s.Key {
		if k != machinePart && s.Param(k) == nil {
			return false
		}
	}
	return true
}

// KeyOf builds a key from params. ok is false if a part is unknown, unset, or assigned by the service.
func (s *Schema) KeyOf(params value.Map, machine string) (key Key, ok bool) {
	key = Key{}
	if !s.fillKey(key, params, machine) {
		return nil, false
	}
	return key, s.hasOneOfAny(key)
}

// Addresses reports whether key is what KeyOf returns. It does not allocate.
func (s *Schema) Addresses(params value.Map, machine string, key Key) bool {
	own := Key{}
	return s.fillKey(own, params, machine) && s.hasOneOfAny(own) && own.Equal(key)
}

// fillKey sets the parts of a key, and reports whether all are known.
func (s *Schema) fillKey(key Key, params value.Map, machine string) bool {
	for _, k := range s.Key {
		if k == machinePart {
			key[k] = machine
			continue
		}
		text := s.keyPart(params, k)
		if text == "" && slices.Contains(s.AnyOf, k) && isEmpty(params[k]) {
			continue
		}
		if text == "" {
			return false
		}
		key[k] = text
	}
	return true
}

// hasOneOfAny reports whether a key has one of the parts in AnyOf, if the type has such parts.
func (s *Schema) hasOneOfAny(key Key) bool {
	return len(s.AnyOf) == 0 || slices.ContainsFunc(s.AnyOf, func(part string) bool { return key[part] != "" })
}

// lacksRequired reports whether a key lacks a part that is not in AnyOf.
func (s *Schema) lacksRequired(key Key) bool {
	return slices.ContainsFunc(s.Key, func(part string) bool { return key[part] == "" && !slices.Contains(s.AnyOf, part) })
}

// isPrefixed reports whether a part is written with its name, as in "Users:ann". That holds for all of AnyOf but the first.
func (s *Schema) isPrefixed(part string) bool {
	return slices.Contains(s.AnyOf, part) && part != s.AnyOf[0]
}

// Complete reports whether a key has all the parts that address an object.
func (s *Schema) Complete(key Key) bool {
	return len(key) > 0 && !s.lacksRequired(key) && s.hasOneOfAny(key)
}

func isEmpty(v value.Value) bool {
	return v.IsNil() || (v.Kind() == value.List && len(v.Items()) == 0)
}

// keyPart returns a param as a key part. A list is sorted and joined.
func (s *Schema) keyPart(params value.Map, name string) string {
	v := params[name]
	if f := s.Param(name); f == nil || f.Type != TList || v.Kind() != value.List {
		text, _ := v.Str()
		return text
	}
	var all []string
	for _, e := range v.Items() {
		text, _ := e.Str()
		if text == "" {
			return ""
		}
		all = append(all, text)
	}
	slices.Sort(all)
	return strings.Join(all, " ")
}

// Place returns the params that say where to search for an object: those of Key, Natural and Parent that are set.
func (s *Schema) Place(params value.Map) Key {
	place := Key{}
	for _, name := range slices.Concat(s.Key, s.Natural, s.Parent) {
		if text := s.keyPart(params, name); s.Param(name) != nil && text != "" {
			place[name] = text
		}
	}
	return place
}

// HasName reports whether the type has a name that a user could change to avoid a conflict. A route has none.
func (s *Schema) HasName() bool {
	isName := func(param string) bool { return strings.HasSuffix(param, "Name") }
	return s.Name != nil || s.Local || slices.ContainsFunc(slices.Concat(s.Key, s.Natural), isName)
}

// Physical returns the display form of a key: its parts joined by "|", without the machine.
func (s *Schema) Physical(k Key) string {
	var parts []string
	for _, name := range s.Key {
		switch {
		case name == machinePart || k[name] == "":
		case s.isPrefixed(name):
			parts = append(parts, name+":"+k[name])
		default:
			parts = append(parts, k[name])
		}
	}
	return strings.Join(parts, "|")
}

// ParsePhysical reverses Physical for an ID that the user typed. A local path may contain "|", which no service allows in a name.
func (s *Schema) ParsePhysical(text, machine string) (Key, error) {
	if len(s.AnyOf) > 0 {
		return s.parseAnyOf(text)
	}
	key := Key{}
	var names []string
	for _, name := range s.Key {
		if name == machinePart {
			key[name] = machine
			continue
		}
		names = append(names, name)
	}
	parts := []string{text}
	if len(names) > 1 || !s.Local {
		parts = strings.Split(text, "|")
	}
	for i, name := range names {
		if i >= len(parts) || parts[i] == "" {
			return nil, fmt.Errorf("physical ID %q: %s is missing; want %s", text, name, strings.Join(names, "|"))
		}
		key[name] = parts[i]
	}
	if len(parts) > len(names) {
		return nil, fmt.Errorf("physical ID %q: too many parts; want %s", text, strings.Join(names, "|"))
	}
	return key, nil
}

// parseAnyOf parses a key with optional parts. All but the first of them are prefixed with their name.
func (s *Schema) parseAnyOf(text string) (Key, error) {
	key := Key{}
	parts := strings.Split(text, "|")
	parts = slices.DeleteFunc(parts, func(part string) bool {
		name, rest, named := strings.Cut(part, ":")
		named = named && slices.Contains(s.AnyOf, name)
		if named {
			key[name] = rest
		}
		return named
	})
	// The remaining parts fill the key in order. AnyOf[0] has no prefix, so it is present only if there is an extra part.
	required := len(s.Key) - len(s.AnyOf)
	for _, name := range s.Key {
		if len(parts) == 0 || key[name] != "" || s.isPrefixed(name) {
			continue
		}
		if name == s.AnyOf[0] && len(parts) <= required {
			continue
		}
		key[name] = parts[0]
		parts = parts[1:]
	}
	if s.lacksRequired(key) || len(parts) > 0 {
		return nil, fmt.Errorf("physical ID %q: want %s", text, strings.Join(s.Key, "|"))
	}
	return key, nil
}

// Claim returns the string that identifies an object across a store. Only one live record may have each claim (S3).
func (s *Schema) Claim(sc Scope, k Key) string {
	return s.claim(cmp.Or(s.SameAs, s.Type), sc, s.Key, k)
}

// ClaimNatural returns the claim of a natural key, for an object that has no ID yet. It returns "" if a part of the
// natural key is unknown.
func (s *Schema) ClaimNatural(sc Scope, place Key) string {
	if len(s.Natural) == 0 || slices.ContainsFunc(s.Natural, func(name string) bool { return place[name] == "" }) {
		return ""
	}
	return s.claim(s.Type+" natural key", sc, s.Natural, place)
}

// claim joins the kind of object, the space in which its key is unique, and the parts of the key. Stores keep the result.
func (s *Schema) claim(kind string, sc Scope, names []string, k Key) string {
	var space string
	switch s.Space {
	case PerMachine:
		space = "machine"
	case Global:
		space = strings.Join([]string{sc.Partition, sc.Endpoint}, "/")
	case PerAccount:
		space = strings.Join([]string{sc.Partition, sc.Account, sc.Endpoint}, "/")
	default:
		space = strings.Join([]string{sc.Partition, sc.Account, sc.Region, sc.Endpoint}, "/")
	}
	parts := []string{kind, space}
	for _, name := range names {
		part := k[name]
		if s.isPrefixed(name) {
			if part == "" {
				continue
			}
			part = name + ":" + part
		}
		if s.FoldKey {
			part = strings.ToLower(part)
		}
		parts = append(parts, part)
	}
	return strings.Join(parts, "\x1f")
}

// identifies reports whether a param is part of the key, a locator, or the name from which the service builds an ARN or URL.
func (s *Schema) identifies(f *Field) bool {
	isName := s.Name != nil && s.Name.Param == f.Name
	if isName || slices.Contains(s.Key, f.Name) || slices.Contains(s.Locators, f.Name) {
		return true
	}
	// No schema says what an ARN contains, but a name that can change is not in it.
	noun := s.Type[strings.LastIndexByte(s.Type, ':')+1:] // "Queue", whose name is in QueueName
	return f.Mode == Immutable && (f.Name == "Name" || f.Name == noun+"Name")
}

// SameName reports whether two sets of params agree in every param that names an object.
func (s *Schema) SameName(a, b value.Map) bool {
	for i := range s.Params {
		f := &s.Params[i]
		if s.identifies(f) && !value.Equal(a[f.Name], b[f.Name]) {
			return false
		}
	}
	return true
}

// Exposes reports whether the object's identifier would show a secret in a param's value (S32).
func (s *Schema) Exposes(f *Field, v value.Value) bool {
	isShown := s.identifies(f) || f.Name == s.InARN
	return !f.Sensitive && v.HasSecret() && isShown // A Sensitive param is always marked as secret, so it proves nothing.
}

// Identity distinguishes an object from a later object with the same key (S20). It is empty for some types.
type Identity struct {
	UniqueID  string    `json:"uniqueId,omitempty"` // such as RoleId or ApiId
	CreatedAt time.Time `json:"createdAt,omitzero"` // only if the service reports it exactly
}

// IsZero reports whether nothing is known.
func (i Identity) IsZero() bool { return i.UniqueID == "" && i.CreatedAt.IsZero() }

// Same compares the unique IDs, or else the creation times. known is false if neither is set in both identities.
func (i Identity) Same(o Identity) (same, known bool) {
	if i.UniqueID != "" && o.UniqueID != "" {
		return i.UniqueID == o.UniqueID, true
	}
	if !i.CreatedAt.IsZero() && !o.CreatedAt.IsZero() {
		return i.CreatedAt.Equal(o.CreatedAt), true
	}
	return false, false
}

// Matches reports whether both identities certainly belong to the same object.
func (i Identity) Matches(o Identity) bool {
	same, known := i.Same(o)
	return known && same
}

// Differs reports whether the identities certainly belong to different objects. If they cannot be compared, both Differs
// and Matches return false.
func (i Identity) Differs(o Identity) bool {
	same, known := i.Same(o)
	return known && !same
}
