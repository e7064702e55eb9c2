package app

import (
	"slices"
	"strings"
	"testing"
	"testing/synctest"

	"reclaim/engine/deploy"
	"reclaim/engine/enginetest/testtool"
	"reclaim/engine/model/record"
	"reclaim/engine/plan"
	"reclaim/providers/awssim"
)

const sdkCall = `'{"service": "SSM", "action": "getParameter"}'`

func TestOnlyAHarmfulDeleteNeedsApprovalForDataLoss(t *testing.T) { // S25, S48
	testtool.Long(t)
	for _, c := range []struct {
		typ, properties     string
		losesData, keepsOld bool
	}{
		{"AnyName", "Update: " + sdkCall, false, false},
		{"AnyName", "Create: {service: SSM, action: getParameter}", false, false},
		{"AWS", "Create: " + sdkCall + ", Delete: " + sdkCall, true, true},
		{"AWS", "Create: table", true, true},
		{"Trigger", "HandlerArn: arn", false, false},
		{"Trigger", "Bucket: uploads", true, true},
		{"AWSCDKCfnJson", "Value: one", false, false},
		{"CrossRegionExportReader", "ReaderProps: {}", false, true},
		{"CrossRegionExportWriter", "WriterProps: {}", false, true},
	} {
		synctest.Test(t, func(t *testing.T) {
			w := newWorld(t)
			w.respondWithNewIDs()
			for _, size := range []string{"1", "2"} {
				w.apply(0, w.plan(strings.Replace(thingOfSize(size+", "+c.properties), "::Thing", "::"+c.typ, 1)))
			}
			removal := w.plan(function).Plan
			losesData := removal.Item("Thing", 2).Asks(plan.ApprovalDataLoss)
			keepsOld := removal.Item("Thing", 1) != nil
			if sent := len(w.requestsFor("Invoke")); sent != 2 || losesData != c.losesData || keepsOld != c.keepsOld {
				t.Errorf("%+v: %d requests, loses data %t, keeps the old ID %t", c, sent, losesData, keepsOld)
			}
		})
	}
}

func (w *world) respondWithNewIDs() {
	w.cloud.HandleCustomResources(func(r *awssim.CustomRequest) {
		r.Answer(map[string]any{"PhysicalResourceId": r.RequestID})
	})
}

func TestAReplacedIDIsJudgedByItsOwnProperties(t *testing.T) { // S48
	synctest.Test(t, func(t *testing.T) {
		w := newWorld(t)
		w.respondWithNewIDs()
		withoutDelete := function + customResource("Thing", "Create: "+sdkCall)
		w.apply(0, w.plan(withoutDelete))
		w.apply(0, w.plan(function+customResource("Thing", "Delete: "+sdkCall)))
		w.apply(0, w.plan(withoutDelete))
		p := w.plan(withoutDelete).Plan
		if p.Item("Thing", 1) != nil || p.Item("Thing", 2) == nil {
			t.Errorf("only the generation with a Delete call must wait for approval: %+v", p.Items)
		}
	})
}

func TestAFailedDeleteOfAFailedCreateBecomesAnOrphan(t *testing.T) { // S48
	testtool.Long(t)
	for next, want := range map[string][]string{
		thingOfSize("good"): {"Create bad", "Delete bad", "Create good", "Delete good"},
		function:            {"Create bad", "Delete bad"},
	} {
		synctest.Test(t, func(t *testing.T) {
			w := newWorld(t)
			var got []string
			w.cloud.HandleCustomResources(func(r *awssim.CustomRequest) {
				size := r.ResourceProperties["Size"].(string)
				got = append(got, r.RequestType+" "+size)
				r.Answer(map[string]any{"Status": map[string]string{"good": "SUCCESS", "bad": "FAILED"}[size]})
			})
			all := []plan.Approval{plan.ApprovalReplace, plan.ApprovalDeleteFirst, plan.ApprovalDelete, plan.ApprovalDataLoss}
			w.apply(deploy.ExitError, w.plan(thingOfSize("bad")))
			w.apply(0, w.plan(next), all...)
			w.apply(0, w.plan(logGroup), all...)
			if !slices.Equal(got, want) {
				t.Errorf("the handler got %v, want %v", got, want)
			}
			orphans := w.checkedOrphans()
			if len(orphans) != 1 || orphans[0].Tombstone.Why != record.WhyCleanUpFailed {
				t.Errorf("orphans: %+v", orphans)
			}
		})
	}
}
