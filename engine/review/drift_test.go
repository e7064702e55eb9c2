package review_test

import (
	"strings"
	"testing"

	"reclaim/providers/awssim"
)

func TestDriftThatMayBeOverwrittenHasItsRisks(t *testing.T) {
	inWorld(t, func(w *world) {
		template := resources(logs("Logs", "/shop", 7), declare("Role", "AWS::IAM::Role", `"RoleName": "worker",
			"ManagedPolicyArns": ["arn:aws:iam::aws:policy/AdministratorAccess"], "AssumeRolePolicyDocument": {"Statement": [
			{"Effect": "Allow", "Principal": {"Service": "ec2.amazonaws.com"}, "Action": "sts:AssumeRole"}]}`))
		w.build(template)
		w.do("PutRetentionPolicy", "logGroupName", "/shop", "retentionInDays", 365)
		w.do("DetachRolePolicy", "RoleName", "worker", "PolicyArn", "arn:aws:iam::aws:policy/AdministratorAccess")
		withTags := strings.ReplaceAll(template, `"Properties": {`, `"Properties": {"Tags": [{"Key": "a", "Value": "b"}], `)
		w.rows(w.forecast(withTags), "Logs update [loss drift]", "Role update [access drift]")
	})
}

func TestARetentionThatIsNotReadMayBeShortened(t *testing.T) {
	inWorld(t, func(w *world) {
		w.build(resources(logs("Logs", "/shop", 7)))
		w.cloud.AddFault(awssim.Fault{Operation: "DescribeLogGroups", Kind: awssim.Denied, Times: -1})
		w.rows(w.forecast(resources(logs("Logs", "/shop", 7))), "Logs noop [drift]")
		w.rows(w.forecast(resources(logs("Logs", "/shop", 1))), "Logs update [loss drift]")
		w.rows(w.forecast(resources(logs("Logs", "/shop", 30))), "Logs update [loss drift]")
	})
}
