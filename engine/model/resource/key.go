package resource

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	"reclaim/engine/model/value"
)

// Key addresses one object in its API: param or output name to text.
type Key map[string]string

// Equal reports whether both address the same object.
func (k Key) Equal(o Key) bool { return maps.Equal(k, o) }

// Machine is the machine that a local object is on; "" for one in the cloud.
func (k Key) Machine() string { return k["Machine"] }

// KeyByParams reports whether params alone give the key.
func (s *Schema) KeyByParams() bool {
	for _, k := range s.Key {
		if k != "Machine" && s.Param(k) == nil {
			return false
		}
	}
	return true
}

// KeyOf returns the key that params address. ok is false while a part is unknown, unset, or assigned by the cloud.
func (s *Schema) KeyOf(params value.Map, machine string) (key Key, ok bool) {
	key = Key{}
	for _, k := range s.Key {
		if k == "Machine" {
			key[k] = machine
			continue
		}
		text := s.keyPart(params, k)
		if text == "" && slices.Contains(s.AnyOf, k) && isEmpty(params[k]) {
			continue
		}
		if text == "" {
			return nil, false
		}
		key[k] = text
	}
	return key, len(s.AnyOf) == 0 || slices.ContainsFunc(s.AnyOf, func(k string) bool { return key[k] != "" })
}

// Complete reports whether a key has all the parts that address an object.
func (s *Schema) Complete(key Key) bool {
	has := func(part string) bool { return key[part] != "" }
	lacks := func(part string) bool { return !has(part) && !slices.Contains(s.AnyOf, part) }
	return len(key) > 0 && !slices.ContainsFunc(s.Key, lacks) && (len(s.AnyOf) == 0 || slices.ContainsFunc(s.AnyOf, has))
}

func isEmpty(v value.Value) bool {
	return v.IsNil() || v.Kind() == value.List && len(v.Items()) == 0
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

// Place returns the set params among Key, Natural and Parent, for Query.Key.
func (s *Schema) Place(params value.Map) Key {
	place := Key{}
	for _, name := range slices.Concat(s.Key, s.Natural, s.Parent) {
		if text := s.keyPart(params, name); s.Param(name) != nil && text != "" {
			place[name] = text
		}
	}
	return place
}

// Physical returns the display form of a key: its parts joined by "|", without the machine.
func (s *Schema) Physical(k Key) string {
	var parts []string
	for _, name := range s.Key {
		switch {
		case name == "Machine" || k[name] == "":
		case slices.Contains(s.AnyOf, name) && name != s.AnyOf[0]:
			parts = append(parts, name+":"+k[name])
		default:
			parts = append(parts, k[name])
		}
	}
	return strings.Join(parts, "|")
}

// ParsePhysical reverses Physical for an ID that the user typed. A local path may contain "|", which no service allows in a name.
func (s *Schema) ParsePhysical(text, machine string) (Key, error) {
	key := Key{}
	var names []string
	if len(s.AnyOf) > 0 {
		return s.parseAnyOf(text)
	}
	for _, name := range s.Key {
		if name == "Machine" {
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
	key, parts := Key{}, strings.Split(text, "|")
	parts = slices.DeleteFunc(parts, func(part string) bool {
		name, rest, named := strings.Cut(part, ":")
		if named = named && slices.Contains(s.AnyOf, name); named {
			key[name] = rest
		}
		return named
	})
	for _, name := range s.Key {
		if len(parts) > 0 && key[name] == "" && (!slices.Contains(s.AnyOf, name) || name == s.AnyOf[0] && len(parts) > len(s.Key)-len(s.AnyOf)) {
			key[name], parts = parts[0], parts[1:]
		}
	}
	missing := func(name string) bool { return key[name] == "" && !slices.Contains(s.AnyOf, name) }
	if slices.ContainsFunc(s.Key, missing) || len(parts) > 0 {
		return nil, fmt.Errorf("physical ID %q: want %s", text, strings.Join(s.Key, "|"))
	}
	return key, nil
}

// Claim returns the one text under which a physical key is unique in a store (S3).
func (s *Schema) Claim(sc Scope, k Key) string {
	return s.claim(cmp.Or(s.SameAs, s.Type), sc, s.Key, k)
}

// ClaimNatural is Claim of a natural key, for an object whose ID is not known yet; "" while a part of it is not known.
func (s *Schema) ClaimNatural(sc Scope, place Key) string {
	if len(s.Natural) == 0 || slices.ContainsFunc(s.Natural, func(name string) bool { return place[name] == "" }) {
		return ""
	}
	return s.claim(s.Type+" natural key", sc, s.Natural, place)
}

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
		if slices.Contains(s.AnyOf, name) && name != s.AnyOf[0] {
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
