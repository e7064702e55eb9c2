package awssim

import (
	"strings"
	"testing"
)

func TestAnUpdateAttachesAPolicyThatItAdds(t *testing.T) {
	const policy = `{"Type": "AWS::IAM::ManagedPolicy", "Properties": {"PolicyDocument": ` + rights + `}}`
	role := func(attached string) string {
		return `"Role": {"Type": "AWS::IAM::Role", "Properties": {"RoleName": "ci", "ManagedPolicyArns": [` + attached + `],
			"AssumeRolePolicyDocument": {"Version": "2012-10-17", "Statement": [
				{"Effect": "Allow", "Action": "sts:AssumeRole", "Principal": {"Service": "lambda.amazonaws.com"}}]}}}`
	}
	before := role(`{"Ref": "A"}`) + `, "A": ` + policy
	after := role(`{"Ref": "A"}, {"Ref": "B"}`) + `, "A": ` + policy + `, "B": ` + policy
	w := newImporting(t)
	w.expect("ExecuteChangeSet", w.propose(changeSetForm("shop", "CREATE", before, "")))
	w.ahead.Add(int64(stackWork))
	w.finish(w.propose(changeSetForm("shop", "UPDATE", after, "")), "UPDATE_COMPLETE")

	_, answer := say(t, w.at, step{service: "iam", ask: "ListAttachedRolePolicies", body: "RoleName=ci"})
	if got := strings.Count(answer, "<PolicyArn>"); got != 2 {
		t.Errorf("the role has %d policies, want 2: %s", got, answer)
	}
}
