package deploy_test

import (
	"encoding/json"
	"fmt"
	"net/http"
	"strings"
	"testing"
	"time"

	"reclaim/engine/deploy"
	"reclaim/engine/enginetest/testtool"
	"reclaim/engine/model/action"
	"reclaim/engine/model/event"
	"reclaim/engine/state"
	"reclaim/providers"
	"reclaim/providers/awssim"
)

var noWait = deploy.Request{NoWait: func(string) bool { return true }, Waits: providers.Wait}

const slowHub = "  Hub: {Type: AWS::EC2::TransitGateway, Properties: {}}\n"

func TestNoWaitSkipsOnlyWhatNothingNeeds(t *testing.T) {
	testtool.Concurrent(t)
	for more, exit := range map[string]int{
		"Outputs: {A: {Value: !GetAtt Fn.Arn}}":                    0,
		"Outputs: {A: {Value: !GetAtt Fn.Arn, Export: {Name: a}}}": 1,
		"  After: {Type: AWS::Logs::LogGroup, DependsOn: Fn}":      1,
	} {
		w, text := newCustomWorld(t), stack(handlerNamed("Fn"), more)
		w.exits(0, w.deploy(text))
		w.sim.AddFault(awssim.Fault{Operation: "UpdateFunctionCode", Kind: awssim.NeverReady}) // only a deploy that waits sees it fail
		text = strings.Replace(text, "pass", "x = 1", 1)
		w.exits(exit, w.deployWith(text, noWait))
		w.pass(time.Minute)
		if it := w.plan(w.graph(text)).Item("Fn", 0); it.Incomplete == "" {
			t.Errorf("%s: the next plan hides the failure: %+v", more, it)
		}
	}
}

func TestNoWaitStillAwaitsACreateThatAsksForSignals(t *testing.T) {
	testtool.Concurrent(t)
	w := newCustomWorld(t)
	w.sim.AddFault(awssim.Fault{Operation: "CreateResource", Kind: awssim.Slow, Delay: time.Minute})
	w.exits(0, w.deployWith(stack(strings.Replace(slowHub, "Properties", "CreationPolicy: {ResourceSignal: {}}, Properties", 1)), noWait))
	if running := w.records()["Hub"].Running; running != "" {
		t.Errorf("the request %s was left running", running)
	}
}

func TestNoWaitLeavesASlowCreateToTheNextDeploy(t *testing.T) {
	testtool.Concurrent(t)
	t.Parallel()
	for kind, exit := range map[awssim.FaultKind]int{awssim.Slow: 0, awssim.HalfMade: 4} {
		w, text := newCustomWorld(t), stack(slowHub, "Outputs: {A: {Value: !GetAtt Hub.TransitGatewayArn}}")
		w.sim.AddFault(awssim.Fault{Operation: "CreateResource", Kind: kind, Code: "NotStabilized", Delay: 10 * time.Minute})
		for range 2 {
			o := w.deployWith(text, noWait)
			if w.exits(0, o); o.Outputs[0].Value.HasUnknown() || w.records()["Hub"].Running == "" || len(w.findings()) > 0 {
				t.Fatalf("%v %+v", o.Outputs, w.records())
			}
		}
		w.exits(exit, w.deploy(text))
		if r := w.records()["Hub"]; r.Running != "" || (r.Incomplete != "") != (exit != 0) || w.executed("CreateResource") != 1 {
			t.Fatalf("%+v", r)
		}
		if exit == 0 {
			w.sim.AddFault(awssim.Fault{Operation: "UpdateResource", Kind: awssim.HandlerFails, Code: "NotStabilized", Delay: time.Minute})
			text = strings.Replace(text, "{}", "{Description: shared}", 1)
			w.exits(0, w.deployWith(text, noWait))
			w.elapse()
			if w.plan(w.graph(text)).Items[0].Action != action.Update {
				t.Error("the next plan hides the failed update")
			}
		}
	}
}

func TestFullWaitWaitsForDNSAndConfirmsDeletes(t *testing.T) {
	testtool.Concurrent(t)
	w := newCustomWorld(t)
	zone := "  Zone: {Type: AWS::Route53::HostedZone, Properties: {Name: example.org}}\n"
	record := "  A: {Type: AWS::Route53::RecordSet, " +
		"Properties: {HostedZoneId: !Ref Zone, Name: a.example.org, Type: A, TTL: 60, ResourceRecords: [192.0.2.1]}}\n"
	w.exits(0, w.deploy(stack(zone, logs)))
	w.exits(0, w.deployWith(stack(zone, record), deploy.Request{FullWait: true}))
	state, err := state.Read(t.Context(), w.store, w.stack, endOfTime)
	if must(t, err); w.executed("GetChange") == 0 || len(state.Unconfirmed) > 0 {
		t.Errorf("%d checks of DNS, unconfirmed: %v", w.executed("GetChange"), state.Unconfirmed)
	}
}

func TestOnlyADNSRecordWithADependentIsAwaited(t *testing.T) {
	testtool.Concurrent(t)
	w := newCustomWorld(t)
	request := deploy.Request{Waits: providers.Wait}
	zone := "  Zone: {Type: AWS::Route53::HostedZone, Properties: {Name: example.org}}\n"
	record := func(id string) string {
		return "  " + id + ": {Type: AWS::Route53::RecordSet, Properties: {HostedZoneId: !Ref Zone, Name: " + id +
			".example.org, Type: A, TTL: 60, ResourceRecords: [192.0.2.1]}}\n"
	}
	withDependent := func(id string) string {
		return record(id) + "  After" + id + ": {Type: AWS::Logs::LogGroup, DependsOn: " + id + "}\n"
	}
	w.exits(0, w.deployWith(stack(zone, record("a")), request))
	if w.executed("GetChange") > 0 {
		t.Error("the deploy has waited for a record that nothing needs")
	}
	w.exits(0, w.deployWith(stack(zone, record("a"), withDependent("b")), request))
	if w.executed("GetChange") == 0 {
		t.Error("the dependent has not waited")
	}
	w.sim.AddFault(awssim.Fault{Operation: "GetChange", Kind: awssim.Denied, Times: -1})
	w.exits(0, w.deployWith(stack(zone, record("a"), withDependent("b"), withDependent("c")), request))
}

func TestAnInterruptEndsTheWaitForSignals(t *testing.T) {
	testtool.Concurrent(t)
	w := newCustomWorld(t)
	text := stack(`  Handle: {Type: AWS::CloudFormation::WaitConditionHandle}
  Wait: {Type: AWS::CloudFormation::WaitCondition, Properties: {Handle: !Ref Handle, Count: 1, Timeout: 20}}`)
	drain := make(chan struct{})
	env := w.env()
	env.Drain = drain
	env.Sink = event.SinkFunc(func(e event.Envelope) {
		if phase, ok := e.Event.(event.Phase); ok && phase.ID == "Wait" && phase.Detail == "Create" {
			close(drain)
		}
	})
	o, err := deploy.Run(t.Context(), env, w.request(text))
	must(t, err)
	if _, isRecorded := w.records()["Wait"]; isRecorded || result(o, "Wait") != event.Skipped {
		t.Fatalf("the wait ended as %s: %s", result(o, "Wait"), reason(o, "Wait"))
	}
	w.exits(0, w.deploy(strings.Replace(text, "Count: 1", "Count: 0", 1)))
}

func TestATimeoutSetsTheDeadlineOfItsType(t *testing.T) {
	testtool.Concurrent(t)
	w := newWorld(t, func(c *awssim.Config) { c.Scale = 100 })
	w.cloud = w.connect(providers.Config{Timeouts: map[string]time.Duration{"AWS::DynamoDB::Table": time.Second}})
	w.exits(1, w.deploy(stack("  T: {Type: AWS::DynamoDB::Table, Properties: {BillingMode: PAY_PER_REQUEST, "+
		"AttributeDefinitions: [{AttributeName: id, AttributeType: S}], KeySchema: [{AttributeName: id, KeyType: HASH}]}}")))
	if w.executed("CreateTable") != 1 || w.records()["T"].Physical == "" {
		t.Error("the table is not recorded")
	}
}

func TestAWaitConditionCountsSignals(t *testing.T) {
	testtool.Concurrent(t)
	w := newCustomWorld(t)
	text := customStack("URL: !Ref Handle", `  Handle: {Type: AWS::CloudFormation::WaitConditionHandle}
  Wait: {Type: AWS::CloudFormation::WaitCondition, DependsOn: Thing, Properties: {Handle: !Ref Handle, Count: 2, Timeout: 0}}
Outputs: {Data: {Value: !GetAtt Wait.Data}}`)
	w.exits(1, w.deploy(text))
	url := w.got("Create")[0].ResourceProperties["URL"].(string)
	signal := func(id, status string) {
		put, err := http.NewRequest(http.MethodPut, url, strings.NewReader(fmt.Sprintf(`{"Status": %q, "UniqueId": %q, "Data": "d"}`, status, id)))
		must(t, err)
		answer, err := w.RoundTrip(put)
		must(t, err)
		answer.Body.Close()
	}
	signal("a", "SUCCESS")
	signal("a", "SUCCESS")
	signal("b", "FAILURE")
	w.exits(1, w.deploy(text))
	signal("b", "SUCCESS")
	o := w.deploy(text)
	records, _ := json.Marshal(w.records())
	if w.exits(0, o); o.Outputs[0].Value.Reveal() != `{"a":"d","b":"d"}` || strings.Contains(string(records), "X-Amz-") {
		t.Errorf("%v, or the URL is in the store", o.Outputs)
	}
	w.wantNoop(text)
	if w.exits(0, w.destroy()); len(w.objects()) > 0 {
		t.Error(w.objects())
	}
}
