package awssim

import "testing"

func TestAWebIdentityNeedsTrustAndGetsOnlyItsRolesPolicies(t *testing.T) {
	s, err := New(Config{})
	if err != nil {
		t.Fatal(err)
	}
	err = s.BuildStack("setup", nil, `{"Resources": {
		"Policy": {"Type": "AWS::IAM::ManagedPolicy", "Properties": {"PolicyDocument": {"Version": "2012-10-17",
			"Statement": [{"Effect": "Allow", "Action": "logs:DescribeLogGroups", "Resource": "*"}]}}},
		"Role": {"Type": "AWS::IAM::Role", "Properties": {"RoleName": "job", "ManagedPolicyArns": [{"Ref": "Policy"}],
			"AssumeRolePolicyDocument": {"Version": "2012-10-17", "Statement": [{
				"Effect": "Allow", "Action": "sts:AssumeRoleWithWebIdentity",
				"Principal": {"Federated": "arn:aws:iam::123456789012:oidc-provider/ci.example.com"},
				"Condition": {"StringLike": {"ci.example.com:sub": "shop:*"}}}]}}}}}`)
	if err != nil {
		t.Fatal(err)
	}
	for subject, isTrusted := range map[string]bool{"shop:main": true, "other:main": false} {
		err := s.Do(Action{Op: webIdentityOperation, Params: map[string]any{
			"RoleArn": "arn:aws:iam::123456789012:role/job", "RoleSessionName": "job", "WebIdentityToken": subject,
		}})
		if (err == nil) != isTrusted {
			t.Fatalf("signing in as %s: %v", subject, err)
		}
	}
	job := s.sessions[sortedKeys(s.sessions)[0]]
	for name, want := range map[string]bool{"DescribeLogGroups": true, "DeleteLogGroup": false} {
		if got := s.permits(&call{service: "logs", session: &job}, operation{name: name}); got != want {
			t.Errorf("%s: allowed is %t", name, got)
		}
	}
}
