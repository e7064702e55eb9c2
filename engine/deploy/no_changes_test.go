package deploy_test

import (
	"strings"
	"testing"

	"reclaim/engine/deploy"
	"reclaim/engine/model/action"
	"reclaim/engine/model/record"
	"reclaim/engine/plan"
)

func TestABlockedStackSpeaksOnlyForItself(t *testing.T) {
	p := &plan.Plan{Stack: record.StackID{Name: "Orders"}, Items: []plan.Item{{ID: "Rule", Action: action.Blocked}}}
	summary := deploy.NoChanges(p).Summary
	if !strings.Contains(summary, "Orders") {
		t.Errorf("%q does not name the stack", summary)
	}
}
