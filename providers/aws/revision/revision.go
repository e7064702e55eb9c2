// Package revision says which types are revisions: immutable versions of something else, which every release supersedes.
//
// The source is AWS's resource schemas: what such an object is a version of cannot be changed in place.
package revision

import (
	"slices"

	"reclaim/engine/model/resource"
)

// of has each type's property that says what it is a version of. Nothing ties two launch configurations together.
var of = map[string]string{
	"AWS::ApiGateway::Deployment":             "RestApiId",
	"AWS::ApiGatewayV2::Deployment":           "ApiId",
	"AWS::AutoScaling::LaunchConfiguration":   "",
	"AWS::ECS::TaskDefinition":                "Family",
	"AWS::Lambda::LayerVersion":               "LayerName",
	"AWS::Lambda::Version":                    "FunctionName",
	"AWS::StepFunctions::StateMachineVersion": "StateMachineArn",
}

// capturing are the revisions whose content is not among their properties.
var capturing = []string{
	"AWS::ApiGateway::Deployment",
	"AWS::ApiGatewayV2::Deployment",
	"AWS::Lambda::Version",
	"AWS::StepFunctions::StateMachineVersion",
}

// released has the property by which each type is given the code that it runs.
var released = map[string]string{
	"AWS::Lambda::Function": "Code",
	"AWS::ECS::Service":     "TaskDefinition",
	"AWS::Lambda::Alias":    "FunctionVersion",
}

// Describe marks the schema of a revision, or of what runs released code.
func Describe(s *resource.Schema) {
	s.RevisionOf, s.Revision = of[s.Type]
	s.Captures = slices.Contains(capturing, s.Type)
	s.Released = released[s.Type]
	s.OnePerEdit = s.Type == "AWS::Lambda::Version" // Its handler says "A version for this Lambda function exists".
}
