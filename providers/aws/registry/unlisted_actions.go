package registry

import (
	_ "embed"
	"strings"
	"sync"
)

//go:embed unlisted_actions.txt
var unlistedText string

// unlisted has the actions, in lower case, that the registry names and IAM does not know. IAM Access Analyzer reports each as an error.
var unlisted = sync.OnceValue(func() map[string]bool {
	actions := map[string]bool{"": true}
	for line := range strings.Lines(unlistedText) {
		if !strings.HasPrefix(line, "#") {
			actions[strings.TrimSpace(line)] = true
		}
	}
	return actions
})

// IsUnlisted reports whether a handler's action is one that IAM does not know, so that no policy can name it.
func IsUnlisted(action string) bool { return unlisted()[strings.ToLower(action)] }
