package providers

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

// listedActions returns what IAM knows of the actions of a call, such as "create".
//
// API Gateway demands apigateway:TagResource although IAM does not list it (aws-amplify/amplify-cli#12316). Only the service's wildcard
// is both valid and enough, and only calls that change something get it.
func listedActions(call string, actions []string) (listed []string) {
	for _, action := range actions {
		switch {
		case !unlisted()[strings.ToLower(action)]:
			listed = append(listed, action)
		case strings.HasPrefix(action, "apigateway:") && !onlyReads(call):
			listed = append(listed, "apigateway:*")
		}
	}
	return listed
}

// onlyReads reports whether a plan may make a call.
func onlyReads(call string) bool { return call == "read" || call == "list" }
