package forecast_test

import (
	"fmt"
	"testing"

	"reclaim/engine/words"
)

const sending = `"PolicyDocument": {"Version": "2012-10-17", "Statement": [{"Effect": "Allow", "Action": "sqs:SendMessage", "Resource": "*"}]}`

func workerRole(policies string) string {
	return declare("Owner", "AWS::IAM::Role", `"RoleName": "worker", "Policies": [`+policies+`], "AssumeRolePolicyDocument": {"Version": "2012-10-17",
		"Statement": [{"Effect": "Allow", "Action": "sts:AssumeRole", "Principal": {"Service": "lambda.amazonaws.com"}}]}`)
}

func policyNamed(name string) string { return fmt.Sprintf(`"PolicyName": %q, %s`, name, sending) }

func workerPolicy(name string, attributes ...string) string {
	return declare("It", "AWS::IAM::Policy", `"Roles": ["worker"], `+policyNamed(name), attributes...)
}

func TestTheCleanUpTakesWhatMovesIntoAList(t *testing.T) {
	const afterOwner = `"DependsOn": "Owner"`
	listing := func(name string) string { return workerRole("{" + policyNamed(name) + "}") }
	port := func(n int) string {
		return fmt.Sprintf(`"IpProtocol": "tcp", "FromPort": %d, "ToPort": %[1]d, "CidrIp": "10.0.0.0/8"`, n)
	}
	firewall := func(rules string) string {
		return vpc("V") + "," + declare("Owner", "AWS::EC2::SecurityGroup", `"GroupDescription": "a", "VpcId": {"Ref": "V"}, "SecurityGroupIngress": [`+rules+`]`)
	}
	rule := declare("It", "AWS::EC2::SecurityGroupIngress", `"GroupId": `+att("Owner", "GroupId")+", "+port(80))
	for name, c := range map[string]struct {
		owner, member, next string
		fails               bool
	}{
		"a policy":               {workerRole(""), workerPolicy("work", afterOwner), listing("work"), true},
		"not under another name": {workerRole(""), workerPolicy("work", afterOwner), listing("other"), false},
		"nor if it is retained":  {workerRole(""), workerPolicy("work", afterOwner, retained), listing("work"), false},
		"a rule":                 {firewall(""), rule, firewall("{" + port(80) + "}"), true},
		"not for another port":   {firewall(""), rule, firewall("{" + port(443) + "}"), false},
	} {
		t.Run(name, func(t *testing.T) {
			inWorld(t, func(w *world) {
				w.build(resources(c.owner, c.member))
				if o := w.forecast(resources(c.next)).Item("It", 0).Outlook; o.WouldFail() != c.fails {
					w.Errorf("it fails for %q", o.Fails)
				}
			})
		})
	}
}

func TestAnEarlierStackCannotTakeWhatALaterOneHas(t *testing.T) {
	owner := workerRole("")
	for name, c := range map[string]struct {
		shop, api string
		fails     bool
	}{
		"a move":                 {resources(owner, workerPolicy("work")), resources(jobs("")), true},
		"a copy":                 {resources(owner, workerPolicy("work")), resources(jobs(""), workerPolicy("work")), true},
		"a move into a list":     {resources(workerRole("{" + policyNamed("work") + "}")), resources(jobs("")), true},
		"not under another name": {resources(owner, workerPolicy("other")), resources(jobs("")), false},
	} {
		t.Run(name, func(t *testing.T) {
			inWorld(t, func(w *world) {
				w.build(resources(owner))
				w.must(w.cloud.BuildStack("api", nil, resources(jobs(""), workerPolicy("work"))))
				_, second := w.forecastApp(c.shop, c.api)
				if o := second.Item("It", 0).Outlook; o.WouldFail() != c.fails {
					w.Errorf("it fails for %q", o.Fails)
				}
			})
		})
	}
}

func TestARemovalTakesWhatAnotherStillDeclares(t *testing.T) {
	policy := func(id string) string {
		return declare(id, "AWS::SQS::QueuePolicy", `"Queues": [{"Ref": "Jobs"}], `+toEveryone)
	}
	inWorld(t, func(w *world) {
		w.build(resources(jobs(""), policy("Old"), policy("New")))
		w.says(w.forecast(resources(jobs(""), policy("New"))), "Old", words.FailsDeletesShared)
	})
	inWorld(t, func(w *world) {
		policy := declare("It", "AWS::IAM::RolePolicy", `"RoleName": {"Ref": "Owner"}, `+policyNamed("work"))
		w.build(resources(workerRole("{"+policyNamed("work")+"}"), policy))
		w.says(w.forecast(resources(workerRole(""), policy)), "Owner", words.FailsDeletesShared)
	})
}
