package scenarios

import (
	"strings"
	"testing"
	"time"

	"reclaim/engine/deploy"
	"reclaim/engine/enginetest/rig"
	"reclaim/engine/enginetest/testtool"
	"reclaim/engine/words"
	"reclaim/providers/awssim"
)

func TestAnEditWinsOverDriftAndThePlanSaysSo(t *testing.T) {
	const typ = "AWS::WAFv2::IPSet"
	const addresses = `
  Denied: {Type: AWS::WAFv2::IPSet, Properties: {Scope: REGIONAL, IPAddressVersion: IPV4, Addresses: [192.0.2.1/32]}}`
	for _, setting := range []string{undo, noSetting} {
		t.Run(setting, func(t *testing.T) {
			inDriftWorld(t, setting, addresses, func(w *driftWorld) {
				w.want("an ordinary edit undoes drift", w.deploy("2.1/", "2.2/").HasNote(words.DriftIsUndone), "false")
				w.patch(typ, "/Addresses", []string{"192.0.2.2/32", "198.51.100.1/32"})
				p := w.deploy("2.2/", "2.3/")
				w.want("announced", p.HasNote(words.DriftIsUndone), "true")
				w.wantLive(typ, "Addresses", "[192.0.2.3/32]")
				w.wantKept("Denied")
			})
		})
	}
}

func TestAVariableStaysRemovedBesideAnEdit(t *testing.T) {
	for name, left := range map[string]members{"one": {"BUILD": "one"}, "all": {}} {
		t.Run(name, func(t *testing.T) {
			inDriftWorld(t, keep, apiFunction, func(w *driftWorld) {
				w.configure("Environment", members{"Variables": left})
				w.deploy("MemorySize: 128", "MemorySize: 256")
				w.deploy("BUILD: one", "BUILD: two")
				w.wantIn(w.Cloud.State().Functions, `"Variables":{"BUILD":"two"}`)
				w.wantKept("Api", "Environment.Variables.MODE")
			})
		})
	}
}

func TestAMemberOfASharedListStaysRemovedAndReported(t *testing.T) {
	const admin = "arn:aws:iam::aws:policy/AdministratorAccess"
	inDriftWorld(t, keep, role, func(w *driftWorld) {
		w.outside("DetachRolePolicy", members{"RoleName": "worker", "PolicyArn": admin})
		w.deploy(admin, admin+", arn:aws:iam::aws:policy/ReadOnlyAccess")
		w.wantIn(w.Cloud.State().Roles, `"attachedPolicies":["arn:aws:iam::aws:policy/ReadOnlyAccess"]`)
		w.wantKept("Role", `ManagedPolicyArns["`+admin+`"]`)
		w.run(w.planWith(undoing("Role")), deploy.ExitDone)
		w.wantIn(w.Cloud.State().Roles, admin)
	})
}

func TestTheItemsOfAKeyedListAreKeptSeparately(t *testing.T) {
	const repository = `
  Files:
    Type: AWS::ECR::Repository
    Properties:
      Tags: [{Key: owner, Value: shop}, {Key: stage, Value: test}, {Key: build, Value: one}]`
	const typ = "AWS::ECR::Repository"
	inDriftWorld(t, keep, repository, func(w *driftWorld) {
		var tags []any
		for _, tag := range w.object(typ).Model["Tags"].([]any) {
			if key := tag.(members)["Key"]; key != "owner" && key != "stage" {
				tags = append(tags, tag)
			}
		}
		w.patch(typ, "/Tags", append(tags, members{"Key": "owner", "Value": "billing"}))
		w.deploy("Value: one", "Value: two")
		w.deploy("Value: two", "Value: three")
		w.wantIn(w.object(typ), "billing", "three")
		w.wantKept("Files", "Tags[Key=owner].Value", "Tags[Key=stage]")
	})
}

func TestAValueThatARequestHasNotAppliedIsNeverKept(t *testing.T) {
	testtool.Long(t)
	const typ = "AWS::ECS::Service"
	const service = `
  Cluster: {Type: AWS::ECS::Cluster}
  Task: {Type: AWS::ECS::TaskDefinition, Properties: {ContainerDefinitions: [{Name: web, Image: web, Memory: 128}]}}
  Web:
    Type: AWS::ECS::Service
    Properties:
      Cluster: !Ref Cluster
      TaskDefinition: !Ref Task
      DeploymentConfiguration: {MaximumPercent: 200, MinimumHealthyPercent: 50}`
	for _, c := range []struct {
		name   string
		fault  awssim.FaultKind
		noWait bool
		exit   int
	}{
		{"failed", awssim.HandlerFails, false, deploy.ExitError},
		{"acknowledged and not applied", awssim.RolledBack, false, deploy.ExitDone},
		{"reverted after --no-wait", awssim.RolledBack, true, deploy.ExitDone},
	} {
		t.Run(c.name, func(t *testing.T) {
			inDriftWorld(t, keep, service, func(w *driftWorld) {
				w.patch(typ, "/DeploymentConfiguration/MaximumPercent", 300)
				w.Cloud.AddFault(awssim.Fault{Operation: "UpdateResource", Target: typ, Kind: c.fault, Delay: time.Minute, Times: -1})
				w.edit("Percent: 50", "Percent: 75")
				release := w.plan()
				consent := rig.Approved(release)
				consent.NoWait = c.noWait
				w.runWith(release, consent, c.exit)
				w.Cloud.ClearFaults()
				w.wantIn(w.object(typ), `"MinimumHealthyPercent":50`)
				w.deploy()
				w.wantIn(w.object(typ), `"MaximumPercent":300`, `"MinimumHealthyPercent":75`)
				w.wantKept("Web", "DeploymentConfiguration.MaximumPercent")
			})
		})
	}
	t.Run("kept once a deploy has confirmed it", func(t *testing.T) {
		inDriftWorld(t, keep, service, func(w *driftWorld) {
			w.edit("Percent: 50", "Percent: 75")
			release := w.plan()
			consent := rig.Approved(release)
			consent.NoWait = true
			w.runWith(release, consent, deploy.ExitDone)
			w.deploy()
			w.patch(typ, "/DeploymentConfiguration/MinimumHealthyPercent", 50)
			w.wantKept("Web", "DeploymentConfiguration.MinimumHealthyPercent")
		})
	})
	t.Run("a kept value clears no failure", func(t *testing.T) {
		inDriftWorld(t, keep, service+"\n      DeploymentController: {Type: EXTERNAL}", func(w *driftWorld) {
			w.patch(typ, "/DeploymentConfiguration/MaximumPercent", 300)
			w.Cloud.AddFault(awssim.Fault{Operation: "UpdateResource", Target: typ, Kind: awssim.NotStabilized})
			w.edit("Percent: 50", "Percent: 75")
			w.run(w.plan(), deploy.ExitError)
			w.run(w.plan(), deploy.ExitBlocked)
		})
	})
}

func TestAReferenceToASecretIsResolvedAgain(t *testing.T) {
	resources := strings.Replace(apiFunction, "MODE: live", `MODE: live, KEY: !Sub "{{resolve:secretsmanager:${Key}}}"`, 1) + `
  Key: {Type: AWS::SecretsManager::Secret, Properties: {SecretString: from-the-vault}}`
	inDriftWorld(t, keep, resources, func(w *driftWorld) {
		w.configure("Environment", members{"Variables": members{"MODE": "paused", "BUILD": "one", "KEY": "typed-by-hand"}})
		p := w.deploy("BUILD: one", "BUILD: two")
		w.wantWhy(p, "Api", words.SecretNotKept, "Environment.Variables.KEY")
		w.want("the plan has the secret", strings.Contains(w.json(p), "typed-by-hand"), "false")
		w.wantIn(w.Cloud.State().Functions, `{"BUILD":"two","KEY":"from-the-vault","MODE":"paused"}`)
	})
}

func TestALaunchTemplatesOutsideVersionStaysUntilAnEdit(t *testing.T) {
	const typ = "AWS::EC2::LaunchTemplate"
	inDriftWorld(t, keep, `
  Launch: {Type: AWS::EC2::LaunchTemplate, Properties: {LaunchTemplateData: {InstanceType: t3.micro}}}`, func(w *driftWorld) {
		w.patch(typ, "/LaunchTemplateData", members{"InstanceType": "t3.large"})
		w.want("announced without an edit", w.deploy().HasNote(words.DriftIsUndone), "false")
		w.wantLive(typ, "LaunchTemplateData", "map[InstanceType:t3.large]")
		w.want("announced with an edit", w.deploy("t3.micro", "t3.small").HasNote(words.DriftIsUndone), "true")
		w.wantLive(typ, "LaunchTemplateData", "map[InstanceType:t3.small]")
	})
}

func TestADefinitionThatOnlyItsWitnessShowsIsKept(t *testing.T) {
	const typ = "AWS::StepFunctions::StateMachine"
	const designed = `{"StartAt":"Designed","States":{"Designed":{"Type":"Succeed"}}}`
	inDriftWorld(t, keep, role+`
  Flow:
    Type: AWS::StepFunctions::StateMachine
    Properties:
      RoleArn: !GetAtt Role.Arn
      TracingConfiguration: {Enabled: false}
      Definition: {StartAt: First, States: {First: {Type: Succeed}}}`, func(w *driftWorld) {
		w.patch(typ, "/DefinitionString", designed)
		w.want("kept", w.deploy("Enabled: false", "Enabled: true").Item("Flow", 0).KeptPaths(), "[DefinitionString]")
		w.wantLive(typ, "DefinitionString", designed)
		w.want("drift", w.drift("Flow"), "[Definition]")
		w.want("announced", w.deploy("First", "Second").HasNote(words.DriftIsUndone), "true")
		w.wantKept("Flow")
	})
}

func TestAValueThatIsNotKnownYetIsListed(t *testing.T) {
	const typ = "AWS::SSM::Parameter"
	inDriftWorld(t, keep, apiFunction+`
  Lookup: {Type: Custom::Lookup, Properties: {ServiceToken: !GetAtt Api.Arn, Round: first}}
  Address: {Type: AWS::SSM::Parameter, Properties: {Type: String, Value: !Ref Lookup}}`, func(w *driftWorld) {
		w.patch(typ, "/Value", "standby")
		w.edit("Round: first", "Round: second")
		c := w.plan()
		w.wantIn(c.Plan.Item("Address", 0).KeptDrift(), string(words.FieldMayBeKept))
		w.patch(typ, "/Value", "second standby")
		w.wantIn(w.run(c, deploy.ExitDone).Notes, "Address.Value")
		w.wantLive(typ, "Value", "second standby")
	})
}

func TestAKeptValueThatOpensAccessIsFlagged(t *testing.T) {
	inDriftWorld(t, keep, role, func(w *driftWorld) {
		w.outside("UpdateAssumeRolePolicy", members{"RoleName": "worker",
			"PolicyDocument": `{"Statement":[{"Effect":"Allow","Principal":{"AWS":"*"},"Action":"sts:AssumeRole"}]}`})
		w.wantWhy(w.plan().Plan, "Role", words.KeptOpensAccess, "AssumeRolePolicyDocument")
	})
}

func TestAnUpdateWarnsThatItCannotKeepAWriteOnlyMember(t *testing.T) {
	const typ = "AWS::ElasticLoadBalancingV2::Listener"
	inDriftWorld(t, keep, `
  Front:
    Type: `+typ+`
    Properties:
      LoadBalancerArn: balancer
      Port: 443
      DefaultActions: [{Type: fixed-response, FixedResponseConfig: {StatusCode: "404"}}]`, func(w *driftWorld) {
		w.patch(typ, "/DefaultActions", []members{{"Type": "authenticate-oidc", "AuthenticateOidcConfig": members{
			"ClientId": "shop", "ClientSecret": "typed-by-hand", "Issuer": "a",
			"AuthorizationEndpoint": "b", "TokenEndpoint": "c", "UserInfoEndpoint": "d",
		}}})
		w.edit("Port: 443", "Port: 8443")
		w.wantWhy(w.plan().Plan, "Front", words.UnreadableNotKept, "DefaultActions[0].AuthenticateOidcConfig.ClientSecret")
	})
}
