package decide

import (
	"cmp"
	"crypto/rand"
	"encoding/hex"
	"regexp"
	"slices"
	"strings"

	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
)

// NameDigits is how many random hex digits a generated name has.
const NameDigits = 8

// NewName generates a name from the stack name, the logical ID and random digits, shortened to the type's limit.
func NewName(stack, id string, rule *resource.NameRule) string {
	var b [NameDigits / 2]byte
	rand.Read(b[:])
	head, end := NameParts(stack, id, rule)
	return head + hex.EncodeToString(b[:]) + end
}

// NameParts returns what comes before and after the digits of a generated name.
func NameParts(stack, id string, rule *resource.NameRule) (head, end string) {
	head = stack + "-" + id[strings.LastIndex(id, "/")+1:] // The nested stacks around the resource are left out.
	if rule.NoDot {
		head = plainName(head, rule.Reserved)
	}
	head = rule.Fixed + head
	if room := rule.Max - len("-") - NameDigits - len(rule.End); rule.Max > 0 && len(head) > room {
		head = head[:room]
	}
	if rule.NoDot {
		head = strings.TrimSuffix(head, "-")
	}
	if rule.Lower {
		head = strings.ToLower(head)
	}
	if rule.Under {
		return strings.ReplaceAll(head, "-", "_") + "_", strings.ReplaceAll(rule.End, "-", "_")
	}
	return head + "-", rule.End
}

var notAlphanumeric = regexp.MustCompile(`[^A-Za-z0-9]+`)

// plainName rewrites a name for a rule with NoDot. It gets only letters, digits and hyphens, and starts with a letter: "2024_app" becomes "r-2024-app".
func plainName(name string, reserved []string) string {
	name = notAlphanumeric.ReplaceAllString(name, "-")
	lower := strings.ToLower(name)
	isReserved := slices.ContainsFunc(reserved, func(start string) bool { return strings.HasPrefix(lower, start) })
	if isReserved || lower[0] < 'a' {
		return "r-" + strings.TrimPrefix(name, "-")
	}
	return name
}

// PinnedName returns the generated name that a record already has.
func PinnedName(r *record.Record, s *resource.Schema) string {
	if r == nil || s.Name == nil {
		return ""
	}
	if r.Intent != nil && r.Intent.Name != "" {
		return r.Intent.Name
	}
	if name := r.Key[s.Name.Param]; name != "" {
		return name
	}
	return r.Params.Text(s.Name.Param) // The service addresses the object by an ID of its own.
}

// pinFoundName takes the generated name from the object that was read if the record lacks the name, as a record built
// from a tombstone may. A new name would replace the object.
func (s *Subject) pinFoundName() {
	schema := s.Provider.Schema()
	r := s.Record
	obs := s.Look.Obs
	if !s.Generated || r == nil || obs == nil {
		return
	}
	lacksName := PinnedName(r, schema) == "" && !r.Params[schema.Name.Param].IsSet()
	if r.Type == schema.Type && lacksName {
		s.rename(cmp.Or(obs.Params.Text(schema.Name.Param), s.Name))
	}
}

// containsNewName reports whether a text contains a name that the plan has generated for a new dependency.
func (s *Subject) containsNewName(text string) bool {
	return slices.ContainsFunc(s.absentDeps, func(id string) bool {
		name := s.planned(id).Name
		return name != "" && strings.Contains(text, name)
	})
}

// TakeFoundName gives s the name of the object that was found for it. A new name would call for a replacement.
func (s *Subject) TakeFoundName() {
	if obs := s.Look.Object(); obs != nil && s.Generated && s.Record == nil {
		param := s.Provider.Schema().Name.Param
		s.rename(cmp.Or(obs.Key[param], obs.Params.Text(param), s.Name))
	}
}
