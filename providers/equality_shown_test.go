package providers_test

import (
	"strings"
	"testing"

	"reclaim/engine/diff"
	"reclaim/engine/model/value"
	"reclaim/engine/words"
)

// A value that a stranger set is never shown as a service default: a throttle of 0 stops an API.
func TestWhatSomebodyElseSetIsShown(t *testing.T) {
	const fn, stage = "AWS::Lambda::Function", "AWS::ApiGatewayV2::Stage"
	unfilled := words.FieldUnfilled.With().String()
	for why, c := range map[string]struct {
		typ, desired, observed string
		path                   value.Path // what is shown; "" for nothing
		reason                 string
	}{
		"a throttle of 0 beside what config sets": {stage, `{"DefaultRouteSettings":{"DetailedMetricsEnabled":true}}`,
			`{"DefaultRouteSettings":{"DetailedMetricsEnabled":true,"ThrottlingBurstLimit":0}}`,
			"DefaultRouteSettings.ThrottlingBurstLimit", unfilled},
		"a rate of 0 too": {stage, `{"DefaultRouteSettings":{"DetailedMetricsEnabled":true}}`,
			`{"DefaultRouteSettings":{"DetailedMetricsEnabled":true,"ThrottlingRateLimit":0}}`, "DefaultRouteSettings.ThrottlingRateLimit", unfilled},
		"a throttle where config sets nothing": {stage, `{}`, `{"DefaultRouteSettings":{"DetailedMetricsEnabled":false,"ThrottlingBurstLimit":0}}`,
			"DefaultRouteSettings", "ThrottlingBurstLimit: " + unfilled},
		"a throttle of one route": {stage, `{}`, `{"RouteSettings":{"GET /a":{"ThrottlingBurstLimit":0}}}`,
			"RouteSettings", "GET /a: ThrottlingBurstLimit"},
		"settings as the service has them": {stage, `{}`, `{"DefaultRouteSettings":{"DetailedMetricsEnabled":false},"RouteSettings":{}}`, "", ""},
		"a function that somebody stopped": {fn, `{}`, `{"ReservedConcurrentExecutions":0}`, "ReservedConcurrentExecutions", unfilled},
		"a function with more memory":      {fn, `{}`, `{"MemorySize":256}`, "MemorySize", "the default 128"},
		"a function with another timeout":  {fn, `{}`, `{"Timeout":60}`, "Timeout", "the default 3"},
		"a function with more disk":        {fn, `{}`, `{"EphemeralStorage":{"Size":1024}}`, "EphemeralStorage", "the default"},
		"a function as the service makes it": {fn, `{}`,
			`{"MemorySize":128,"Timeout":3,"EphemeralStorage":{"Size":512},"TracingConfig":{"Mode":"PassThrough"}}`, "", ""},
		"a role that somebody put a bound on": {"AWS::IAM::Role", `{}`, `{"PermissionsBoundary":"arn:aws:iam::111122223333:policy/b"}`,
			"PermissionsBoundary", "the default"},
		"a rule that somebody switched off": {"AWS::Events::Rule", `{}`, `{"State":"DISABLED"}`, "State", "the default"},
		"a class that nobody asked for":     {"AWS::Logs::LogGroup", `{}`, `{"LogGroupClass":"INFREQUENT_ACCESS"}`, "LogGroupClass", "the default"},
		"an integration by way of a link": {"AWS::ApiGatewayV2::Integration", `{}`,
			`{"ConnectionType":"VPC_LINK"}`, "ConnectionType", "the default"},
	} {
		t.Run(why, func(t *testing.T) {
			var shown []diff.Field
			for _, f := range compare(t, c.typ, c.desired, c.observed, nil).Fields {
				if f.By == diff.ByCloud && !f.Folded {
					shown = append(shown, f)
				}
			}
			switch {
			case c.path == "" && len(shown) > 0:
				t.Errorf("%s is shown (%s), want nothing", shown[0].Path, shown[0].Reason)
			case c.path != "" && (len(shown) != 1 || shown[0].Path != c.path || !strings.Contains(shown[0].Reason, c.reason)):
				t.Errorf("shown: %v, want only %s: %s", shown, c.path, c.reason)
			}
		})
	}
}
