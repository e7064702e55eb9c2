package tui

import (
	"slices"
	"testing"
)

func TestADeletedTriggerSaysWhatStops(t *testing.T) {
	function := cdkID("Report") + ".Arn"
	rule := func(path string) string {
		return cdkResource(path, "Events::Rule", "ScheduleExpression: rate(1 day), Targets: [{Id: T, Arn: !GetAtt "+function+"}]")
	}
	permission := cdkResource("Nightly/Allow", "Lambda::Permission", "Action: 'lambda:InvokeFunction', FunctionName: !GetAtt "+function+
		", Principal: events.amazonaws.com, SourceArn: !GetAtt "+cdkID("Nightly")+".Arn")
	const api = "ApiId: !Ref Http"
	lasting := append(cdkFunction("Report", "pass", "Name"),
		cdkResource("Jobs", "SQS::Queue", ""), cdkResource("News", "SNS::Topic", ""),
		"Http: {Type: AWS::ApiGatewayV2::Api, Properties: {Name: shop, ProtocolType: HTTP}}")
	for want, trigger := range map[string][]string{
		"To delete 2 resources; rate(1 day) no longer invokes function Report; with permission": {rule("Nightly"), permission},
		"deletes the event source: queue Jobs no longer invokes function Report": {cdkResource("Report/Source", "Lambda::EventSourceMapping",
			"FunctionName: !Ref "+cdkID("Report")+", EventSourceArn: !GetAtt "+cdkID("Jobs")+".Arn")},
		"deletes the subscription: topic News no longer delivers to ops@example.com": {cdkResource("Mail", "SNS::Subscription",
			"Protocol: email, Endpoint: ops@example.com, TopicArn: !Ref "+cdkID("News"))},
		"GET /a deletes the route: no longer invokes function Report": {
			cdkResource("GET--a", "ApiGatewayV2::Route", api+", RouteKey: GET /a, Target: !Sub 'integrations/${"+cdkID("GET--a/Call")+"}'"),
			cdkResource("GET--a/Call", "ApiGatewayV2::Integration",
				api+", IntegrationType: AWS_PROXY, PayloadFormatVersion: '2.0', IntegrationUri: !GetAtt "+function),
		},
	} {
		t.Run(want, func(t *testing.T) {
			inWorld(t, func(w *world) { w.edited(slices.Concat(lasting, trigger), lasting).size(110, 24).sees(want) })
		})
	}
	t.Run("another rule takes its place", func(t *testing.T) {
		inWorld(t, func(w *world) {
			other := cdkResource("Daily", "Events::Rule",
				"Description: new, ScheduleExpression: rate(1 day), Targets: [{Id: U, Arn: !GetAtt "+function+"}]")
			before, after := append(slices.Clip(lasting), rule("Nightly")), append(slices.Clip(lasting), other)
			w.edited(before, after).sees("Nightly", "Daily").seesNo("no longer invokes")
		})
	})
}
