// Package arnparts lists the properties that are part of a resource's ARN, although no schema says so. A secret in one
// would appear wherever the ARN does (S32).
package arnparts

import "reclaim/engine/model/resource"

var inARN = map[string]string{
	"AWS::ECS::TaskDefinition":  "Family",
	"AWS::IAM::Group":           "Path",
	"AWS::IAM::InstanceProfile": "Path",
	"AWS::IAM::ManagedPolicy":   "Path",
	"AWS::IAM::Role":            "Path",
	"AWS::IAM::User":            "Path",
	"AWS::Lambda::LayerVersion": "LayerName",
}

// Describe sets a schema's InARN.
func Describe(s *resource.Schema) { s.InARN = inARN[s.Type] }
