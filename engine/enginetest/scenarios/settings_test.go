package scenarios

import (
	"fmt"
	"regexp"
	"strings"
	"testing"

	"reclaim/engine/deploy"
	"reclaim/engine/enginetest/testtool"
	"reclaim/engine/words"
	"reclaim/providers/awssim"
)

const (
	apiAccountType = "AWS::ApiGateway::Account"
	trustsGateway  = `{"Statement": [{"Effect": "Allow", "Action": "sts:AssumeRole", "Principal": {"Service": "apigateway.amazonaws.com"}}]}`
)

// logRole returns a role, and the resource that makes it the Region's log role.
func logRole(id string) string {
	return fmt.Sprintf(`
  %s: {Type: AWS::IAM::Role, Properties: {AssumeRolePolicyDocument: %s}}
  Account: {Type: AWS::ApiGateway::Account, Properties: {CloudWatchRoleArn: !GetAtt %[1]s.Arn}}`, id, trustsGateway)
}

// parentSettings has the ID, type and properties of each setting of a parent. OWNER stands for whoever sets it.
var parentSettings = [][3]string{
	{"Roles", "AWS::Cognito::IdentityPoolRoleAttachment",
		`{"IdentityPoolId": "eu-west-1:7c1e", "Roles": {"authenticated": "arn:aws:iam::123456789012:role/OWNER"}}`},
	{"Delivery", "AWS::Cognito::LogDeliveryConfiguration",
		`{"UserPoolId": "eu-west-1_Kq3", "LogConfigurations": [{"S3Configuration": {"BucketArn": "arn:aws:s3:::OWNER"}}]}`},
	{"Readers", "AWS::SecretsManager::ResourcePolicy",
		`{"SecretId": "keys", "ResourcePolicy": {"Statement": [{"Sid": "OWNER", "Effect": "Deny", "Action": "*", "Principal": "*"}]}}`},
}

// poolSettings returns a resource for each of parentSettings.
func poolSettings(owner string) (text string) {
	for _, s := range parentSettings {
		text += fmt.Sprintf("\n  %s: {Type: %s, Properties: %s}", s[0], s[1], strings.ReplaceAll(s[2], "OWNER", owner))
	}
	return text
}

// setTeamsSettings sets every setting outside Reclaim.
func (w world) setTeamsSettings() {
	w.outside("CreateRole", members{"RoleName": "team", "AssumeRolePolicyDocument": trustsGateway})
	w.outside("CreateResource",
		members{"TypeName": apiAccountType, "DesiredState": `{"CloudWatchRoleArn": "arn:aws:iam::123456789012:role/team"}`})
	for _, s := range parentSettings {
		w.outside("CreateResource", members{"TypeName": s[1], "DesiredState": strings.ReplaceAll(s[2], "OWNER", "team")})
	}
}

// settings returns the values of all settings as text.
func (w world) settings() string {
	text := w.logRole()
	for _, s := range parentSettings {
		for _, setting := range w.objects(s[1]) {
			text += w.json(setting.Model)
		}
	}
	return text
}

// logRole returns the name of the Region's log role without a generated suffix, or "".
func (w world) logRole() string {
	for _, account := range w.objects(apiAccountType) {
		if name := regexp.MustCompile(`role/(team|\w+-\w+)`).FindStringSubmatch(w.json(account.Model)); name != nil {
			return name[1]
		}
	}
	return ""
}

func TestTheRegionsLogRoleIsWrittenOnlyIfNobodyElseNeedsIt(t *testing.T) { // S5
	testtool.Long(t)
	const release = " --move none" + anyDelete
	first := "Resources:" + logRole("First")
	second := "Resources:" + logRole("Second")
	inWorld(t, func(w world) {
		w.command(deploy.ExitDone, "deploy --stack prod", first)
		w.command(deploy.ExitDone, "deploy --stack test", first)
		w.want("the role after another stack's create", w.logRole(), "prod-First")
		w.runCommand(w.Cloud, deploy.ExitDone, []string{"plan", w.WriteFile("test.yaml", first), "--detailed-exitcode"})
		w.runCommand(w.Cloud, deploy.ExitDone, []string{"drift", "test", "--detailed-exitcode"})

		w.command(deploy.ExitDone, "deploy --stack prod"+release, second)
		w.want("the role after its own stack's edit", w.logRole(), "prod-Second")
		w.command(deploy.ExitDone, "deploy --stack prod"+release, strings.Replace(first, "  Account:", "  Renamed:", 1))
		w.want("the role after a new logical ID", w.logRole(), "prod-First")

		w.command(deploy.ExitDone, "destroy prod"+anyDelete, "")
		w.want("the role after a destroy", w.logRole(), "prod-First")
		w.Cloud.AddFault(awssim.Fault{Operation: "GetRole", Target: "prod-*", Kind: awssim.Denied, Times: -1})
		w.command(deploy.ExitDone, "deploy --stack test", first)
		w.want("the role while GetRole is denied", w.logRole(), "prod-First")
		w.Cloud.ClearFaults()
		w.command(deploy.ExitDone, "deploy --stack test", first)
		w.want("the role once it is known to be deleted", w.logRole(), "test-First")

		w.command(deploy.ExitDone, "deploy --stack prod", first)
		w.outside("CreateResource", members{"TypeName": apiAccountType, "DesiredState": "{}"})
		w.command(deploy.ExitDone, "deploy --stack prod", first)
		w.want("the role once it was unset", w.logRole(), "prod-First")
	})
}

func TestASettingThatCannotBeReadIsCreated(t *testing.T) {
	testtool.Long(t)
	inWorld(t, func(w world) {
		// The plan and the run each read both settings once before their creates.
		w.Cloud.AddFault(awssim.Fault{Operation: "GetResource", Kind: awssim.Refused, Code: "InvalidRequestException", Times: 4})
		template := "Resources:\n  Account: {Type: AWS::ApiGateway::Account}\n  Roles: {Type: %s, Properties: %s}"
		w.command(deploy.ExitDone, "deploy --stack shop", fmt.Sprintf(template, parentSettings[0][1], parentSettings[0][2]))
		w.wantSent("CreateResource", 2)
	})
}

func TestAParentsSettingNeedsATakeOverUnlessItIsEqual(t *testing.T) { // S5
	ours := "Resources:" + poolSettings("shop")
	t.Run("a take-over, a rename and a second stack", func(t *testing.T) {
		inWorld(t, func(w world) {
			w.setTeamsSettings()
			w.wantText(w.command(deploy.ExitBlocked, "deploy --stack shop", ours), "--take-over")
			w.command(deploy.ExitDone, "deploy --stack shop --take-over Roles --take-over Delivery --take-over Readers", ours)
			w.want("how many settings are ours", strings.Count(w.settings(), "shop"), "3")
			renamed := strings.NewReplacer("  Roles:", "  NewRoles:", "  Delivery:", "  NewDelivery:", "  Readers:", "  NewReaders:")
			w.command(deploy.ExitDone, "deploy --stack shop --move none"+anyDelete, renamed.Replace(ours))
			w.want("how many settings are ours after a rename", strings.Count(w.settings(), "shop"), "3")
			w.command(deploy.ExitBlocked, "deploy --stack copy", ours)
		})
	})
	t.Run("an equal value", func(t *testing.T) {
		inWorld(t, func(w world) {
			w.setTeamsSettings()
			out := w.command(deploy.ExitDone, "deploy --stack shop", "Resources:"+poolSettings("team"))
			w.want("whether a setting is reported as taken", testtool.Says(out, words.SettingTaken.With()), "false")
		})
	})
}

func TestAnUnnamedResourceIsNamedOnlyInItsRequest(t *testing.T) {
	const template = `Resources:
  PublicListenerDefaultTargets: {Type: AWS::ElasticLoadBalancingV2::TargetGroup, Properties: {TargetType: lambda}}
  Front: {Type: AWS::ElasticLoadBalancingV2::LoadBalancer, Properties: {Subnets: [subnet-1, subnet-2]}}
  Web: {Type: AWS::ECS::Service}`
	inWorld(t, func(w world) {
		w.command(deploy.ExitDone, "deploy --stack internal-customer-portal", template)
		for typ, want := range map[string]string{
			"AWS::ElasticLoadBalancingV2::TargetGroup":  "r-internal-PublicListen",
			"AWS::ElasticLoadBalancingV2::LoadBalancer": "r-internal-Front",
			serviceType: "r-internal-customer-portal-Web",
		} {
			name := fmt.Sprint(w.objects(typ)[0].Model["Name"])
			w.want("the name without its suffix", name[:len(name)-len("-0a1b2c3d")], want)
		}
		file := w.WriteFile("internal-customer-portal.yaml", template)
		w.runCommand(w.Cloud, deploy.ExitDone, []string{"plan", file, "--detailed-exitcode"})
	})
}
