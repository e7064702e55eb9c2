//go:build crash

package main

import (
	"errors"
	"fmt"
	"strings"
	"testing"

	"reclaim/engine/enginetest/testtool"
	"reclaim/providers/awssim"
	"reclaim/providers/providertest"
)

func TestMain(m *testing.M) { testtool.Run(m) }

func TestOurTemplatesSurviveAKill(t *testing.T) {
	const stacks = "../../../testdata/stacks/"
	program, err := testtool.Build("-tags", "crash")
	if err != nil {
		t.Fatal(err)
	}
	for _, c := range []struct {
		cloud string
		kill  bool
		paths []string
	}{
		{"sim", true, []string{stacks + "native", stacks + "typical", stacks + "unproven", stacks + "cdk", stacks + "sam"}},
		{"ministack", true, []string{stacks + "native/uploads.yaml"}},
		// ministack ignores Cloud Control's tokens and a new stream's tags, so nothing can recover those creates there.
		// It also gives a JWT authorizer settings that nobody sent, so recovery cannot prove it ours. crashtest kills orders.yaml on moto.
		{"ministack", false, []string{stacks + "orders.yaml", stacks + "native/clicks.yaml",
			stacks + "typical/invoice-run.yaml", stacks + "typical/static-site.json"}},
	} {
		t.Run(c.cloud, func(t *testing.T) {
			files, err := templates(c.paths)
			if err != nil {
				t.Fatal(err)
			}
			results, err := options{program: program, cloud: c.cloud, kill: c.kill, seed: 1, parallel: 3}.live(t.Context(), t.TempDir(), files)
			if errors.Is(err, errNoMinistack) {
				testtool.Missing(t, "ministack")
			}
			if err != nil {
				t.Fatal(err)
			}
			var text strings.Builder
			if report(&text, results) > 0 {
				t.Error(text.String())
			}
		})
	}
}

// The account is a simulated cloud on a loopback address. The program finds it through the environment, as it would find AWS.
func TestTheWayToARealAccountOnThisMachine(t *testing.T) {
	program, err := testtool.Build("-tags", "crash")
	if err != nil {
		t.Fatal(err)
	}
	for _, c := range []struct {
		name, scope string
		fault       *awssim.Fault
		says        []string
		empty       bool // the cloud at the end
	}{
		{"all goes well", "123456789012/eu-west-1", nil, []string{"1 of 1 lived", ", answered", " 2 updated", "1 went to CloudFormation"}, true},
		{"another account", "999999999999/eu-west-1", nil, []string{"but calls go to 123456789012/eu-west-1"}, true},
		{"the export rolls back", "123456789012/eu-west-1", &awssim.Fault{Operation: "ExecuteChangeSet", Kind: awssim.HalfMade, Skip: 1},
			[]string{"BROKEN", exportStep}, true},
		{"a delete is denied", "123456789012/eu-west-1", &awssim.Fault{Operation: "DeleteRole", Kind: awssim.Denied, Times: -1},
			[]string{"BROKEN", traceName, "DeleteRole: 403", "left: AWS::IAM::Role", "to go on: reclaim status"}, false},
	} {
		t.Run(c.name, func(t *testing.T) {
			cloud := providertest.Sim(t)
			cloud.Listen(t)
			t.Setenv("AWS_ACCESS_KEY_ID", "AKIA123456789012")
			t.Setenv("RECLAIM_TIME_SCALE", fmt.Sprint(scale))
			if c.fault != nil {
				cloud.Sim.AddFault(*c.fault)
			}
			account, err := openAccount(c.scope)
			if err != nil {
				t.Fatal(err)
			}
			o := options{program: program, account: account, kill: true, seed: 1}
			results, err := o.live(t.Context(), t.TempDir(), []string{"../../../testdata/stacks/typical/weather-api.json"})
			if err != nil {
				t.Fatal(err)
			}
			var text strings.Builder
			report(&text, results)
			for _, part := range c.says {
				if !strings.Contains(text.String(), part) {
					t.Errorf("no %q in:\n%s", part, &text)
				}
			}
			if left, err := objects(cloud.Sim.State()); err != nil || (len(left) == 0) != c.empty {
				t.Errorf("left: %q, %v", left, err)
			}
		})
	}
}
