package e2e

import (
	"fmt"
	"slices"
	"strings"

	"github.com/rogpeppe/go-internal/testscript"

	"reclaim/providers/awssim"
)

// gc-keeps KEY… checks that "cdk gc" would keep each asset; with !, that it would delete each.
func collectorKeeps(ts *testscript.TestScript, neg bool, keys []string) {
	for _, key := range keys {
		if isKeptByCollector(cloudOf(ts).sim.State(), key) == neg {
			ts.Fatalf("cdk gc keeps %s: %t", key, neg)
		}
	}
}

// isKeptByCollector applies the rule of "cdk gc": an asset stays if its key, up to the first dot, occurs in the template of
// a CloudFormation stack that has not failed to be created, and is not being deleted.
func isKeptByCollector(cloud awssim.State, key string) bool {
	stem, _, _ := strings.Cut(key, ".")
	return slices.ContainsFunc(cloud.Resources, func(r *awssim.Resource) bool {
		isRead := r.Type == "AWS::CloudFormation::Stack" && r.GoneAt.IsZero() && r.Model["StackStatus"] != "CREATE_FAILED"
		return isRead && strings.Contains(fmt.Sprint(r.Model["TemplateBody"]), stem)
	})
}
