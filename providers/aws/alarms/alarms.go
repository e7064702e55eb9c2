// Package alarms reads the state of the CloudWatch alarms that a deploy watches.
package alarms

import (
	"context"
	"slices"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/providers/aws/api"
	"reclaim/providers/aws/session"
)

var service = api.Service{ID: "CloudWatch", Host: "monitoring", Speaks: api.Query("2010-08-01")}

// Action is what IAM must allow, on all resources: CloudWatch leaves composite alarms out of the answer otherwise.
const Action = "cloudwatch:DescribeAlarms"

// kinds must all be asked for, since the answer has only metric alarms by default.
var kinds = []string{"MetricAlarm", "CompositeAlarm", "LogAlarm"}

// namesInCall is how many names DescribeAlarms takes.
const namesInCall = 100

// Read returns those of the named alarms that exist.
func Read(ctx context.Context, s *session.Session, names []string) (found []resource.Alarm, _ error) {
	const operation = "DescribeAlarms"
	client := api.Open(s, service)
	for some := range slices.Chunk(names, namesInCall) {
		request := value.Map{"AlarmNames": value.Of(some), "AlarmTypes": value.Of(kinds)}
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
	return resource.Alarm{Name: m.Text("AlarmName"), ARN: m.Text("AlarmArn"), Firing: m.Text("StateValue") == "ALARM", Reason: m.Text("StateReason")}
}
