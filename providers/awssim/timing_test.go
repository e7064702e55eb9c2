package awssim

import (
	"testing"
	"testing/synctest"
	"time"

	"github.com/aws/aws-sdk-go-v2/service/cloudcontrol"
	"github.com/aws/aws-sdk-go-v2/service/cloudwatchlogs"

	"reclaim/providers/aws/registry"
)

func TestTheTimingTableNamesWhatExists(t *testing.T) {
	for name := range timing().handlers {
		if _, isType := registry.Lookup(name); !isType && name != "other" && name != "start" {
			t.Errorf("there is no type %s", name)
		}
	}
	for name := range timing().changes {
		if _, isType := registry.Lookup(name); !isType {
			t.Errorf("there is no type %s", name)
		}
	}
	for _, limit := range timing().rates {
		service, served := services[limit.service]
		_, isOperation := service.operations[limit.calls]
		isGroup := limit.calls == "all" || limit.calls == "each-read" || limit.calls == "each-change"
		if !served || !(isOperation || isGroup) {
			t.Errorf("there are no calls %s of %s", limit.calls, limit.service)
		}
	}
}

func TestAHandlerTakesItsTimeOnlyWhenAsked(t *testing.T) {
	for _, c := range []struct {
		cfg   Config
		takes time.Duration
	}{
		{Config{}, time.Second},
		{Config{LikeAWS: true}, 17 * time.Second},
		{Config{LikeAWS: true, Scale: 2}, 34 * time.Second},
	} {
		k := newControl(t, c.cfg)
		event, err := k.create("AWS::EC2::InternetGateway", "{}", "")
		if err != nil {
			t.Fatal(err)
		}
		if c.cfg.LikeAWS && event.RetryAfter != nil {
			t.Error("the first event tells when the request will end")
		}
		k.wait(c.takes - time.Second)
		for _, wantDone := range []bool{false, true} {
			out, err := k.GetResourceRequestStatus(k.ctx, &cloudcontrol.GetResourceRequestStatusInput{RequestToken: event.RequestToken})
			if err != nil || (out.ProgressEvent.OperationStatus == "SUCCESS") != wantDone {
				t.Errorf("%+v: %+v, %v", c.cfg, out, err)
			}
			k.wait(time.Second)
		}
	}
}

func TestCallsAreThrottledOnlyWhenAsked(t *testing.T) {
	for likeAWS, want := range map[bool]int{false: 0, true: 20} {
		synctest.Test(t, func(t *testing.T) {
			_, k := inMemory(t, Config{LikeAWS: likeAWS})
			for range 2 { // the bucket fills again
				throttled := 0
				for range 30 {
					_, err := k.logs.DescribeLogGroups(k.ctx, &cloudwatchlogs.DescribeLogGroupsInput{})
					if refusalOf(err).Code == "ThrottlingException" {
						throttled++
					}
				}
				if throttled != want {
					t.Errorf("%d of 30 calls were throttled, want %d", throttled, want)
				}
				time.Sleep(time.Second)
			}
		})
	}
}
