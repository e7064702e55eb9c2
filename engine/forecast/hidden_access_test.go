package forecast_test

import (
	"encoding/json"
	"strings"
	"testing"

	"reclaim/engine/words"
)

func roleFor(principal, more string) string {
	return declare("Role", "AWS::IAM::Role", `"AssumeRolePolicyDocument": {"Statement": [
		{"Effect": "Allow", "Action": "sts:AssumeRole", "Principal": {"AWS": `+principal+`}}]}`+more)
}

func allowing(name, action, resource string) string {
	return `"PolicyName": "` + name + `", "PolicyDocument": {"Statement": [{"Effect": "Allow", "Action": ` + action + `, "Resource": ` + resource + `}]}`
}

const ownAccount = `"arn:aws:iam::123456789012:root"`

func TestAnUnknownValueMayOpenANewResource(t *testing.T) {
	key := ref("Key")
	inWorld(t, func(w *world) {
		cidr := parameter("Range", `"0.0.0.0/0"`)
		w.build(keyed(hasKey, cidr))
		check := func(added, want string) {
			w.Helper()
			w.rows(w.forecast(keyed(hasKey, cidr, added)), want)
		}
		check(openTo(key), "Group create [access]")
		w.says(w.forecast(""), "Group", words.ForecastGiveHidden)
		check(openTo(ifKeyed("0.0.0.0/0", "10.0.0.0/8")), "Group create [access]")
		check(openTo(att("Range", "Value")), "Group create [access]")
		check(openTo(`"{{resolve:secretsmanager:range}}"`), "Group create [access]")
		check(roleFor(key, ""), "Role create [access]")
		check(roleFor(ownAccount, `, "ManagedPolicyArns": [`+key+`]`), "Role create [access]")
		check(roleFor(ownAccount, `, "Policies": [{`+allowing("p", key, `"*"`)+`}]`), "Role create [access]")

		// No value in these places would be broad.
		check(openTo(`"10.0.0.0/8", "Description": `+key), "Group create")
		check(roleFor(ownAccount, `, "Policies": [{`+allowing("p", `"s3:GetObject"`, key)+`}]`), "Role create")
	})
}

func TestAHiddenRangeIsJudgedButNotShown(t *testing.T) {
	for cidr, want := range map[string]string{"0.0.0.0/0": "Group create [access]", "10.0.0.0/8": "Group create"} {
		inWorld(t, func(w *world) {
			w.build(keyed(hasKey, jobs("")))
			w.do("PutParameter", "Name", "/range", "Value", cidr, "Type", "String")
			w.request.Parameters = []string{"Key=" + cidr}
			for _, source := range []string{ref("Key"), `"{{resolve:ssm:/range}}"`} {
				p := w.forecast(keyed(hasKey, jobs(""), openTo(source)))
				w.rows(p, want)
				printed, err := json.Marshal(p)
				w.must(err)
				if strings.Contains(string(printed), cidr) {
					w.Errorf("the forecast shows %s", source)
				}
			}
		})
	}
}

func TestAReplacedGroupGetsTheDefaultOutboundRuleBack(t *testing.T) {
	inWorld(t, func(w *world) {
		w.build(keyed(hasKey, declare("Group", "AWS::EC2::SecurityGroup", `"GroupDescription": "a",
			"SecurityGroupEgress": [{"IpProtocol": "tcp", "FromPort": 25, "ToPort": 25, "CidrIp": "10.0.0.0/16"}]`)))
		open := declare("Group", "AWS::EC2::SecurityGroup", `"GroupDescription": "b"`)
		w.rows(w.forecast(keyed(hasKey, open)), "Group replace [delete access]")
	})
}
