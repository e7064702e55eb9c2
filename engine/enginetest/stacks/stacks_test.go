//go:build long

package main

import (
	"slices"
	"strings"
	"testing"
	"time"

	"reclaim/providers/awssim"
)

const stacks = "../../../testdata/stacks/"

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

func TestALeftoverTableIsNamed(t *testing.T) {
	table := &awssim.Table{Name: "orders"}
	table.CreatedAt = time.Now()
	got, err := objects(awssim.State{Tables: []*awssim.Table{table}})
	if err != nil || !slices.Equal(got, []string{"tables orders"}) {
		t.Errorf("got %q, %v", got, err)
	}
}

func TestARealAccountNeedsItsScopeGivenAndTyped(t *testing.T) {
	const scope = "123456789012/eu-west-1"
	for _, bad := range []string{"", "eu-west-1", "123456789012"} {
		if _, err := openAccount(t.Context(), bad); err == nil {
			t.Errorf("the scope %q is accepted", bad)
		}
	}
	const endpoint = "https://127.0.0.1:9"
	t.Setenv("AWS_ENDPOINT_URL", endpoint)
	a, err := openAccount(t.Context(), scope)
	if err != nil {
		t.Fatal(err)
	}
	files, err := templates(cheapStacks(stacks))
	if err != nil {
		t.Fatal(err)
	}
	for typed, agreed := range map[string]bool{"": false, "yes\n": false, scope + "\n": true} {
		var shown strings.Builder
		err := a.ask(files, strings.NewReader(typed), &shown)
		if (err == nil) != agreed {
			t.Errorf("after %q: %v", typed, err)
		}
		wantAll(t, shown.String(), "AWS::S3::Bucket", a.prefix, "4 of the stacks have a public API", "empty account",
			"continue on "+endpoint, a.prefix+"-1 from new-grant.yaml", "It asks: Does an edit of a global table")
	}
}

func wantAll(t *testing.T, text string, parts ...string) {
	t.Helper()
	for _, part := range parts {
		if !strings.Contains(text, part) {
			t.Errorf("no %q in:\n%s", part, text)
		}
	}
}
