// Package updatepolicy says which keys of CreationPolicy and UpdatePolicy fit a type, and what they ask for.
//
// The source is CloudFormation's user guide on the two attributes.
package updatepolicy

import (
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
)

// Of returns the guards of a type.
func Of(typ string) resource.UpdatePolicySupport { return supported[typ] }

var supported = map[string]resource.UpdatePolicySupport{
	Group: ofGroup,
	"AWS::Lambda::Alias": {
		Update: map[string]func(value.Value) resource.UpdateGuard{"CodeDeployLambdaAliasUpdate": shiftAlias},
	},
}

// shiftAlias leaves all to the alias's follower, since what can be carried out depends on its versions.
func shiftAlias(value.Value) resource.UpdateGuard { return resource.UpdateGuard{} }
