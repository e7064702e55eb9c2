package awssim

import (
	"bytes"
	"slices"

	"reclaim/providers/awssim/models"
)

// updatableProperties are the only properties that a change set can change. A pipeline's setup stack needs them.
var updatableProperties = map[string][]string{
	managedPolicyType: {"PolicyDocument"},
	"AWS::IAM::Role":  {"AssumeRolePolicyDocument", "ManagedPolicyArns"},
}

// updateProperties applies the template's updatableProperties to an existing resource.
func (r *stackRun) updateProperties(id string) {
	declared := asObject(r.section("Resources")[id])
	made := r.resource(id)
	for _, name := range updatableProperties[models.Text(declared, "Type")] {
		wanted := r.eval(asObject(declared["Properties"])[name])
		current := asObject(made["Properties"])
		if !bytes.Equal(mustJSON(current[name]), mustJSON(wanted)) {
			r.updateProperty(models.Text(made, "Ref"), name, current[name], wanted)
			current[name] = wanted
		}
	}
}

func (r *stackRun) updateProperty(ref, name string, was, wanted any) {
	switch name {
	case "PolicyDocument":
		policy := r.s.resource(r.c, managedPolicyType, ref)
		if policy == nil {
			r.fail("policy %s does not exist", ref)
			return
		}
		policy.Model[name] = wanted
	case "AssumeRolePolicyDocument":
		r.do("iam", "UpdateAssumeRolePolicy", map[string]any{"RoleName": ref, "PolicyDocument": string(mustJSON(wanted))}, nil)
	case "ManagedPolicyArns":
		for _, arn := range texts(was) {
			if !slices.Contains(texts(wanted), arn) {
				r.do("iam", "DetachRolePolicy", map[string]any{"RoleName": ref, "PolicyArn": arn}, nil)
			}
		}
		for _, arn := range texts(wanted) {
			r.do("iam", "AttachRolePolicy", map[string]any{"RoleName": ref, "PolicyArn": arn}, nil)
		}
	}
}
