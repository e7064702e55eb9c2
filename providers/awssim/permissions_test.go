package awssim

import (
	"slices"
	"testing"
)

func TestARestrictedCallerGetsOnlyWhatThePolicyAllows(t *testing.T) {
	s, err := New(Config{})
	if err != nil {
		t.Fatal(err)
	}
	s.Restrict(`{"Version": "2012-10-17", "Statement": [
		{"Effect": "Allow", "Action": ["cloudformation:GetResource", "s3:PutEncryptionConfiguration", "apigateway:PATCH"], "Resource": "*"},
		{"Effect": "Allow", "Action": "s3:PutObject", "Resource": "arn:*:s3:::code/*"}]}`)
	for _, c := range []struct {
		service, operation string
		params             map[string]any
		allowed            bool
	}{
		{"sts", "GetCallerIdentity", nil, true},
		{"apigateway", "UpdateStage", nil, true},
		{"apigateway", "DeleteStage", nil, false},
		{"s3", "DeleteBucketEncryption", map[string]any{"Bucket": "site"}, true},
		{"s3", "PutObject", map[string]any{"Bucket": "code", "Key": "a"}, true},
		{"s3", "PutObject", map[string]any{"Bucket": "site", "Key": "a"}, false},
		{"cloudcontrolapi", "GetResource", map[string]any{"TypeName": "AWS::KMS::Alias"}, false},
	} {
		if got := s.permits(&call{service: c.service, params: c.params}, operation{name: c.operation}); got != c.allowed {
			t.Errorf("%s %v: allowed is %t", c.operation, c.params, got)
		}
	}
	want := []string{"apigateway:DELETE on *", "kms:ListAliases on *", "s3:PutObject on arn:aws:s3:::site/a"}
	if got := s.Lacking(); !slices.Equal(got, want) {
		t.Errorf("lacking %q, want %q", got, want)
	}
}
