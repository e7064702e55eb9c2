package registry

import (
	_ "embed"
	"slices"
	"strings"
	"sync"
)

//go:embed misnamed_actions.txt
var misnamedText string

// misnamed says whether an action, in lower case, only reads. It has the actions whose verbs suggest the opposite.
var misnamed = sync.OnceValue(func() map[string]bool {
	reads := map[string]bool{}
	for line := range strings.Lines(misnamedText) {
		action, class, _ := strings.Cut(strings.TrimSpace(line), " ")
		if action != "#" {
			reads[action] = class == "reads"
		}
	}
	return reads
})

var readVerbs = []string{"describe", "get", "list"}

// IsRead reports whether IAM classes an action as Read or List. A pattern such as ec2:Describe* must match only such
// actions. An action that is newer than the program is judged by its verb.
func IsRead(action string) bool {
	action = strings.ToLower(action)
	if reads, isKnown := misnamed()[action]; isKnown {
		return reads
	}
	if prefix, _, isPattern := strings.Cut(action, "*"); isPattern {
		for known, reads := range misnamed() {
			if !reads && strings.HasPrefix(known, prefix) {
				return false
			}
		}
	}
	_, name, _ := strings.Cut(action, ":")
	return slices.ContainsFunc(readVerbs, func(verb string) bool { return strings.HasPrefix(name, verb) })
}
