package forecast_test

import (
	"encoding/json"
	"strings"
	"testing"
)

func publishing(value string, others ...string) string {
	return resources(append(others, declare("Key", "AWS::SSM::Parameter", `"Name": "/key", "Type": "String", "Value": `+value))...)
}

// readingKey has one resource for each way to read an SSM parameter.
var readingKey = with(
	resources(declare("Typed", "AWS::Logs::LogGroup", `"LogGroupName": `+ref("K")), logs("Dynamic", "{{resolve:ssm:/key}}-d", 7)),
	"Parameters", `"K": {"Type": "AWS::SSM::Parameter::Value<String>", "Default": "/key"}`)

func TestAStackReadsWhatAnEarlierOneWritesToSSM(t *testing.T) {
	inWorld(t, func(w *world) {
		expect := func(shop string, rows ...string) {
			w.Helper()
			_, api := w.forecastApp(shop, readingKey)
			w.rows(api, rows...)
			shown, err := json.Marshal(api)
			w.must(err)
			if strings.Contains(string(shown), "hunter2") {
				w.Error("the forecast shows a secret")
			}
		}
		expect(publishing(`"old"`), "Dynamic create", "Typed create")
		w.build(publishing(`"old"`))
		w.must(w.cloud.BuildStack("api", nil, readingKey))
		expect(publishing(`"old"`))
		expect(publishing(`"new"`), "Dynamic update? [loss delete]", "Typed replace [loss delete]")

		unknown := publishing(att("Mail", "QueueName"), queue("Mail", ""))
		secret := with(publishing(ref("S")), "Parameters", `"S": {"Type": "String", "NoEcho": true, "Default": "hunter2"}`)
		for _, shop := range []string{unknown, secret} {
			expect(shop, "Dynamic update? [loss delete]", "Typed update? [loss delete]")
		}
		expect(resources(jobs("")), "Dynamic noop [failure]", "Parameters.K noop [failure]", "Typed update? [loss delete]")
	})
}
