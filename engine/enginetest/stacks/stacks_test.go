package main

import (
	"strings"
	"testing"
)

func TestOnlyThisMachineIsACloud(t *testing.T) {
	for address, allowed := range map[string]bool{
		"http://127.0.0.1:4566": true, "http://[::1]:4566": true, "http://10.0.0.1:4566": false, "https://sqs.eu-west-1.amazonaws.com": false,
		"http://localhost.example.com": false, "http://0.0.0.0:4566": false, "": false,
	} {
		if err := onThisMachine(address); (err == nil) != allowed {
			t.Errorf("onThisMachine(%q) = %v", address, err)
		}
	}
}

func TestARealAccountNeedsItsScopeGivenAndTyped(t *testing.T) {
	const scope = "123456789012/eu-west-1"
	for _, bad := range []string{"", "eu-west-1", "123456789012"} {
		if _, err := openAccount(bad); err == nil {
			t.Errorf("the scope %q is accepted", bad)
		}
	}
	a, err := openAccount(scope)
	if err != nil {
		t.Fatal(err)
	}
	for typed, agreed := range map[string]bool{"": false, "yes\n": false, scope + "\n": true} {
		var shown strings.Builder
		err := a.ask([]string{"../../../testdata/stacks/native/uploads.yaml"}, strings.NewReader(typed), &shown)
		if (err == nil) != agreed || !strings.Contains(shown.String(), "AWS::S3::Bucket") || !strings.Contains(shown.String(), a.prefix) {
			t.Errorf("after %q: %v\n%s", typed, err, &shown)
		}
	}
}
