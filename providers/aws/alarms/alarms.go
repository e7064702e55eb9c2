// Package alarms reads the state of CloudWatch alarms.
package alarms

import (
	"context"
	"slices"
	"strings"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/providers/aws/api"
	"reclaim/providers/aws/session"
	"reclaim/providers/aws/wire"
)

var service = api.Service{ID: "CloudWatch", Host: "monitoring", Speaks: api.Query("2010-08-01")}

// Action is what IAM must allow, on all resources: CloudWatch leaves composite alarms out of the answer otherwise.
const Action = "cloudwatch:DescribeAlarms"

// kinds must all be asked for, since the answer has only metric alarms by default.
var kinds = []string{"MetricAlarm", "CompositeAlarm", "LogAlarm"}

// namesInCall is how many names DescribeAlarms takes, and how many alarms it returns at most.
const namesInCall = 100

// Read returns those of the named alarms that exist.
func Read(ctx context.Context, s *session.Session, names []string) (found []resource.Alarm, _ error) {
	const operation = "DescribeAlarms"
	client := api.Open(s, service)
	for some := range slices.Chunk(names, namesInCall) {
		request := value.Map{"AlarmNames": value.Of(some), "AlarmTypes": value.Of(kinds), "MaxRecords": value.Of(namesInCall)}
		err := session.Pages(operation, "NextToken", request, func(in value.Map) (string, error) {
			page, _, err := client.Call(ctx, api.Request{Operation: operation, Members: in})
			for _, kind := range kinds {
				for _, item := range api.Items(page[kind+"s"]) {
					found = append(found, alarmOf(item.Fields()))
				}
			}
			return page.Text("NextToken"), err
		})
		if err != nil {
			return nil, err
		}
	}
	return found, nil
}

func alarmOf(m value.Map) resource.Alarm {
	since := wire.Time(m["StateTransitionedTimestamp"])
	if since.IsZero() { // The member is optional. The other time also moves when the state stays.
		since = wire.Time(m["StateUpdatedTimestamp"])
	}
	return resource.Alarm{
		Name:     m.Text("AlarmName"),
		ARN:      m.Text("AlarmArn"),
		Firing:   m.Text("StateValue") == "ALARM",
		Reason:   m.Text("StateReason"),
		Since:    since,
		ByDesign: m["ActionsEnabled"].IsFalse() || m.Text("ActionsSuppressedBy") != "" || onlyScales(m),
		Function: functionOf(m),
	}
}

// onlyScales reports whether an alarm has actions, all of which are scaling policies.
func onlyScales(m value.Map) bool {
	actions := slices.Concat(api.Items(m["AlarmActions"]), api.Items(m["OKActions"]), api.Items(m["InsufficientDataActions"]))
	doesMore := func(arn value.Value) bool { return !strings.Contains(arn.Reveal(), ":scalingPolicy:") }
	return len(actions) > 0 && !slices.ContainsFunc(actions, doesMore)
}

// functionOf returns the first function among the dimensions of an alarm's metrics, or "".
func functionOf(m value.Map) string {
	dimensions := api.Items(m["Dimensions"])
	for _, query := range api.Items(m["Metrics"]) {
		dimensions = slices.Concat(dimensions, api.Items(query.Get("MetricStat").Get("Metric").Get("Dimensions")))
	}
	for _, d := range dimensions {
		if d.Fields().Text("Name") == "FunctionName" {
			return d.Fields().Text("Value")
		}
	}
	return ""
}
