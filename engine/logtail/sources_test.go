package logtail

import (
	"slices"
	"testing"

	"reclaim/engine/model/record"
	"reclaim/engine/model/value"
	"reclaim/engine/support/lists"
)

func TestOnlyTheLogsThatAreSwitchedOnAndInCloudWatchAreFound(t *testing.T) {
	const rest, access = `"RestApiId": "a1", "StageName": "live"`, `{"DestinationArn": "arn:aws:logs:eu-west-1:1:log-group:/access"}`
	const runID = "API-Gateway-Execution-Logs_a1/live"
	for _, c := range []struct {
		typ, params string
		want        []string
	}{
		{restStageType, `{` + rest + `, "AccessLogSetting": ` + access + `, "MethodSettings": [{"LoggingLevel": "OFF"}]}`, []string{"/access"}},
		{restStageType, `{` + rest + `, "MethodSettings": [{}, {"LoggingLevel": "ERROR"}]}`, []string{runID}},
		{restStageType, `{` + rest + `, "AccessLogSetting": {"DestinationArn": "arn:aws:firehose:eu-west-1:1:deliverystream/a"}}`, nil},
		{deploymentType, `{` + rest + `, "StageDescription": {"LoggingLevel": "INFO"}}`, []string{runID}},
		{httpStageType, `{"ApiId": "w1", "StageName": "live", "RouteSettings": {"send": {"LoggingLevel": "INFO"}}}`,
			[]string{"/aws/apigateway/w1/live"}},
		{taskType, `{"ContainerDefinitions": [{"LogConfiguration": {"Options": {"log_group_name": "/ecs/$(ecs_cluster)"}}},
			{"LogConfiguration": {"Options": {"log_group_name": "/far", "region": "us-east-1"}}}]}`, nil},
	} {
		params, err := value.ParseJSON([]byte(c.params))
		if err != nil {
			t.Fatal(err)
		}
		found := destinationsOf(&record.Record{Type: c.typ, Physical: "p", Params: params.Fields()})
		if got := lists.Map(found, func(d destination) string { return d.group }); !slices.Equal(got, c.want) {
			t.Errorf("%s: got %q, want %q", c.params, got, c.want)
		}
	}
}
