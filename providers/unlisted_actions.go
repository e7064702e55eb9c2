package providers

import (
	"strings"

	"reclaim/providers/aws/registry"
)

// listedActions returns what IAM knows of the actions of a call, such as "create".
//
// API Gateway demands apigateway:TagResource although IAM does not list it (aws-amplify/amplify-cli#12316). Only the service's wildcard
// is both valid and enough, and only calls that change something get it.
func listedActions(call string, actions []string) (listed []string) {
	for _, action := range actions {
		switch {
		case !registry.IsUnlisted(action):
			listed = append(listed, action)
		case strings.HasPrefix(action, "apigateway:") && !onlyReads(call):
			listed = append(listed, "apigateway:*")
		}
	}
	return listed
}

// onlyReads reports whether a plan may make a call.
func onlyReads(call string) bool { return call == "read" || call == "list" }
