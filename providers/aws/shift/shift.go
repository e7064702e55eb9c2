// Package shift moves the traffic of a Lambda alias through CodeDeploy, as the UpdatePolicy CodeDeployLambdaAliasUpdate asks.
//
// It is the [resource.RolloutProvider] of AWS::Lambda::Alias. The pace, the alarms and the automatic rollback are the deployment group's own.
// The sources are CodeDeploy's API model and its user guide on the AppSpec file. docs/dev/aws.md lists what they do not confirm.
//
// Start with FollowUp in shift.go. start.go sends the deployment, and poll.go reads it.
package shift

import (
	"slices"
	"strings"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/words"
	"reclaim/providers/aws/api"
	"reclaim/providers/aws/session"
)

// Type is the type whose changes are shifted.
const Type = "AWS::Lambda::Alias"

// The alias's params, and the settings of its policy. A request has those settings and the version.
const (
	versionParam = "FunctionVersion"
	routingParam = "RoutingConfig"

	policyKey   = "CodeDeployLambdaAliasUpdate"
	application = "ApplicationName"
	group       = "DeploymentGroupName"
	beforeHook  = "BeforeAllowTrafficHook"
	afterHook   = "AfterAllowTrafficHook"
)

var codeDeploy = api.Service{
	ID:     "CodeDeploy",
	Host:   "codedeploy",
	Speaks: api.JSON("1.1", "CodeDeploy_20141006"),
	Codes: map[string]resource.Kind{
		"ApplicationDoesNotExistException":     resource.NotFound,
		"DeploymentGroupDoesNotExistException": resource.NotFound,
		"DeploymentDoesNotExistException":      resource.NotFound,
		"DeploymentLimitExceededException":     resource.Busy,
	},
}

type follower struct {
	client  *api.Client
	aliases resource.Provider
}

// Open returns the follower. It reads aliases through their provider.
func Open(s *session.Session, aliases resource.Provider) resource.RolloutProvider {
	return &follower{client: api.Open(s, codeDeploy), aliases: aliases}
}

// FollowUp implements resource.RolloutProvider. A new alias has no traffic to shift, and a rollback switches all
// traffic at once.
func (f *follower) FollowUp(c resource.Change) (*resource.FollowUp, error) {
	settings := c.Policy.Update[policyKey]
	if !settings.IsSet() || c.Policy.Back || !slices.Contains(c.Write, versionParam) {
		return nil, nil
	}
	target := c.Desired[versionParam]
	current := c.Observed.Params[versionParam]
	isThere := sameVersion(target, current)
	switch {
	case isThere && sameVersion(target, c.Recorded[versionParam]): // The template was reverted after a failed shift.
		return nil, nil
	case isThere:
		return nil, words.NoShiftLeft.With(shown(target))
	case target.Reveal() == latest || current.Reveal() == latest:
		return nil, words.NoShiftOfLatest.With()
	case setsWeights(c.Desired[routingParam]):
		return nil, words.NoShiftWithWeights.With()
	}
	request := settings.Fields().With(versionParam, target)
	if problem := check(settings, request); !problem.IsZero() {
		return nil, words.NoShiftSetting.With(problem)
	}
	return &resource.FollowUp{
		Kind:     resource.ShiftTraffic,
		Key:      c.Key,
		Request:  request,
		Call:     "CreateDeployment",
		Cancel:   "StopDeployment",
		Triggers: []string{versionParam},
		Carries:  []string{versionParam},
		Moves:    []string{routingParam},
		Settings: describe(request),
	}, nil
}

const latest = "$LATEST"

func sameVersion(a, b value.Value) bool { return a.IsScalar() && a.Reveal() == b.Reveal() }

// setsWeights reports whether a RoutingConfig has weights. One that is not known yet may.
func setsWeights(routing value.Value) bool {
	return routing.HasUnknown() || len(routing.Get("AdditionalVersionWeights").Items()) > 0
}

// check returns what is wrong with the policy's settings, or the zero Message. A misspelt hook must not pass as no
// hook.
func check(settings value.Value, request value.Map) words.Message {
	if settings.Kind() == value.Unknown {
		return words.Message{}
	}
	for _, name := range settings.Fields().Keys() {
		if !slices.Contains([]string{application, group, beforeHook, afterHook}, name) {
			return words.ShiftUnknownKey.With(name)
		}
	}
	for _, name := range []string{application, group, beforeHook, afterHook, versionParam} {
		v := request[name]
		isLeftOut := v.IsNil() && (name == beforeHook || name == afterHook)
		switch {
		case v.HasSecret(): // The record would have only its hash, by which no later run finds the deployment.
			return words.ShiftSecret.With(name)
		case isLeftOut, v.Kind() == value.Unknown:
		case !v.IsScalar() || v.Reveal() == "":
			return words.ShiftLacks.With(name)
		}
	}
	return words.Message{}
}

// describe words a request for a plan.
func describe(request value.Map) string {
	parts := []string{words.ShiftByGroup.With(shown(request[group])).String()}
	if hook := request[beforeHook]; !hook.IsNil() {
		parts = append(parts, words.ShiftTestBefore.With(shown(hook)).String())
	}
	if hook := request[afterHook]; !hook.IsNil() {
		parts = append(parts, words.ShiftTestAfter.With(shown(hook)).String())
	}
	return strings.Join(parts, ", ")
}

// shown is a value in a sentence. One that is not known yet is named by the resource that gives it.
func shown(v value.Value) string {
	if v.IsScalar() && !v.HasSecret() {
		return v.Reveal()
	}
	if waits := v.Waits(); len(waits) > 0 {
		return strings.Join(waits, ", ")
	}
	return v.String()
}
