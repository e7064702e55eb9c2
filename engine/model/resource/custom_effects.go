package resource

import (
	"slices"
	"strings"

	"reclaim/engine/model/value"
)

// typesWithKnownEffects are the custom types that change no value which a template sets on another resource.
var typesWithKnownEffects = []string{
	"Custom::CDKBucketDeployment",
	"Custom::LogRetention",
	"Custom::S3AutoDeleteObjects",
	"Custom::S3BucketNotifications",
	"Custom::VpcRestrictDefaultSG",
	WaitCondition,
	WaitHandle,
}

// MayChangeOthers reports whether the handler of a custom resource may change the resources that its properties refer to.
func MayChangeOthers(typ string, properties value.Map) bool {
	if slices.Contains(typesWithKnownEffects, typ) {
		return false
	}
	actions, makesOnlySDKCalls := SDKActions(properties)
	for _, action := range actions {
		beginsWith := func(verb string) bool { return strings.HasPrefix(strings.ToLower(action), verb) }
		if !slices.ContainsFunc([]string{"describe", "get", "list"}, beginsWith) {
			return true
		}
	}
	return !makesOnlySDKCalls
}
