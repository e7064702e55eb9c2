package inspect_test

import (
	"strings"
	"testing"
	"time"

	"reclaim/engine/inspect"
	"reclaim/providers/awssim"
)

const (
	workerRole = `"Worker": {"Type": "AWS::IAM::Role", "Properties": {"RoleName": "worker", "AssumeRolePolicyDocument": {"Statement": [
		{"Effect": "Allow", "Principal": {"Service": "lambda.amazonaws.com"}, "Action": "sts:AssumeRole"}]}}}`
	workerGrants = `"Grants": {"Type": "AWS::IAM::Policy", "Properties": {"PolicyName": "grants", "Roles": [{"Ref": "Worker"}],
		"PolicyDocument": {"Statement": [{"Effect": "Allow", "Action": "sqs:SendMessage", "Resource": "*"}]}}}`
)

func TestWhatWasAddedToAListIsDriftUnlessTheStackDeclaresIt(t *testing.T) {
	inWorld(t, func(w *world) {
		w.build(resources(workerRole, workerGrants, `"Vpc": {"Type": "AWS::EC2::VPC", "Properties": {"CidrBlock": "10.0.0.0/16"}}`,
			`"Firewall": {"Type": "AWS::EC2::SecurityGroup", "Properties": {"GroupDescription": "db", "VpcId": {"Ref": "Vpc"},
				"SecurityGroupIngress": [{"IpProtocol": "tcp", "FromPort": 5432, "ToPort": 5432, "CidrIp": "10.0.0.0/16"}]}}`))
		_, found := w.inspect()
		w.states(found, "Firewall as-before", "Grants as-before", "Vpc as-before", "Worker as-before")

		w.do("AuthorizeSecurityGroupIngress", "GroupId", w.resource(found, "Firewall").Physical,
			"IpPermissions", []any{map[string]any{"IpProtocol": "tcp", "FromPort": 22, "ToPort": 22, "IpRanges": []any{map[string]any{"CidrIp": "0.0.0.0/0"}}}})
		w.do("AttachRolePolicy", "RoleName", "worker", "PolicyArn", "arn:aws:iam::aws:policy/AdministratorAccess")
		_, found = w.inspect()
		w.states(found, "Firewall differs", "Grants as-before", "Vpc as-before", "Worker differs")
		for id, added := range map[string]string{"Firewall": "0.0.0.0/0", "Worker": "AdministratorAccess"} {
			r := w.resource(found, id)
			if shown := strings.Join(fields(r), "\n"); !strings.Contains(shown, added) || len(r.Opened) != 1 {
				w.Errorf("%s has %s, and opens %+v", id, shown, r.Opened)
			}
		}
		if obstacles := found.Import.Obstacles; len(obstacles) > 0 {
			w.Errorf("an import is said to stop: %+v", obstacles)
		}
	})
}

func TestAPolicyIsNotCalledGoneWithoutItsTemplate(t *testing.T) {
	inWorld(t, func(w *world) {
		w.build(resources(workerRole, workerGrants))
		w.cloud.AddFault(awssim.Fault{Operation: "GetTemplate", Kind: awssim.Denied, Times: -1})
		if _, found := w.inspect(); w.resource(found, "Grants").State != inspect.Unchecked {
			w.Errorf("%+v", w.resource(found, "Grants"))
		}
	})
}

func TestWhatReclaimRefusesCostsOnlyItsResource(t *testing.T) {
	inWorld(t, func(w *world) {
		w.build(resources(group("Logs"), strings.Replace(group("Odd"), `"RetentionInDays"`, `"Brand": "new", "RetentionInDays"`, 1)))
		w.do("PutRetentionPolicy", "logGroupName", "/Logs", "retentionInDays", 30)
		_, found := w.inspect()
		w.states(found, "Logs differs", "Odd as-before")
	})
}

func TestAPoolsStandardAttributesAreNoDriftButAnAddedAttributeIs(t *testing.T) {
	const declared = `{"Name": "email", "AttributeDataType": "String"}, {"Name": "tenant", "AttributeDataType": "String"}`
	inWorld(t, func(w *world) {
		w.build(resources(`"Pool": {"Type": "AWS::Cognito::UserPool", "Properties": {"Schema": [` + declared + `]}}`))
		_, found := w.inspect()
		add := func(name string) {
			w.do("UpdateResource", "TypeName", "AWS::Cognito::UserPool", "Identifier", w.resource(found, "Pool").Physical,
				"PatchDocument", `[{"op": "add", "path": "/Schema/-", "value": {"Name": "`+name+`", "AttributeDataType": "String"}}]`)
			time.Sleep(time.Minute)
			_, found = w.inspect()
		}
		add("identities") // Cognito adds it when a pool gets an identity provider.
		w.states(found, "Pool as-before")
		add("plan")
		w.states(found, "Pool differs")
	})
}
