package scenarios

import (
	"strings"
	"testing"

	"reclaim/engine/deploy"
	"reclaim/engine/enginetest/testtool"
	"reclaim/engine/words"
)

const (
	rolePolicy      = "arn:aws:iam::aws:policy/AdministratorAccess"
	secretReference = `"{{resolve:secretsmanager:config}}"`
)

// withStoredSecret deploys some resources, and then creates the secret to which secretReference refers.
func withStoredSecret(t *testing.T, secret, resources string, test func(*driftWorld)) {
	inDriftWorld(t, noSetting, resources, func(w *driftWorld) {
		state := w.json(members{"Name": "config", "SecretString": secret})
		w.outside("CreateResource", members{"TypeName": "AWS::SecretsManager::Secret", "DesiredState": state})
		test(w)
	})
}

func TestASubscriptionFromASecretIsNotDriftOfItsTopic(t *testing.T) {
	withStoredSecret(t, "https://example.com/hook", "\n  Topic: {Type: AWS::SNS::Topic}", func(w *driftWorld) {
		w.resources += `
  Hook:
    Type: AWS::SNS::Subscription
    Properties: {TopicArn: !Ref Topic, Protocol: https, Endpoint: ` + secretReference + `}`
		w.deploy()
		w.wantIn(w.objects("AWS::SNS::Subscription"), "https://example.com/hook")
		w.wantAdded("Topic", "0")
	})
}

func TestMovingAPolicyIntoASecretSettles(t *testing.T) {
	withStoredSecret(t, rolePolicy, role, func(w *driftWorld) {
		w.deploy(rolePolicy, secretReference)
		w.wantIn(w.Cloud.State().Roles, rolePolicy)
		w.wantKept("Role")
	})
}

func TestANoEchoParameterTakesOverAPolicyFromASecret(t *testing.T) {
	withStoredSecret(t, rolePolicy, role, func(w *driftWorld) {
		w.deploy(rolePolicy, secretReference)
		w.outside("AttachRolePolicy", members{"RoleName": "worker", "PolicyArn": "arn:aws:iam::aws:policy/SecurityAudit"})
		w.resources += "\nParameters: {Policy: {Type: String, NoEcho: true, Default: '" + rolePolicy + "'}}"
		w.deploy(secretReference, "!Ref Policy")
		w.wantIn(w.Cloud.State().Roles, rolePolicy)
		w.wantKept("Role")

		w.deploy("!Ref Policy", "")
		w.want("the policy is attached", strings.Contains(w.json(w.Cloud.State().Roles), rolePolicy), "false")
		w.wantIn(w.Cloud.State().Roles, "SecurityAudit")
		w.wantAdded("Role", "1")
	})
}

// S26
func TestADroppedPolicyFromASecretIsDetached(t *testing.T) {
	withStoredSecret(t, rolePolicy, jobsQueue, func(w *driftWorld) {
		w.resources += strings.Replace(role, rolePolicy, secretReference, 1)
		w.deploy()
		w.outside("AttachRolePolicy", members{"RoleName": "worker", "PolicyArn": "arn:aws:iam::aws:policy/SecurityAudit"})
		w.deploy(secretReference, "")
		w.want("the policy is attached", strings.Contains(w.json(w.Cloud.State().Roles), rolePolicy), "false")
		w.wantIn(w.Cloud.State().Roles, "SecurityAudit")
		w.wantKept("Role")
	})
}

func TestADroppedRuleFromASecretDoesNotHideALaterRule(t *testing.T) {
	testtool.Long(t)
	const rule = "{IpProtocol: tcp, FromPort: 22, ToPort: 22, CidrIp: " + secretReference + "}"
	withStoredSecret(t, officeRange, jobsQueue, func(w *driftWorld) {
		w.resources += `
  Vpc: {Type: AWS::EC2::VPC, Properties: {CidrBlock: 10.0.0.0/16}}
  Firewall:
    Type: AWS::EC2::SecurityGroup
    Properties: {GroupDescription: web, VpcId: !Ref Vpc, SecurityGroupIngress: [` + rule + `]}`
		w.deploy()
		w.edit(rule, "", "GroupDescription: web", "GroupDescription: new")
		w.want("access changes of a replacement", len(w.plan().Plan.Item("Firewall", 0).Access), "1")
		update := w.deploy("GroupDescription: new", "GroupDescription: web")
		w.want("access changes of an update", len(update.Item("Firewall", 0).Access), "1")
		w.want("the port is open", strings.Contains(w.json(w.objects("AWS::EC2::SecurityGroup")), officeRange), "false")
		w.wantAdded("Firewall", "0")
		w.openPort(3389, "0.0.0.0/0")
		w.wantAdded("Firewall", "1")
	})
}

// S32
func TestABlockedDeleteDoesNotNameAPolicyFromASecret(t *testing.T) {
	withStoredSecret(t, rolePolicy, jobsQueue, func(w *driftWorld) {
		w.resources += strings.Replace(role, rolePolicy, secretReference, 1)
		w.deploy()
		w.resources = jobsQueue
		blocked := w.plan().Plan
		w.wantWhy(blocked, "Role", words.CannotDo)
		w.want("the plan has the secret", strings.Contains(w.json(blocked), rolePolicy), "false")

		w.outside("DetachRolePolicy", members{"RoleName": "worker", "PolicyArn": rolePolicy})
		w.run(w.plan(), deploy.ExitDone)
		w.wantSent("DeleteRole", 1)
	})
}
