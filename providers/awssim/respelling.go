package awssim

import (
	"slices"
	"strings"

	"reclaim/providers/awssim/models"
)

// These reads rename, shorten and add to what was declared. Source: the answers that go-to-k/cdk-real-drift recorded from AWS.

// standardAttributes are those that every user pool has.
var standardAttributes = strings.Fields(`address birthdate email email_verified family_name gender given_name identities locale middle_name
	name nickname phone_number phone_number_verified picture preferred_username profile sub updated_at website zoneinfo`)

// showAttributeNames puts Cognito's prefixes before the attributes that are not standard.
func (s *Server) showAttributeNames(_ *call, _ *Resource, shown map[string]any) {
	for _, attribute := range mapped(several(shown, "Schema"), asObject) {
		name := models.Text(attribute, "Name")
		switch {
		case slices.Contains(standardAttributes, name):
		case models.Text(attribute, "DeveloperOnlyAttribute") == "true":
			attribute["Name"] = "dev:custom:" + name
		default:
			attribute["Name"] = "custom:" + name
		}
	}
}

// refuseRepeatedAttribute keeps a pool's attributes without their prefixes, which an update brings along from its read.
func (s *Server) refuseRepeatedAttribute(_ *call, model map[string]any) *failure {
	seen := map[string]bool{}
	for _, attribute := range mapped(several(model, "Schema"), asObject) {
		name := strings.TrimPrefix(strings.TrimPrefix(models.Text(attribute, "Name"), "dev:"), "custom:")
		if seen[name] {
			return fail("InvalidRequest", 0, "The schema has the attribute %s twice", name)
		}
		seen[name] = true
		attribute["Name"] = name
	}
	return nil
}

// refuseEditedAttribute rejects an update that removes an attribute of a user pool, or changes how the read shows one.
// Source: Cognito's error in amplify-js#6459. That the handler compares with the read is inferred.
func (s *Server) refuseEditedAttribute(_ *call, read, updated map[string]any) *failure {
	asText := func(attribute any) string { return string(mustJSON(attribute)) }
	kept := mapped(several(updated, "Schema"), asText)
	for _, attribute := range several(read, "Schema") {
		if !slices.Contains(kept, asText(attribute)) {
			return fail("InvalidRequest", 0, "Existing schema attributes cannot be modified or deleted.")
		}
	}
	return nil
}

// showMemcachedVersion leaves out the patch level.
func (s *Server) showMemcachedVersion(_ *call, _ *Resource, shown map[string]any) {
	parts := strings.Split(models.Text(shown, "EngineVersion"), ".")
	if models.Text(shown, "Engine") == "memcached" && len(parts) > 2 {
		shown["EngineVersion"] = strings.Join(parts[:2], ".")
	}
}

// showProcessorRetries gives each Lambda processor of a delivery stream a number of retries.
func (s *Server) showProcessorRetries(_ *call, _ *Resource, shown map[string]any) {
	setsRetries := func(parameter any) bool { return asObject(parameter)["ParameterName"] == any("NumberOfRetries") }
	for _, destination := range shown {
		for _, processor := range mapped(several(asObject(destination)["ProcessingConfiguration"], "Processors"), asObject) {
			if processor["Type"] == any("Lambda") && !slices.ContainsFunc(several(processor, "Parameters"), setsRetries) {
				appendTo(processor, "Parameters", map[string]any{"ParameterName": "NumberOfRetries", "ParameterValue": "3"})
			}
		}
	}
}
