package deploy_test

import (
	"slices"
	"strings"
	"testing"

	"reclaim/engine/enginetest/testtool"
	"reclaim/engine/model/event"
	"reclaim/engine/plan"
)

func userPool(properties string) string {
	return stack("  Pool: {Type: AWS::Cognito::UserPool, Properties: {" + properties + "}}\n")
}

// S42
func TestAProtectedObjectIsDeletedOnlyOnceTheTemplateAllowsIt(t *testing.T) {
	testtool.Concurrent(t)
	w := newWorld(t, quickCloud)
	wantDone(t, w.deploy(userPool("DeletionProtection: ACTIVE")))
	before := len(w.sim.Log())
	if o := w.destroy(); result(o, "Pool") != event.Blocked || !strings.Contains(problems(o), "DeletionProtection") || len(w.changing(before)) > 0 {
		t.Errorf("sent %v: %s", w.changing(before), problems(o))
	}
	wantDone(t, w.deploy(userPool("")))
	wantDone(t, w.destroy())
}

func TestARemovalThatAWSIgnoresIsReported(t *testing.T) {
	testtool.Concurrent(t)
	w := newWorld(t, quickCloud)
	wantDone(t, w.deploy(userPool("UserPoolTier: PLUS, SmsAuthenticationMessage: 'code {####}'")))
	o := w.deploy(userPool(""))
	if why := reason(o, "Pool"); result(o, "Pool") != event.Done || !strings.Contains(why, "UserPoolTier") || strings.Contains(why, "Sms") {
		t.Errorf("%s: %q; want only the tier named", result(o, "Pool"), why)
	}
}

func TestALostAddressIsShownAndNeedsNoConsent(t *testing.T) {
	testtool.Concurrent(t)
	w := newWorld(t, quickCloud)
	wantDone(t, w.deploy(stack("  Api: {Type: AWS::ApiGateway::RestApi, Properties: {Name: orders}}\n")))
	if it := w.planDestroy().Item("Api", 0); it.Loss == "" || slices.Contains(it.Needs, plan.ApprovalDataLoss) {
		t.Errorf("loses %q, needs %v", it.Loss, it.Needs)
	}
}
