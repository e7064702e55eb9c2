package deploy_test

import (
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"testing"

	"reclaim/engine/enginetest/testtool"
	"reclaim/engine/model/record"
	"reclaim/engine/model/value"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// secretMembers are lists in which the parameter Secret names a member. Each declaration has a place for that list.
var secretMembers = map[string]struct{ declaration, list, prefix string }{
	"managed policy": {
		declaration: role + "      %s\n",
		list:        "ManagedPolicyArns: [!Ref Secret]",
		prefix:      "arn:aws:iam::aws:policy/",
	},
	"inline policy": {
		declaration: role + "      %s\n",
		list:        `Policies: [{PolicyName: !Ref Secret, PolicyDocument: {Statement: [{Effect: Allow, Action: "s3:*", Resource: "*"}]}}]`,
	},
	"tag of a native type": {
		declaration: role + "      %s\n",
		list:        "Tags: [{Key: !Ref Secret, Value: a}]",
	},
	"tag through Cloud Control": {
		declaration: "  Cluster: {Type: AWS::ECS::Cluster, Properties: {ClusterName: shop, %s}}\n",
		list:        "Tags: [{Key: !Ref Secret, Value: a}]",
	},
	"target": {
		declaration: "  Rule: {Type: AWS::Events::Rule, Properties: {ScheduleExpression: rate(1 day), %s}}\n",
		list:        `Targets: [{Id: !Ref Secret, Arn: "arn:aws:sqs:eu-west-1:123456789012:jobs"}]`,
	},
	"configuration of a bucket": {
		declaration: "  Bucket: {Type: AWS::S3::Bucket, Properties: {BucketName: shop, %s}}\n",
		list:        "MetricsConfigurations: [{Id: !Ref Secret}]",
	},
}

// S26, S32: the record knows such a member only by a hash, which must be enough to remove it.
func TestAMemberWithASecretNameIsRemoved(t *testing.T) {
	testtool.Long(t)
	const first, second = "PowerUserAccess", "SecurityAudit"
	for name, c := range secretMembers {
		t.Run(name, func(t *testing.T) {
			w := newWorld(t)
			with := func(secret string) string { return withSecret(c.prefix+secret, fmt.Sprintf(c.declaration, c.list)) }
			without := stack(fmt.Sprintf(c.declaration, ""))

			wantDone(t, w.deploy(with(first)))
			wantDone(t, w.deploy(with(second)))
			w.wantInCloud(first, false)
			w.wantInCloud(second, true)

			wantDone(t, w.deploy(without))
			w.wantInCloud(second, false)
			w.wantNoop(without)

			wantDone(t, w.deploy(with(first)))
			wantDone(t, w.destroy())
			w.wantNowhere(first)
			w.wantNowhere(second)
		})
	}
}

func policyARNs(names ...string) []string {
	return lists.Map(names, func(name string) string { return "arn:aws:iam::aws:policy/" + name })
}

// withSecretPolicies returns a template in which one NoEcho list gives all managed policies of a role.
func withSecretPolicies(names ...string) string {
	text := withSecret(strings.Join(policyARNs(names...), ","), role+"      ManagedPolicyArns: !Ref Secret\n")
	return strings.Replace(text, "Type: String", "Type: CommaDelimitedList", 1)
}

// S26, S32
func TestTheMembersOfASecretListAreRemovedOneByOne(t *testing.T) {
	w := newWorld(t)
	wantDone(t, w.deploy(withSecretPolicies("SecurityAudit", "PowerUserAccess")))
	wantDone(t, w.deploy(withSecretPolicies("SecurityAudit")))
	w.wantInCloud("PowerUserAccess", false)
	w.wantNoop(withSecretPolicies("SecurityAudit"))

	wantDone(t, w.destroy())
	w.wantNowhere("SecurityAudit")
	w.wantNowhere("PowerUserAccess")
}

// withOlderSecretList deploys a role, and records one hash for all its managed policies, as earlier releases did.
func withOlderSecretList(t *testing.T, names ...string) *world {
	t.Helper()
	w := newWorld(t)
	wantDone(t, w.deploy(withSecretPolicies(names...)))
	wholeList := w.env().Sealer.Seal(value.Of(policyARNs(names...)).AsSensitive())
	w.tamper(func(r *record.Record) { r.Params = r.Params.With("ManagedPolicyArns", wholeList) })
	return w
}

// tenPolicies are as many as a role may have, and have too many orders to try them all.
var tenPolicies = []string{"TranslateReadOnly", "ServiceQuotasFullAccess", "SecurityAudit", "PowerUserAccess", "VPCLatticeFullAccess",
	"ServerMigrationConnector", "TranslateFullAccess", "SimpleWorkflowFullAccess", "VPCLatticeReadOnlyAccess", "ServiceQuotasReadOnlyAccess"}

// S26. Package releases has short lists, in the stores of the releases themselves.
func TestALongSecretListOfAnEarlierReleaseIsEdited(t *testing.T) {
	t.Parallel()
	w := withOlderSecretList(t, tenPolicies...)
	w.wantNoop(withSecretPolicies(tenPolicies...))

	edited := slices.Delete(slices.Clone(tenPolicies), 2, 4)
	wantDone(t, w.deploy(withSecretPolicies(edited...)))
	w.wantInCloud("SecurityAudit", false)
	w.wantInCloud("PowerUserAccess", false)
	wantDone(t, w.destroy())
}

func TestAPlanWarnsOfASecretListWhoseMembersAreNotFound(t *testing.T) {
	t.Parallel()
	w := withOlderSecretList(t, "SecurityAudit", "PowerUserAccess")
	w.stranger("DetachRolePolicy", map[string]any{"RoleName": w.records()["Role"].Physical, "PolicyArn": policyARNs("SecurityAudit")[0]})
	for edit, text := range map[string]string{
		"none":         withSecretPolicies("SecurityAudit", "PowerUserAccess"),
		"list dropped": "Resources:\n" + role,
	} {
		it := &w.plan(w.graph(text)).Items[0]
		if warned := it.Why.Has(words.SecretListHashedWhole); warned != (edit != "none") {
			t.Errorf("edit %q: the plan says %s: %s", edit, it.Action, it.Detail)
		}
	}
}

// S26
func TestAnotherMemberBesideASecretOneIsNoDifference(t *testing.T) {
	w := newWorld(t)
	c := secretMembers["inline policy"]
	text := withSecret("hidden", fmt.Sprintf(c.declaration, c.list), asCDK(policy))
	wantDone(t, w.deploy(text))
	w.wantNoop(text)
	wantDone(t, w.destroy())
}

func (w *world) wantInCloud(text string, want bool) {
	w.t.Helper()
	objects := w.sim.State()
	objects.Requests = nil // They are history.
	cloud, err := json.Marshal(objects)
	must(w.t, err)
	if got := strings.Contains(string(cloud), text); got != want {
		w.t.Errorf("the cloud has %s: %v, want %v", text, got, want)
	}
}
