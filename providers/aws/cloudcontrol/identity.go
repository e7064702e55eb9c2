package cloudcontrol

import (
	"strings"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/support/lazy"
)

// identityOf returns the identity of the object with this key and these params. It is empty if a later object can have the same identifier.
//
// The registry only says that the service assigns an identifier. It does not say whether the service draws it at random, like vpc-0f55fd2a,
// or makes it of a name, like the ARN of a state machine. Whoever uses that name next gets the same ARN, so it proves nothing (S20).
func identityOf(s *resource.Schema, key resource.Key, params value.Map) resource.Identity {
	if s.Identity != resource.Assigned {
		return resource.Identity{}
	}
	settings := value.OfMap(params.Without(s.TagParam))
	for part, text := range key {
		if s.Param(part) == nil && (quirks[s.Type].counted || drawn(lastSegment(text), settings)) {
			return resource.Identity{UniqueID: s.Physical(key)}
		}
	}
	return resource.Identity{}
}

// predictable matches what is not random although no param has it: a short word or counter, a date, an account or a region.
// Six or seven digits count as random, because API Gateway draws IDs of that length, and a few have no letter.
var predictable = lazy.Regexp(`^(.{0,5}|\d{8,12}|default)$|[a-z]{2}-[a-z]+-\d$`)

// drawn reports whether the end of an identifier comes from the service alone.
func drawn(end string, settings value.Value) bool {
	return !predictable().MatchString(end) && !endsWithSetting(strings.ToLower(end), settings)
}

// endsWithSetting reports whether text ends with a setting as a whole word. Lists hold no names, but may refer to the object itself.
func endsWithSetting(text string, setting value.Value) bool {
	for _, member := range setting.Fields() {
		if endsWithSetting(text, member) {
			return true
		}
	}
	if setting.Kind() != value.String {
		return false
	}
	word := strings.ToLower(lastSegment(setting.Reveal()))
	before, found := strings.CutSuffix(text, word)
	if !found || word == "" {
		return false
	}
	return before == "" || strings.ContainsAny(before[len(before)-1:], "-_.")
}

// segments splits an identifier, an ARN or a URL at its separators.
func segments(text string) []string {
	return strings.FieldsFunc(text, func(r rune) bool { return r == ':' || r == '/' || r == '|' })
}

func lastSegment(text string) string {
	all := segments(text)
	if len(all) == 0 {
		return ""
	}
	return all[len(all)-1]
}
