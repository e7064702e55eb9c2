package awssim

import (
	"strings"

	"reclaim/providers/awssim/models"
)

const (
	machineType        = "AWS::StepFunctions::StateMachine"
	machineVersionType = "AWS::StepFunctions::StateMachineVersion"
	machineAliasType   = "AWS::StepFunctions::StateMachineAlias"
)

// refuseUnchangedMachine refuses a second version of a state machine's current revision.
// Source: the version's CreateHandler in aws-cloudformation-resource-providers-stepfunctions.
func (s *Server) refuseUnchangedMachine(c *call, model map[string]any) *failure {
	machine := s.resource(c, machineType, models.Text(model, "StateMachineArn"))
	if machine == nil {
		return nil
	}
	for _, version := range s.resources(c, machineVersionType) {
		if version.Parts["Revision"] == machine.Model["StateMachineRevisionId"] {
			return fail("AlreadyExists", 0, "State machine version already exists: %s", version.ID)
		}
	}
	return nil
}

// freezeMachine gives a new version the definition and configuration that its state machine has now.
func (s *Server) freezeMachine(c *call, version *Resource) {
	machine := s.resource(c, machineType, models.Text(version.Model, "StateMachineArn"))
	if machine == nil {
		return
	}
	version.Parts = properties{"Revision": machine.Model["StateMachineRevisionId"]}
	version.Frozen = copyOf(machine.Model,
		"DefinitionString", "RoleArn", "LoggingConfiguration", "TracingConfiguration", "EncryptionConfiguration")
}

// routeMachineAlias completes an alias's deployment at once, and derives the alias's ARN from the version that it routes to.
func (s *Server) routeMachineAlias(_ *call, model map[string]any) *failure {
	if target := models.Text(model, "DeploymentPreference/StateMachineVersionArn"); target != "" {
		model["RoutingConfiguration"] = []any{map[string]any{"StateMachineVersionArn": target, "Weight": 100}}
	}
	version := routedVersion(model)
	name := models.Text(model, "Name")
	if name != "" && model["Arn"] == nil {
		model["Arn"] = version[:strings.LastIndex(version, ":")+1] + name
	}
	return nil
}

// routedVersion returns the ARN of the first version that an alias routes to, or "".
func routedVersion(alias map[string]any) string {
	routes, _ := alias["RoutingConfiguration"].([]any)
	if len(routes) == 0 {
		return ""
	}
	return models.Text(asObject(routes[0]), "StateMachineVersionArn")
}
