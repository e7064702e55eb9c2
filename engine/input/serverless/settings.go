package serverless

import (
	"encoding/json"
	"maps"
	"slices"
	"strings"
	"time"

	"reclaim/engine/input/cfn"
	"reclaim/engine/model/record"
)

// The framework passes some settings to CloudFormation beside the template, and applies others with its own calls.

// scalar is a string that serverless.yml may also write as a number or a boolean.
type scalar string

func (s *scalar) UnmarshalJSON(text []byte) error {
	if strings.ContainsRune(`"{[n`, rune(text[0])) {
		return json.Unmarshal(text, (*string)(s))
	}
	*s = scalar(text)
	return nil
}

// tags returns the stack's tags. The framework adds STAGE, unless stackTags has that key in any spelling.
func (r *reader) tags(stage string) map[string]string {
	var given map[string]scalar
	r.get(provider+"stackTags", &given)
	tags := map[string]string{}
	hasStage := false
	for key, text := range given {
		tags[key] = string(text)
		hasStage = hasStage || strings.EqualFold(key, "STAGE")
	}
	if !hasStage {
		tags["STAGE"] = stage
	}
	return tags
}

// parameters returns the values that the package sets, and the names of those that keep the last deploy's value.
func (r *reader) parameters() (values map[string]string, previous []string) {
	var given []struct {
		ParameterKey     string
		ParameterValue   scalar
		UsePreviousValue bool
	}
	r.get(provider+"stackParameters", &given)
	values = map[string]string{}
	for _, p := range given {
		if p.UsePreviousValue {
			previous = append(previous, p.ParameterKey)
		} else {
			values[p.ParameterKey] = string(p.ParameterValue)
		}
	}
	return values, previous
}

// maxMonitoringMinutes is CloudFormation's limit.
const maxMonitoringMinutes = 180

// protections returns a stack with the policy, the rollback triggers and the termination protection of the package.
func (r *reader) protections(stage string) (s cfn.Stack) {
	var policy cfn.Policy
	if r.isOn(provider + "stackPolicy") { // The framework sends no empty policy, which would deny everything.
		r.get(provider+"stackPolicy", &policy.Statement)
		s.Policy = &policy
	}

	var rollback struct {
		RollbackTriggers        []struct{ Arn string }
		MonitoringTimeInMinutes uint
	}
	r.get(provider+"rollbackConfiguration", &rollback)
	r.require(provider+"rollbackConfiguration", rollback.MonitoringTimeInMinutes <= maxMonitoringMinutes)
	s.MonitoringTime = time.Duration(rollback.MonitoringTimeInMinutes) * time.Minute
	for _, trigger := range rollback.RollbackTriggers {
		r.require(provider+"rollbackConfiguration", trigger.Arn != "")
		s.Triggers = append(s.Triggers, trigger.Arn)
	}

	var stages []string
	r.get(provider+"deletionProtection.stages", &stages)
	s.Protected = slices.Contains(stages, stage)
	if stages == nil {
		r.get(provider+"deletionProtection", &s.Protected)
	}
	return s
}

// Guards translates the package's protections as an import does. types has each resource's type by its ID, which starts
// with the IDs of its nested stacks: "Network/Vpc".
func (p *Package) Guards(types map[string]string) record.Guards {
	top := p.protections
	top.Resources = map[string]cfn.Resource{}
	stacks := []*cfn.Stack{&top}
	for _, id := range slices.Sorted(maps.Keys(types)) {
		resource := cfn.Resource{Type: types[id]}
		outer, inner, isNested := strings.Cut(id, "/")
		if isNested {
			stacks = append(stacks, &cfn.Stack{Path: outer + "/", Resources: map[string]cfn.Resource{inner: resource}})
			resource.Type = cfn.NestedType
		}
		top.Resources[outer] = resource
	}
	return cfn.Guards(stacks)
}

// unappliedSettings are the members of provider that Reclaim only names. The stage's settings cannot go into the
// deployment's StageDescription, because AWS rejects that property for an existing stage.
var unappliedSettings = []string{
	"logs.restApi", "tracing.apiGateway", "apiGateway.metrics", "domain", "domains", "notificationArns",
	"iam.deploymentRole", "cfnRole",
}

func (r *reader) unapplied() (settings []string) {
	for _, name := range unappliedSettings {
		if r.isOn(provider + name) {
			settings = append(settings, "provider."+name)
		}
	}
	return settings
}

// logsRequests reports whether logs.restApi asks for an access log, as it does unless accessLogging is false.
func (r *reader) logsRequests() bool {
	const logs = provider + "logs.restApi"
	isFalse := func(text json.RawMessage) bool { return string(text) == "false" }
	return r.isOn(logs) && !slices.ContainsFunc(r.state(logs+".accessLogging"), isFalse)
}

// isOn reports whether a setting asks for anything. An empty map does, as in "restApi: {}".
func (r *reader) isOn(path string) bool {
	return slices.ContainsFunc(r.state(path), func(text json.RawMessage) bool {
		return !slices.Contains([]string{"null", "false", `""`, "[]"}, string(text))
	})
}
