// Package revision says which types are revisions: immutable versions of something else, which every release supersedes.
//
// The source is AWS's resource schemas: what such an object is a version of cannot be changed in place.
package revision

import "slices"

var types = []string{
	"AWS::ApiGateway::Deployment",
	"AWS::ApiGatewayV2::Deployment",
	"AWS::AutoScaling::LaunchConfiguration",
	"AWS::ECS::TaskDefinition",
	"AWS::Lambda::LayerVersion",
	"AWS::Lambda::Version",
	"AWS::StepFunctions::StateMachineVersion",
}

// Is reports whether the objects of a type are revisions.
func Is(typ string) bool { return slices.Contains(types, typ) }
