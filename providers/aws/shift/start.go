package shift

import (
	"context"
	"encoding/json"
	"errors"
	"strings"
	"time"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/words"
	"reclaim/providers/aws/api"
	"reclaim/providers/aws/session"
)

// The members of Prepared.Before.
const (
	currentVersion = "CurrentVersion"
	notBefore      = "NotBefore" // in seconds by CodeDeploy's clock: our deployment cannot be older
)

// clockMargin allows for the clocks of CodeDeploy's servers, and for a Date in whole seconds.
const clockMargin = time.Minute

// Prepare implements resource.RolloutProvider.
func (f *follower) Prepare(ctx context.Context, work resource.FollowUp) (resource.Prepared, error) {
	busy, servedAt, err := f.busy(ctx, work)
	if err != nil || busy != "" {
		return resource.Prepared{Busy: busy}, err
	}
	alias, err := f.aliases.Read(ctx, work.Key)
	if err != nil {
		return resource.Prepared{}, err
	}
	current := alias.Params[versionParam]
	if sameVersion(current, work.Request[versionParam]) {
		return resource.Prepared{}, words.ShiftNeedless.With(shown(current))
	}
	before := value.Map{currentVersion: current}
	if !servedAt.IsZero() {
		before[notBefore] = value.Of(servedAt.Add(-clockMargin).Unix())
	}
	return resource.Prepared{Before: before}, nil
}

// busy describes a deployment of the group that has not ended, or returns "". A group has one at a time.
func (f *follower) busy(ctx context.Context, work resource.FollowUp) (_ string, servedAt time.Time, _ error) {
	ids, servedAt, err := f.list(ctx, work, value.Map{"includeOnlyStatuses": value.Of(runningStatuses)})
	if err != nil || len(ids) == 0 {
		return "", servedAt, err
	}
	return words.ShiftOfOthers.With(ids[0], work.Request[group].Reveal()).String(), servedAt, nil
}

// Start implements resource.RolloutProvider. CreateDeployment takes no token, so the description carries the nonce.
func (f *follower) Start(ctx context.Context, j resource.Job) (string, error) {
	spec, err := appSpec(j)
	if err != nil {
		return "", session.NotSent(resource.Rejected, j.Call, err.Error())
	}
	members := groupOf(j.FollowUp)
	members["description"] = value.Of(description(j))
	members["revision"] = value.Of(map[string]any{"revisionType": "AppSpecContent", "appSpecContent": map[string]any{"content": spec}})
	answer, reply, err := f.client.Call(ctx, api.Request{Operation: j.Call, Members: members, Once: true})
	if err != nil {
		return "", err
	}
	id := answer.Text("deploymentId")
	if id == "" {
		return "", session.Unacknowledged(j.Call, reply, "the response has no deployment ID")
	}
	return id, nil
}

// description is how a later run knows the job's deployment, so it must not change.
func description(j resource.Job) string { return "reclaim " + j.Nonce }

// groupOf returns the members that name the deployment group in a request.
func groupOf(work resource.FollowUp) value.Map {
	return value.Map{
		"applicationName":     value.Of(work.Request[application].Reveal()),
		"deploymentGroupName": value.Of(work.Request[group].Reveal()),
	}
}

// appSpec returns the revision that tells CodeDeploy which alias goes from where to where.
func appSpec(j resource.Job) (string, error) {
	_, qualified, _ := strings.Cut(j.Key["AliasArn"], ":function:")
	function, alias, isAlias := strings.Cut(qualified, ":")
	if !isAlias {
		return "", errors.New("the record has no ARN of the alias")
	}
	target := map[string]any{
		"Type": "AWS::Lambda::Function",
		"Properties": map[string]string{
			"Name":           function,
			"Alias":          alias,
			"CurrentVersion": j.Before[currentVersion].Reveal(),
			"TargetVersion":  j.Request[versionParam].Reveal(),
		},
	}
	spec := map[string]any{"version": json.Number("0.0"), "Resources": []any{map[string]any{function: target}}}
	var hooks []map[string]string
	for _, setting := range []string{beforeHook, afterHook} {
		if hook := j.Request[setting]; !hook.IsNil() {
			hooks = append(hooks, map[string]string{strings.TrimSuffix(setting, "Hook"): hook.Reveal()})
		}
	}
	if len(hooks) > 0 {
		spec["Hooks"] = hooks
	}
	text, err := json.Marshal(spec)
	return string(text), err
}

// Stop implements resource.RolloutProvider. It asks for a rollback even if the group has none, since nobody would finish the shift.
func (f *follower) Stop(ctx context.Context, j resource.Job) error {
	members := value.Map{"deploymentId": value.Of(j.ID), "autoRollbackEnabled": value.Of(true)}
	_, _, err := f.client.Call(ctx, api.Request{Operation: j.Cancel, Members: members, Once: true})
	if e, ok := errors.AsType[*resource.Error](err); ok && e.Code == "DeploymentAlreadyCompletedException" {
		return nil
	}
	return session.SkipGone(err)
}
